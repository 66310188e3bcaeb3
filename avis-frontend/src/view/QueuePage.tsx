import { useState } from "react";
import type { DeviceSnapshot } from "../api/snapshot";
import type { LoggedKanban, Service } from "../api/records";
import type { Headline } from "../model/headline";
import type { LiveState, LiveNode } from "../model/live";
import { summarizeMetadata } from "../model/metadata";
import { escapeHidden } from "../model/safeText";
import { isInTrouble } from "../model/state";
import { countBusyCopies } from "../model/waiting";
import { useWords, type Words } from "../words";
import { KanbanContent } from "./KanbanContent";
import { EmptyQueue } from "./EmptyQueue";
import { KanbanFiles } from "./Files";
import { Icon } from "./Icon";
import { senderLabel } from "./KanbanPage";
import { StaleDataNotice } from "./StaleDataNotice";
import { Panel } from "./Panel";
import { flowUrl, serviceUrl } from "./route";
import { nodeText } from "./statusText";
import { ServiceCurve } from "./ServiceCurve";
import { CapacityAdvice } from "./CapacityAdvice";
import { useHeadline } from "./useHeadline";
import { useWaiting } from "./useWaiting";
import { ServiceDiagnosis } from "./ServiceDiagnosis";

/**
 * Lists the kanban in a microservice's queue, oldest first, with the cause of the backlog and the actions an operator can take. `canEdit`
 * is whether the user may make changes.
 */
export function QueuePage({ name, snapshot, canEdit }: { name: string; snapshot: DeviceSnapshot; canEdit: boolean }) {
  const words = useWords();
  const { services, live, failure } = snapshot;
  const service = services.find((candidate) => candidate.name === name);
  const node = live?.nodes.get(name);
  if (live && service && node) return <QueueDetails service={service} services={services} live={live} node={node} canEdit={canEdit} />;
  return (
    <main>
      <p className="failure quiet">{live ? words.noLongerExists(name) : failure}</p>
    </main>
  );
}

interface QueueProps {
  service: Service;
  services: readonly Service[];
  live: LiveState;
  node: LiveNode;
  canEdit: boolean;
}

function QueueDetails({ service, services, live, node, canEdit }: QueueProps) {
  const words = useWords();
  const { count } = words.format;
  const { name } = service;
  const { value, failure, receivedAt } = useWaiting(name, services, live);
  const waitTimeText = (since: string) => words.format.duration(live.at - Date.parse(since));
  // The listed kanban come from the kanban log. `behind` counts further kanban that were found there but are not listed. `missing` counts
  // the queued kanban that were not found. Unless the list is empty, ignore a `missing` of 1 or 2, because the queue length is a few
  // seconds old.
  const missingCount = value && (value.missing > 2 || value.kanban.length === 0) ? value.missing : 0;
  // The log may lack the head of the queue. Then the longest wait and the kanban in progress are unknown.
  const isHeadUnknown = value?.headFound === false && value.kanban.length > 0;
  const [head] = missingCount > 0 || isHeadUnknown ? [] : (value?.kanban ?? []);
  useHeadline(pageHeadline(name, node, head && waitTimeText(head.since), words));
  // A kanban stays in the queue while it is handled, so the first rows are in progress: one for each busy process.
  const inProgressCount = head ? countBusyCopies(service, node.counts.perInstance) : 0;
  return (
    <main className="with-panel">
      <section className={`in-queue ${node.queue}`} aria-label={words.waiting}>
        <StaleDataNotice failure={failure} receivedAt={receivedAt} />
        {node.counts.waiting === 0 && <p className="quiet">{words.noneParked}</p>}
        {!value && !failure && Boolean(node.counts.waiting) && <p className="quiet">{words.loading}</p>}
        {value && value.kanban.length > 0 && (
          <p className="head quiet">
            <span>{isHeadUnknown ? words.queue.inOrderWithoutHead : words.queue.inOrder}</span>
            <span>{words.queue.waitColumn}</span>
          </p>
        )}
        <ol>
          {value?.kanban.map(({ kanban, since }, index) => (
            <Row key={kanban.id} kanban={kanban} isInProgress={index < inProgressCount} waitText={waitTimeText(since)} />
          ))}
        </ol>
        {value && value.behind > 0 && <p className="rest quiet">{words.andMore(count(value.behind))}</p>}
        {missingCount > 0 && <p className="rest quiet">{words.queue.missing(count(missingCount))}</p>}
      </section>
      <Panel title={name} closeUrl={serviceUrl(name)}>
        <p className={`state ${isInTrouble(node.state.kind) ? node.state.kind : ""}`}>
          <Icon icon={node.state.kind} />
          {nodeText(node, live.at, words)}
        </p>
        <ServiceDiagnosis service={name} instanceCount={node.state.instanceCount} />
        <CapacityAdvice service={service} live={live} queueContents={value} />
        <ServiceCurve service={name} />
        {canEdit && <EmptyQueue service={name} waitingCount={node.counts.waiting ?? 0} />}
      </Panel>
    </main>
  );
}

function pageHeadline(name: string, { counts, queue }: LiveNode, headWaitText: string | undefined, words: Words): Headline {
  if (counts.waiting === null) return { tone: "stale", title: words.queuesUnknown, detail: "", link: null };
  if (counts.waiting === 0) return { tone: "ok", title: words.queue.empty(name), detail: "", link: null };
  const tone = queue === "blocked" ? "bad" : queue === "growing" || queue === "stuck" ? "note" : "rest";
  const title = words.queue.kanbanWaitFor(words.format.count(counts.waiting), name);
  return { tone, title, detail: headWaitText ? words.queue.longestWait(headWaitText) : "", link: null, isVolatile: true };
}

function Row({ kanban, isInProgress, waitText }: { kanban: LoggedKanban; isInProgress: boolean; waitText: string }) {
  const words = useWords();
  // `bodyError` is the reason why the log lacks the kanban's body, or empty.
  const { id, flow, service, metadata, fileList, bad: bodyError } = kanban;
  // Files are loaded only when the row is expanded.
  const [isExpanded, setIsExpanded] = useState(false);
  const facts = [senderLabel(service, words), fileList.length > 0 && words.fileCount(words.format.count(fileList.length)), isInProgress && words.queue.inProgress];
  return (
    <li className={isInProgress ? "in-hand" : undefined}>
      <details onToggle={({ currentTarget }) => setIsExpanded(currentTarget.open)}>
        <summary>
          <span className="what">{escapeHidden(bodyError) || summarizeMetadata(metadata) || words.noOutputKanban}</span>
          <span className="quiet from">{facts.filter(Boolean).join(", ")}</span>
          <span className="waited">{waitText}</span>
        </summary>
        {isExpanded && (
          <div className="inside">
            {fileList.length > 0 && <KanbanFiles id={id} />}
            <KanbanContent id={id} service={service} metadata={metadata} bodyError={bodyError} />
            <a className="link" href={flowUrl(flow, id)}>
              {words.openFlow}
            </a>
          </div>
        )}
      </details>
    </li>
  );
}

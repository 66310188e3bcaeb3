import { useState } from "react";
import type { Pulse } from "../api/pulse";
import type { LoggedKanban, Service } from "../api/records";
import type { StatusLine } from "../model/answer";
import type { Live, LiveNode } from "../model/live";
import { summary } from "../model/metadata";
import { visible } from "../model/readable";
import { inTrouble } from "../model/state";
import { busyCopies } from "../model/waiting";
import { useWords, type Words } from "../words";
import { Content } from "./Content";
import { EmptyQueue } from "./EmptyQueue";
import { KanbanFiles } from "./Files";
import { Icon } from "./Icon";
import { nameOf } from "./KanbanPage";
import { StaleDataNotice } from "./StaleDataNotice";
import { Panel } from "./Panel";
import { toFlow, toService } from "./route";
import { nodeText } from "./says";
import { ServiceCurve } from "./ServiceCurve";
import { CapacityAdvice } from "./CapacityAdvice";
import { useHeadline } from "./useHeadline";
import { useWaiting } from "./useWaiting";
import { ServiceDiagnosis } from "./ServiceDiagnosis";

/**
 * Lists the kanban in a microservice's queue, oldest first, with the cause of the backlog and the actions an operator can take. `canEdit`
 * is whether the user may make changes.
 */
export function QueuePage({ name, pulse, canEdit }: { name: string; pulse: Pulse; canEdit: boolean }) {
  const words = useWords();
  const { services, live, failure } = pulse;
  const service = services.find((one) => one.name === name);
  const node = live?.nodes.get(name);
  if (live && service && node) return <Queue service={service} services={services} live={live} node={node} canEdit={canEdit} />;
  return (
    <main>
      <p className="failure quiet">{live ? words.gone(name) : failure}</p>
    </main>
  );
}

interface QueueProps {
  service: Service;
  services: readonly Service[];
  live: Live;
  node: LiveNode;
  canEdit: boolean;
}

function Queue({ service, services, live, node, canEdit }: QueueProps) {
  const words = useWords();
  const { count } = words.format;
  const { name } = service;
  const { value, failure, heard } = useWaiting(name, services, live);
  const waited = (since: string) => words.format.lasting(live.at - Date.parse(since));
  // The listed kanban come from the log. `missing` counts the queued kanban that were not found there. Ignore up to two of them, because
  // the queue length is a few seconds old.
  const missing = value && (value.missing > 2 || value.kanban.length === 0) ? value.missing : 0;
  // The log may lack the head of the queue. Then the longest wait and the kanban in progress are unknown.
  const headUnknown = value?.headFound === false && value.kanban.length > 0;
  const [first] = missing > 0 || headUnknown ? [] : (value?.kanban ?? []);
  useHeadline(pageHeadline(name, node, first && waited(first.since), words));
  // A kanban stays in the queue while it is handled, so the first rows are in progress: one for each busy process.
  const inProgress = first ? busyCopies(service, node.counts.lines) : 0;
  return (
    <main className="with-panel">
      <section className={`in-queue ${node.queue}`} aria-label={words.waiting}>
        <StaleDataNotice failure={failure} heard={heard} />
        {node.counts.waiting === 0 && <p className="quiet">{words.noneParked}</p>}
        {!value && !failure && Boolean(node.counts.waiting) && <p className="quiet">{words.loading}</p>}
        {value && value.kanban.length > 0 && (
          <p className="head quiet">
            <span>{headUnknown ? words.queue.headless : words.queue.inOrder}</span>
            <span>{words.queue.waits}</span>
          </p>
        )}
        <ol>
          {value?.kanban.map(({ kanban, since }, index) => (
            <Row key={kanban.id} kanban={kanban} inProgress={index < inProgress} waited={waited(since)} />
          ))}
        </ol>
        {value && value.behind > 0 && <p className="rest quiet">{words.andMore(count(value.behind))}</p>}
        {missing > 0 && <p className="rest quiet">{words.queue.missing(count(missing))}</p>}
      </section>
      <Panel title={name} close={toService(name)}>
        <p className={`state ${inTrouble(node.state.kind) ? node.state.kind : ""}`}>
          <Icon mark={node.state.kind} />
          {nodeText(node, live.at, words)}
        </p>
        <ServiceDiagnosis service={name} instances={node.state.instances} />
        <CapacityAdvice service={service} live={live} waiting={value} />
        <ServiceCurve service={name} />
        {canEdit && <EmptyQueue service={name} waiting={node.counts.waiting ?? 0} />}
      </Panel>
    </main>
  );
}

function pageHeadline(name: string, { counts, queue }: LiveNode, firstWaited: string | undefined, words: Words): StatusLine {
  if (counts.waiting === null) return { tone: "stale", strong: words.notCounted, quiet: "", about: null };
  if (counts.waiting === 0) return { tone: "ok", strong: words.queue.noneWaits(name), quiet: "", about: null };
  const tone = queue === "blocked" ? "bad" : queue === "growing" || queue === "stuck" ? "note" : "rest";
  const strong = words.queue.waitFor(words.format.count(counts.waiting), name);
  return { tone, strong, quiet: firstWaited ? words.queue.firstFor(firstWaited) : "", about: null, changing: true };
}

function Row({ kanban, inProgress, waited }: { kanban: LoggedKanban; inProgress: boolean; waited: string }) {
  const words = useWords();
  // `bodyError` is the reason why the log lacks the kanban's body, or empty.
  const { id, flow, service, metadata, fileList, bad } = kanban;
  // Files are loaded only when the row is expanded.
  const [open, setOpen] = useState(false);
  const facts = [nameOf(service, words), fileList.length > 0 && words.fileCount(words.format.count(fileList.length)), inProgress && words.queue.inHand];
  return (
    <li className={inProgress ? "in-hand" : undefined}>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <span className="what">{visible(bad) || summary(metadata) || words.nothingIn}</span>
          <span className="quiet from">{facts.filter(Boolean).join(", ")}</span>
          <span className="waited">{waited}</span>
        </summary>
        {open && (
          <div className="inside">
            {fileList.length > 0 && <KanbanFiles id={id} />}
            <Content id={id} service={service} metadata={metadata} bad={bad} />
            <a className="link" href={toFlow(flow, id)}>
              {words.openFlow}
            </a>
          </div>
        )}
      </details>
    </li>
  );
}

import { useState } from "react";
import * as api from "../api/calls";
import type { Parked, ParkedQueue } from "../api/records";
import type { DeviceFacts } from "../model/headline";
import { groupsByReason, reasonKeyOf, totalOf, UNREAD, withoutRemoved } from "../model/parked";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { AllParkedButton } from "./AllParkedButton";
import { KanbanContent } from "./KanbanContent";
import { CallButton } from "./CallButton";
import { StaleDataNotice } from "./StaleDataNotice";
import { StackTrace } from "./StackTrace";
import { ParkedReasons } from "./ParkedReasons";
import { isFutile, RefusalAdvice } from "./RefusalAdvice";
import { flowUrl, KANBAN_URL, PICKS_URL } from "./route";
import { ConfirmButton } from "./ConfirmButton";
import { usePolled } from "./usePolled";
import { useAbortController } from "./useAbortController";
import { CauseText } from "./ServiceDiagnosis";

const POLL_INTERVAL_MS = 3_000;
/** Maximum number of kanban to show. Further ones appear as these are removed. */
const MAX_ROWS = 100;

/**
 * Lists the "parked" kanban with their reasons: those that a service failed to handle (`dead`), and those that matched no route
 * (`unrouted`). With `canEdit`, the user may resend or drop them.
 */
export function ParkedPage({ facts, canEdit }: { facts: DeviceFacts | undefined; canEdit: boolean }) {
  const words = useWords();
  const { lost = 0 } = facts ?? {};
  return (
    <div className="parked">
      {lost > 0 && <LostKanban count={lost} />}
      <ParkedQueueSection queue="dead" title={words.dead} description={words.deadHelp} canEdit={canEdit} />
      <ParkedQueueSection queue="unrouted" title={words.unroutedTitle} description={words.unroutedHelp} canEdit={canEdit} />
    </div>
  );
}

/** Shows the number of lost kanban. They no longer exist, so they can't be listed. */
function LostKanban({ count }: { count: number }) {
  const words = useWords();
  return (
    <section aria-label={words.lostTitle}>
      <h2>
        {words.lostTitle} <span className="quiet">{words.format.count(count)}</span>
      </h2>
      <p className="quiet">
        {words.lostHelp} {words.lostCountReset}
      </p>
      <p className="none">{words.lostRemedy}</p>
      <p className="act">
        <a className="link" href={PICKS_URL}>
          {words.logs}
        </a>
        <a className="link" href={KANBAN_URL}>
          {words.kanban}
        </a>
      </p>
    </section>
  );
}

interface ParkedQueueProps {
  queue: ParkedQueue;
  title: string;
  description: string;
  canEdit: boolean;
}

function ParkedQueueSection({ queue, title, description, canEdit }: ParkedQueueProps) {
  const words = useWords();
  // The ids of the kanban just resent or dropped, each with the time until which outdated responses may still list that kanban.
  const [hiddenUntil, setHiddenUntil] = useState<ReadonlyMap<string, number>>(new Map());
  const [notice, setNotice] = useState("");
  // The list can be filtered by service, and then by reason.
  const [selectedOwner, setSelectedOwner] = useState("");
  const { value: allCounts } = usePolled(queue, () => api.countParked(queue), POLL_INTERVAL_MS);
  const { [UNREAD]: unread, ...counts } = allCounts ?? {};
  // Ignore the selected service once it has no parked kanban left.
  const owner = selectedOwner in counts ? selectedOwner : "";
  const { value, failure, receivedAt } = usePolled(`${queue} ${owner}`, () => api.fetchParked(queue, owner ? { service: owner } : {}), POLL_INTERVAL_MS);
  const ownerKanban = value && withoutRemoved(value, hiddenUntil, receivedAt ?? 0);
  const [selectedReason, setSelectedReason] = useState("");
  const [resendController, setResendController] = useAbortController();
  const [dropController, setDropController] = useAbortController();
  const busy = resendController !== null || dropController !== null;
  const groups = groupsByReason(ownerKanban ?? []);
  const reason = groups.some(({ key }) => key === selectedReason) ? selectedReason : "";
  const kanban = reason ? ownerKanban?.filter((entry) => reasonKeyOf(entry) === reason) : ownerKanban;
  const ownerCounts = Object.fromEntries(Object.entries(counts).filter(([name]) => !owner || name === owner));
  const isPartial = Boolean(value?.length) && totalOf(ownerCounts) > (value?.length ?? 0);
  // AION limits the length of the list. Without a selected reason, the count and the buttons also cover the rest.
  const whole = isPartial && !reason ? { queue, counts: ownerCounts } : undefined;
  const total = whole ? totalOf(ownerCounts) : (kanban?.length ?? 0);
  const shownCount = Math.min(MAX_ROWS, kanban?.length ?? 0);
  const hide = (id: string) => setHiddenUntil((previous) => new Map(previous).set(id, Date.now() + POLL_INTERVAL_MS));
  const onRemoved = (id: string, text: string) => {
    hide(id);
    setNotice(text);
  };
  const bulkProps = { kanban: kanban ?? [], whole, onRemoved: hide, onResult: setNotice };
  return (
    <section aria-label={title}>
      <h2>
        {title} {total > 0 && <span className="quiet">{words.format.count(total)}</span>}
      </h2>
      <p className="quiet">
        {description} {isPartial && words.queue.onlyOldest(words.format.count(value?.length ?? 0))} {unread && words.queue.unread(words.format.count(unread.count))}
      </p>
      {groups.some(({ count }) => count > 1) && <ParkedReasons groups={groups} selectedKey={reason} onSelect={setSelectedReason} disabled={busy} />}
      <div className="together">
        {Object.keys(counts).length > 1 && (
          <label>
            {words.service}
            <select value={owner} disabled={busy} onChange={({ target }) => setSelectedOwner(target.value)}>
              <option value="">{words.any}</option>
              {Object.entries(counts).map(([name, { count }]) => (
                <option key={name} value={name} disabled={!name}>{words.queue.share(escapeHidden(name), words.format.count(count))}</option>
              ))}
            </select>
          </label>
        )}
        {canEdit && (total > 1 || busy) && (
          <span className="act" key={`${selectedOwner} ${selectedReason}`}>
            {!dropController && <AllParkedButton action="send" {...bulkProps} controller={resendController} setController={setResendController} />}
            {!resendController && <AllParkedButton action="drop" {...bulkProps} controller={dropController} setController={setDropController} />}
          </span>
        )}
      </div>
      <p role="status">{notice}</p>
      <StaleDataNotice failure={failure} receivedAt={receivedAt} />
      {!kanban && !failure && <p className="quiet">{words.loading}</p>}
      {kanban?.length === 0 && <p className="none">{words.noneParked}</p>}
      <ul>
        {kanban?.slice(0, MAX_ROWS).map((entry) => (
          <ParkedEntry key={entry.id} parked={entry} canEdit={canEdit} onRemoved={onRemoved} />
        ))}
      </ul>
      {total > shownCount && <p className="quiet">{words.andMore(words.format.count(total - shownCount))}</p>}
    </section>
  );
}

function ParkedEntry({ parked, canEdit, onRemoved }: { parked: Parked; canEdit: boolean; onRemoved: (id: string, notice: string) => void }) {
  const words = useWords();
  const { id, reason, from, service, number, at, kanban, text, bytes } = parked;
  const runAction = (call: (id: string) => Promise<unknown>, notice: string) => async () => {
    try {
      await call(id);
      onRemoved(id, notice);
    } catch (error) {
      // With 404, another user has already resent or dropped this kanban.
      if (!(error instanceof api.RequestError && error.status === 404)) throw error;
      onRemoved(id, error.message);
    }
  };
  return (
    <li>
      <div className="facts">
        <CauseText text={reason} isSecondary={false} />
        <RefusalAdvice parked={parked} />
        <p className="quiet">
          {[at && words.format.dateTime(Date.parse(at)), service ? `${service} ${number || ""}`.trim() : escapeHidden(from), words.format.bytes(bytes)]
            .filter(Boolean)
            .join(", ")}
        </p>
        <a className="link" href={flowUrl(parked.trail.flow)}>
          {words.openFlow}
        </a>
        <StackTrace parked={parked} />
        <details>
          <summary>{words.body}</summary>
          {kanban ? <KanbanContent id={id} metadata={kanban.metadata} files={kanban.fileList} /> : <pre className="text">{escapeHidden(text)}</pre>}
        </details>
      </div>
      {canEdit && (
        <p className="act">
          <CallButton primary disabled={isFutile(parked)} call={runAction(api.resendParked, words.resent)} onDone={() => {}}>
            {words.resend}
          </CallButton>
          <ConfirmButton call={runAction(api.dropParked, "")} onDone={() => {}} question={words.confirmDrop} cancelLabel={words.keep}>
            {words.drop}
          </ConfirmButton>
        </p>
      )}
    </li>
  );
}

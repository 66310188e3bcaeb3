import { useState } from "react";
import * as api from "../api/calls";
import type { Parked, ParkedQueue } from "../api/records";
import type { DeviceFacts } from "../model/headline";
import { groupsByReason, isTruncated, ownersOf, ownerOf, reasonKeyOf, withoutRemoved } from "../model/parked";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { AllParkedButton } from "./AllParkedButton";
import { KanbanContent } from "./KanbanContent";
import { ErrorMessage } from "./ErrorMessage";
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
/** Maximum age of RabbitMQ's message count. */
const MAX_COUNT_AGE_MS = 10_000;

/**
 * Lists the "parked" kanban with their reasons: those that a service failed to handle (`dead`), and those that matched no route
 * (`unrouted`). With `canEdit`, the user may resend or drop them.
 */
export function ParkedPage({ facts, canEdit }: { facts: DeviceFacts | undefined; canEdit: boolean }) {
  const words = useWords();
  const { lost = 0, dead = 0, unrouted = 0 } = facts ?? {};
  return (
    <div className="parked">
      {lost > 0 && <LostKanban count={lost} />}
      <ParkedQueueSection queue="dead" brokerCount={dead} title={words.dead} description={words.deadHelp} canEdit={canEdit} />
      <ParkedQueueSection queue="unrouted" brokerCount={unrouted} title={words.unroutedTitle} description={words.unroutedHelp} canEdit={canEdit} />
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
  /** The message count reported by RabbitMQ, which may be a few seconds old. */
  brokerCount: number;
  title: string;
  description: string;
  canEdit: boolean;
}

function ParkedQueueSection({ queue, brokerCount, title, description, canEdit }: ParkedQueueProps) {
  const words = useWords();
  // The ids of the kanban just resent or dropped, each with the time until which outdated responses may still list that kanban.
  const [hiddenUntil, setHiddenUntil] = useState<ReadonlyMap<string, number>>(new Map());
  const [notice, setNotice] = useState("");
  const { value, failure, receivedAt } = usePolled(queue, () => api.fetchParked(queue), POLL_INTERVAL_MS);
  const parked = value && withoutRemoved(value, hiddenUntil, receivedAt ?? 0);
  // A kanban's owner is the service that rejected or sent it. The list can be filtered by owner, and then by reason.
  const owners = ownersOf(parked ?? []);
  const [selectedOwner, setSelectedOwner] = useState("");
  const [selectedReason, setSelectedReason] = useState("");
  const [resendController, setResendController] = useAbortController();
  const [dropController, setDropController] = useAbortController();
  const busy = resendController !== null || dropController !== null;
  // Ignore the selected owner once it has no parked kanban left.
  const owner = owners.includes(selectedOwner) ? selectedOwner : "";
  const ownerKanban = owner ? parked?.filter((entry) => ownerOf(entry) === owner) : parked;
  const groups = groupsByReason(ownerKanban ?? []);
  const reason = groups.some(({ key }) => key === selectedReason) ? selectedReason : "";
  const kanban = reason ? ownerKanban?.filter((entry) => reasonKeyOf(entry) === reason) : ownerKanban;
  const ids = kanban?.map(({ id }) => id) ?? [];
  // AION limits the length of the list, so a much higher count means that the list is truncated. Right after a removal, RabbitMQ's count is
  // still too high, so wait until the count is current.
  const isCountCurrent = [...hiddenUntil.values()].every((until) => (receivedAt ?? 0) > until + MAX_COUNT_AGE_MS);
  const isPartial = isCountCurrent && ids.length > 0 && isTruncated(brokerCount, value?.length ?? 0);
  // For a truncated, unfiltered list, the count and "drop all" cover the whole queue.
  const coversWholeQueue = isPartial && !owner && !reason;
  const hide = (id: string) => setHiddenUntil((previous) => new Map(previous).set(id, Date.now() + POLL_INTERVAL_MS));
  const onRemoved = (id: string, text: string) => {
    hide(id);
    setNotice(text);
  };
  const dropWholeQueue = async () => setNotice(words.queue.dropped(words.format.count(await api.dropAllParked(queue))));
  return (
    <section aria-label={title}>
      <h2>
        {title} {kanban && kanban.length > 0 && <span className="quiet">{words.format.count(coversWholeQueue ? brokerCount : kanban.length)}</span>}
      </h2>
      <p className="quiet">
        {description} {isPartial && words.queue.onlyOldest(words.format.count(value?.length ?? 0))}
      </p>
      {groups.some(({ count }) => count > 1) && <ParkedReasons groups={groups} selectedKey={reason} onSelect={setSelectedReason} disabled={busy} />}
      <div className="together">
        {owners.length > 1 && (
          <label>
            {words.service}
            <select value={owner} disabled={busy} onChange={({ target }) => setSelectedOwner(target.value)}>
              <option value="">{words.any}</option>
              {owners.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
        )}
        {canEdit && (ids.length > 1 || busy) && (
          <span className="act" key={`${selectedOwner} ${selectedReason}`}>
            {!dropController && <AllParkedButton action="send" ids={ids} onRemoved={hide} onResult={setNotice} controller={resendController} setController={setResendController} />}
            {coversWholeQueue && !busy ? (
              <ConfirmButton call={dropWholeQueue} onDone={() => ids.forEach(hide)} question={words.queue.confirmDropAll(words.format.count(brokerCount))} cancelLabel={words.disk.cancel}>
                {words.queue.dropAll}
              </ConfirmButton>
            ) : (
              !resendController && <AllParkedButton action="drop" ids={ids} onRemoved={hide} onResult={setNotice} controller={dropController} setController={setDropController} />
            )}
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
      {kanban && kanban.length > MAX_ROWS && <p className="quiet">{words.andMore(words.format.count(kanban.length - MAX_ROWS))}</p>}
    </section>
  );
}

function ParkedEntry({ parked, canEdit, onRemoved }: { parked: Parked; canEdit: boolean; onRemoved: (id: string, notice: string) => void }) {
  const words = useWords();
  const { id, reason, from, service, number, at, kanban, text, bytes } = parked;
  const [isConfirming, setIsConfirming] = useState(false);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState("");
  const runAction = async (call: (id: string) => Promise<unknown>, notice: string) => {
    setBusy(true);
    setFailure("");
    try {
      await call(id);
      onRemoved(id, notice);
    } catch (error) {
      // Another user has already resent or dropped this kanban.
      if (error instanceof api.RequestError && error.status === 404) return onRemoved(id, error.message);
      setFailure(api.errorMessage(error));
      setBusy(false);
      setIsConfirming(false);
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
        <ErrorMessage text={failure} />
      </div>
      {canEdit && (
        <p className="act">
          {isConfirming ? (
            <>
              <span>{words.confirmDrop}</span>
              <button className="danger" disabled={busy} onClick={() => void runAction(api.dropParked, "")}>
                {words.drop}
              </button>
              <button className="plain" disabled={busy} autoFocus onClick={() => setIsConfirming(false)}>
                {words.keep}
              </button>
            </>
          ) : (
            <>
              <button disabled={busy || isFutile(parked)} onClick={() => void runAction(api.resendParked, words.resent)}>
                {words.resend}
              </button>
              <button className="plain" disabled={busy} onClick={() => setIsConfirming(true)}>
                {words.drop}
              </button>
            </>
          )}
        </p>
      )}
    </li>
  );
}

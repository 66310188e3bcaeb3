import { useState } from "react";
import * as calls from "../api/calls";
import type { Parked, ParkedQueue } from "../api/records";
import type { Facts } from "../model/answer";
import { groupsByReason, ownersOf, ownerOf, reasonKeyOf, stillParked } from "../model/parked";
import { visible } from "../model/readable";
import { useWords } from "../words";
import { AllParkedButton } from "./AllParkedButton";
import { Content } from "./Content";
import { Failure } from "./Failure";
import { StaleDataNotice } from "./StaleDataNotice";
import { ParkedReasons } from "./ParkedReasons";
import { toFlow, toKanban, toPicks } from "./route";
import { ConfirmButton } from "./ConfirmButton";
import { usePolled } from "./usePolled";
import { useRun } from "./useRun";
import { CauseText } from "./ServiceDiagnosis";

const POLL_MS = 3_000;
/** Maximum number of kanban to show. Further ones appear as these are removed. */
const MAX_ROWS = 100;
/** How far RabbitMQ's count may exceed the length of the list before the list is considered truncated. */
const COUNT_TOLERANCE = 10;
/** Maximum age of RabbitMQ's message count. */
const COUNT_AGE = 10_000;

/**
 * Lists the "parked" kanban with their reasons: those that a service failed to handle (`dead`), and those that matched no route
 * (`unrouted`). With `canEdit`, the user may resend or drop them.
 */
export function ParkedPage({ facts, canEdit }: { facts: Facts | undefined; canEdit: boolean }) {
  const words = useWords();
  const { lost = 0, dead = 0, unrouted = 0 } = facts ?? {};
  return (
    <div className="parked">
      {lost > 0 && <Lost count={lost} />}
      <Queue queue="dead" counted={dead} title={words.dead} description={words.deadMeans} canEdit={canEdit} />
      <Queue queue="unrouted" counted={unrouted} title={words.unroutedTitle} description={words.unroutedMeans} canEdit={canEdit} />
    </div>
  );
}

/** Shows the number of lost kanban. They no longer exist, so they can't be listed. */
function Lost({ count }: { count: number }) {
  const words = useWords();
  return (
    <section aria-label={words.lostTitle}>
      <h2>
        {words.lostTitle} <span className="quiet">{words.format.count(count)}</span>
      </h2>
      <p className="quiet">
        {words.lostMeans} {words.lostUntil}
      </p>
      <p className="none">{words.lostToDo}</p>
      <p className="act">
        <a className="link" href={toPicks}>
          {words.logs}
        </a>
        <a className="link" href={toKanban}>
          {words.kanban}
        </a>
      </p>
    </section>
  );
}

interface QueueProps {
  queue: ParkedQueue;
  /** The message count reported by RabbitMQ, which may be a few seconds old. */
  counted: number;
  title: string;
  description: string;
  canEdit: boolean;
}

function Queue({ queue, counted, title, description, canEdit }: QueueProps) {
  const words = useWords();
  // The ids just resent or dropped, each with the time until which outdated responses may still list it.
  const [hidden, setHidden] = useState<ReadonlyMap<string, number>>(new Map());
  const [notice, setNotice] = useState("");
  const { value, failure, heard } = usePolled(queue, () => calls.parked(queue), POLL_MS);
  const parked = value && stillParked(value, hidden, heard ?? 0);
  // A kanban's owner is the service that rejected or sent it. The list can be filtered by owner, and then by reason.
  const owners = ownersOf(parked ?? []);
  const [chosen, choose] = useState("");
  const [chosenReason, chooseReason] = useState("");
  const [sending, setSending] = useRun();
  const [dropping, setDropping] = useRun();
  const busy = sending !== null || dropping !== null;
  // Ignore the selected service once it has no parked kanban left.
  const owner = owners.includes(chosen) ? chosen : "";
  const owned = owner ? parked?.filter((one) => ownerOf(one) === owner) : parked;
  const groups = groupsByReason(owned ?? []);
  const reason = groups.some(({ key }) => key === chosenReason) ? chosenReason : "";
  const kanban = reason ? owned?.filter((one) => reasonKeyOf(one) === reason) : owned;
  const ids = kanban?.map(({ id }) => id) ?? [];
  // AION limits the length of the list, so a much higher count means that the list is truncated. Right after a removal, RabbitMQ's count is
  // still too high, so wait until the count is current.
  const settled = [...hidden.values()].every((until) => (heard ?? 0) > until + COUNT_AGE);
  const truncated = settled && ids.length > 0 && counted > (value?.length ?? 0) + COUNT_TOLERANCE;
  // For a truncated, unfiltered list, the count and "drop all" cover the whole queue.
  const wholeQueue = truncated && !owner && !reason;
  const hide = (id: string) => setHidden((before) => new Map(before).set(id, Date.now() + POLL_MS));
  const onRemoved = (id: string, text: string) => {
    hide(id);
    setNotice(text);
  };
  const dropWhole = async () => setNotice(words.queue.dropped(words.format.count(await calls.dropAll(queue))));
  return (
    <section aria-label={title}>
      <h2>
        {title} {kanban && kanban.length > 0 && <span className="quiet">{words.format.count(wholeQueue ? counted : kanban.length)}</span>}
      </h2>
      <p className="quiet">
        {description} {truncated && words.queue.onlyOldest(words.format.count(value?.length ?? 0))}
      </p>
      {groups.some(({ count }) => count > 1) && <ParkedReasons groups={groups} chosen={reason} choose={chooseReason} disabled={busy} />}
      <div className="together">
        {owners.length > 1 && (
          <label>
            {words.service}
            <select value={owner} disabled={busy} onChange={({ target }) => choose(target.value)}>
              <option value="">{words.any}</option>
              {owners.map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </label>
        )}
        {canEdit && (ids.length > 1 || busy) && (
          <span className="act" key={`${chosen} ${chosenReason}`}>
            {!dropping && <AllParkedButton action="send" ids={ids} onRemoved={hide} onResult={setNotice} run={sending} setRun={setSending} />}
            {wholeQueue && !busy ? (
              <ConfirmButton call={dropWhole} done={() => ids.forEach(hide)} question={words.queue.dropAllAsks(words.format.count(counted))} cancelLabel={words.disk.cancel}>
                {words.queue.dropAll}
              </ConfirmButton>
            ) : (
              !sending && <AllParkedButton action="drop" ids={ids} onRemoved={hide} onResult={setNotice} run={dropping} setRun={setDropping} />
            )}
          </span>
        )}
      </div>
      <p role="status">{notice}</p>
      <StaleDataNotice failure={failure} heard={heard} />
      {!kanban && !failure && <p className="quiet">{words.loading}</p>}
      {kanban?.length === 0 && <p className="none">{words.noneParked}</p>}
      <ul>
        {kanban?.slice(0, MAX_ROWS).map((one) => (
          <Entry key={one.id} parked={one} canEdit={canEdit} onRemoved={onRemoved} />
        ))}
      </ul>
      {kanban && kanban.length > MAX_ROWS && <p className="quiet">{words.andMore(words.format.count(kanban.length - MAX_ROWS))}</p>}
    </section>
  );
}

function Entry({ parked, canEdit, onRemoved }: { parked: Parked; canEdit: boolean; onRemoved: (id: string, notice: string) => void }) {
  const words = useWords();
  const { id, reason, from, service, number, at, kanban, text, bytes } = parked;
  const [confirming, setConfirming] = useState(false);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState("");
  const change = async (call: (id: string) => Promise<unknown>, notice: string) => {
    setBusy(true);
    setFailure("");
    try {
      await call(id);
      onRemoved(id, notice);
    } catch (reason) {
      // Another user has already resent or dropped this kanban.
      if (reason instanceof calls.RequestError && reason.status === 404) return onRemoved(id, reason.message);
      setFailure(calls.errorMessage(reason));
      setBusy(false);
      setConfirming(false);
    }
  };
  return (
    <li>
      <div className="facts">
        <CauseText what={reason} secondary={false} />
        <p className="quiet">
          {[at && words.format.moment(Date.parse(at)), service ? `${service} ${number || ""}`.trim() : visible(from), words.format.bytes(bytes)]
            .filter(Boolean)
            .join(", ")}
        </p>
        <a className="link" href={toFlow(parked.trail.flow)}>
          {words.openFlow}
        </a>
        <details>
          <summary>{words.body}</summary>
          {kanban ? <Content id={id} metadata={kanban.metadata} files={kanban.fileList} /> : <pre className="text">{visible(text)}</pre>}
        </details>
        <Failure text={failure} />
      </div>
      {canEdit && (
        <p className="act">
          {confirming ? (
            <>
              <span>{words.dropAsks}</span>
              <button className="danger" disabled={busy} onClick={() => void change(calls.drop, "")}>
                {words.drop}
              </button>
              <button className="plain" disabled={busy} autoFocus onClick={() => setConfirming(false)}>
                {words.keep}
              </button>
            </>
          ) : (
            <>
              <button disabled={busy} onClick={() => void change(calls.resend, words.sent)}>
                {words.sendAgain}
              </button>
              <button className="plain" disabled={busy} onClick={() => setConfirming(true)}>
                {words.drop}
              </button>
            </>
          )}
        </p>
      )}
    </li>
  );
}

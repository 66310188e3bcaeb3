import { useState } from "react";
import { emptyQueue } from "../api/waiting";
import { useWords } from "../words";
import { PanelSection } from "./Panel";
import { PARKED_URL } from "./route";
import { ConfirmButton } from "./ConfirmButton";

/**
 * The buttons that set aside (move to the dead-letter queue) or delete queued kanban. They act on the whole queue, because single messages
 * can't be removed.
 */
export function EmptyQueue({ service, waitingCount }: { service: string; waitingCount: number }) {
  const words = useWords();
  const { count } = words.format;
  const [busy, setBusy] = useState(false);
  const [result, setResult] = useState<{ notice: string; error: string; wasSetAside: boolean } | null>(null);
  const emptyWith = (action: Parameters<typeof emptyQueue>[1], describe: (count: string) => string) => async () => {
    setResult(null);
    setBusy(true);
    const status = await emptyQueue(service, action).finally(() => setBusy(false));
    setResult({ notice: describe(count(status.count)), error: status.trouble, wasSetAside: action === "set-aside" && status.count > 0 });
  };
  return (
    <div className="empty-queue">
      {(waitingCount > 0 || busy) && (
        <PanelSection title={words.queue.bulkActionsTitle(count(waitingCount))}>
          <div className="choice">
            <ConfirmButton call={emptyWith("set-aside", words.queue.wereSetAside)} onDone={() => {}} question={words.queue.confirmSetAside(count(waitingCount))} cancelLabel={words.disk.cancel} danger={false}>
              {words.queue.setAside}
            </ConfirmButton>
            <span className="quiet">{words.queue.setAsideHelp}</span>
          </div>
          <div className="choice">
            <ConfirmButton call={emptyWith("drop", words.queue.dropped)} onDone={() => {}} question={words.queue.confirmDropAll(count(waitingCount))} cancelLabel={words.disk.cancel}>
              {words.drop}
            </ConfirmButton>
            <span className="quiet">{words.queue.dropHelp}</span>
          </div>
          <p className="quiet">{words.queue.restartWarning}</p>
        </PanelSection>
      )}
      <p role="status">
        {busy ? words.queue.emptying : result?.notice}{" "}
        {result?.wasSetAside && (
          <a className="link" href={PARKED_URL}>
            {words.parked}
          </a>
        )}
      </p>
      {result?.error && (
        <p className="bad" role="alert" lang="en">
          {result.error}
        </p>
      )}
    </div>
  );
}

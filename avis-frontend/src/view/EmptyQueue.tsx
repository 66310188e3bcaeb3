import { useState } from "react";
import { emptyQueue } from "../api/waiting";
import { useWords } from "../words";
import { Part } from "./Panel";
import { toParked } from "./route";
import { ConfirmButton } from "./ConfirmButton";

/**
 * The buttons that set aside (move to the dead-letter queue) or delete queued kanban. They act on the whole queue, because single messages
 * can't be removed.
 */
export function EmptyQueue({ service, waiting }: { service: string; waiting: number }) {
  const words = useWords();
  const { count } = words.format;
  const [busy, setBusy] = useState(false);
  const [result, setResult] = useState<{ said: string; trouble: string; parked: boolean } | null>(null);
  const action = (how: Parameters<typeof emptyQueue>[1], describe: (count: string) => string) => async () => {
    setResult(null);
    setBusy(true);
    const done = await emptyQueue(service, how).finally(() => setBusy(false));
    setResult({ said: describe(count(done.count)), trouble: done.trouble, parked: how === "set-aside" && done.count > 0 });
  };
  return (
    <div className="empty-queue">
      {(waiting > 0 || busy) && (
        <Part title={words.queue.withAll(count(waiting))}>
          <div className="choice">
            <ConfirmButton call={action("set-aside", words.queue.wereSetAside)} done={() => {}} question={words.queue.setAsideAsks(count(waiting))} cancelLabel={words.disk.cancel} danger={false}>
              {words.queue.setAside}
            </ConfirmButton>
            <span className="quiet">{words.queue.setAsideMeans}</span>
          </div>
          <div className="choice">
            <ConfirmButton call={action("drop", words.queue.dropped)} done={() => {}} question={words.queue.dropAllAsks(count(waiting))} cancelLabel={words.disk.cancel}>
              {words.drop}
            </ConfirmButton>
            <span className="quiet">{words.queue.dropMeans}</span>
          </div>
          <p className="quiet">{words.queue.restarts}</p>
        </Part>
      )}
      <p role="status">
        {busy ? words.queue.emptying : result?.said}{" "}
        {result?.parked && (
          <a className="link" href={toParked}>
            {words.parked}
          </a>
        )}
      </p>
      {result?.trouble && (
        <p className="bad" role="alert" lang="en">
          {result.trouble}
        </p>
      )}
    </div>
  );
}

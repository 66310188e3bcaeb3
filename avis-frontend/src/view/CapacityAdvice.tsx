import type { Service } from "../api/records";
import type { QueueContents } from "../api/waiting";
import type { LiveState } from "../model/live";
import { countBusyCopies, capacityOf } from "../model/waiting";
import { useWords } from "../words";
import { TextWithCode } from "./TextWithCode";
import { fileUrl } from "./route";
import { useWaiting } from "./useWaiting";

/** Explains the backlog of a running microservice and suggests a remedy. Renders nothing if its processing time is not the cause. */
export function CapacityAdvice({ service, live, queueContents }: { service: Service; live: LiveState; queueContents: QueueContents | undefined }) {
  const words = useWords();
  const { shortDuration, roughDuration, rate } = words.format;
  const node = live.nodes.get(service.name);
  if (!node || !queueContents || (node.queue !== "growing" && node.queue !== "steady")) return null;
  // The "copies" are the microservice's running processes. Only those with queued kanban count.
  const copies = countBusyCopies(service, node.counts.perInstance);
  const capacity = capacityOf(queueContents.workMs, queueContents.arrivalsPerMinute, copies, node.waiting);
  if (!capacity) return null;
  const formatRounded = (value: number) => rate(value).replace("/s", "");
  return (
    <section className="reasons">
      <div>
        <p className="why">
          {words.queue.capacity(shortDuration(queueContents.workMs ?? 0), copies, formatRounded(capacity.handledPerMinute))} {words.queue.arrivals(formatRounded(queueContents.arrivalsPerMinute ?? 0))}
        </p>
        <p className="do quiet">
          {capacity.kind === "catching up" ? (
            words.queue.catchesUp(roughDuration(capacity.doneInMs))
          ) : (
            <TextWithCode text={capacity.copiesNeeded ? words.queue.moreCopies(capacity.copiesNeeded) : words.queue.lessWork} />
          )}
        </p>
        {capacity.kind === "behind" && (
          <p className="do">
            <a className="link" href={fileUrl(service.name)}>
              {words.queue.changeFile}
            </a>
          </p>
        )}
      </div>
    </section>
  );
}

/** Loads the queue contents and renders `CapacityAdvice`, for panels that have not loaded the contents themselves. */
export function PolledCapacityAdvice({ service, services, live }: { service: Service; services: readonly Service[]; live: LiveState }) {
  return <CapacityAdvice service={service} live={live} queueContents={useWaiting(service.name, services, live).value} />;
}

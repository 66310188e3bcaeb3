import type { BoardLine, Parked, Service } from "../api/records";

/**
 * Builds the query that finds a microservice's queued kanban in the log, from its queue lengths and incoming routes.
 *
 * @param queueLengths the queue length of each instance
 * @param at the time of the queue lengths, in epoch milliseconds
 * @param deadLetters the dead letters, oldest first; the log does not show that they have left their queue
 */
export function queueQuery(name: string, services: readonly Service[], queueLengths: readonly Pick<BoardLine, "number" | "waiting">[], at: number, deadLetters: readonly Pick<Parked, "id" | "service" | "number">[] = []): string {
  const count = queueLengths.reduce((sum, { waiting }) => sum + (waiting ?? 0), 0);
  const query = new URLSearchParams({ count: `${count}`, at: new Date(at).toISOString() });
  for (const { number, waiting } of queueLengths) if (waiting) query.append("number", `${number}`);
  // `from` lists the routes to this service. `elsewhere` lists the same senders' other connection keys, to which `default` does not apply.
  for (const sender of services.filter(({ nextService }) => Object.values(nextService).flat().includes(name))) {
    for (const [key, targets] of Object.entries(sender.nextService)) query.append(targets.includes(name) ? "from" : "elsewhere", `${sender.name}/${key}`);
  }
  const lastDeadLetterByInstance = new Map(deadLetters.filter(({ service }) => service === name).map(({ number, id }) => [number, id]));
  for (const id of lastDeadLetterByInstance.values()) query.append("givenUp", id);
  return query.toString();
}

/**
 * Counts the running processes (copies) whose queue is not empty. Each instance has its own queue, which its copies share, so an idle
 * instance can't take over another instance's kanban.
 */
export const countBusyCopies = ({ instances }: Service, queueLengths: readonly Pick<BoardLine, "number" | "waiting">[]) =>
  instances.filter(({ number, state }) => state === "running" && queueLengths.some((line) => line.number === number && line.waiting)).length;

/** The upper limit of `maxInstances`. */
const MAX_COPIES = 999;
/** Spare capacity, because copies that merely keep up never clear the backlog. */
const HEADROOM = 1.2;

/** Compares a microservice's throughput with its load. */
export type Capacity = { handledPerMinute: number } & ({ kind: "behind"; copiesNeeded: number | null } | { kind: "catching up"; doneInMs: number });

/** Estimates the capacity. Returns null if data is missing, or if the processing time does not explain the backlog. */
export function capacityOf(workMs: number | null, arrivalsPerMinute: number | null, copies: number, waiting: number): Capacity | null {
  if (!workMs || arrivalsPerMinute === null || copies === 0) return null;
  const perCopyPerMinute = 60_000 / workMs;
  const handledPerMinute = perCopyPerMinute * copies;
  if (arrivalsPerMinute >= handledPerMinute) {
    const needed = Math.ceil((HEADROOM * arrivalsPerMinute) / perCopyPerMinute);
    return { kind: "behind", handledPerMinute, copiesNeeded: needed <= MAX_COPIES ? needed : null };
  }
  const doneInMs = (60_000 * waiting) / (handledPerMinute - arrivalsPerMinute);
  // A backlog that should clear within seconds has another cause, such as a blocked downstream service.
  return doneInMs < 10_000 ? null : { kind: "catching up", handledPerMinute, doneInMs };
}

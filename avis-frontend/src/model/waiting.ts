import type { Line, Parked, Service } from "../api/records";

/**
 * The question for what waits for a microservice: its queues as the board counted them, and the ways that lead to it.
 *
 * @param at the time of the board, in milliseconds
 * @param dead oldest first. The log does not show that these have left their queue
 */
export function waitingQuery(name: string, services: readonly Service[], lines: readonly Pick<Line, "number" | "waiting">[], at: number, dead: readonly Pick<Parked, "id" | "service" | "number">[] = []): string {
  const count = lines.reduce((sum, { waiting }) => sum + (waiting ?? 0), 0);
  const query = new URLSearchParams({ count: `${count}`, at: new Date(at).toISOString() });
  for (const { number, waiting } of lines) if (waiting) query.append("number", `${number}`);
  for (const sender of services.filter(({ nextService }) => Object.values(nextService).flat().includes(name))) {
    for (const [key, targets] of Object.entries(sender.nextService)) query.append(targets.includes(name) ? "from" : "elsewhere", `${sender.name}/${key}`);
  }
  const lastGivenUp = new Map(dead.filter(({ service }) => service === name).map(({ number, id }) => [number, id]));
  for (const id of lastGivenUp.values()) query.append("givenUp", id);
  return query.toString();
}

/** How many copies work on the queues that are not empty. An instance without kanban does not help the others. */
export const busyCopies = ({ instances }: Service, lines: readonly Pick<Line, "number" | "waiting">[]) =>
  instances.filter(({ number, state }) => state === "running" && lines.some((line) => line.number === number && line.waiting)).length;

/** The most that `maxInstances` can be. */
const MOST_COPIES = 999;
/** Copies that only just keep up never work off the queue. */
const RESERVE = 1.2;

/** Why kanban wait for a microservice that works. Rates are kanban a minute. */
export type Capacity = { handles: number } & ({ kind: "behind"; copiesNeeded: number | null } | { kind: "catching up"; doneInMs: number });

/** Null while the log does not say enough, and where the work does not explain the queue. */
export function capacityOf(workMs: number | null, arrivalsPerMinute: number | null, copies: number, waiting: number): Capacity | null {
  if (!workMs || arrivalsPerMinute === null || copies === 0) return null;
  const each = 60_000 / workMs;
  const handles = each * copies;
  if (arrivalsPerMinute >= handles) {
    const needed = Math.ceil((RESERVE * arrivalsPerMinute) / each);
    return { kind: "behind", handles, copiesNeeded: needed <= MOST_COPIES ? needed : null };
  }
  const doneInMs = (60_000 * waiting) / (handles - arrivalsPerMinute);
  // A queue that should be gone in a moment has another cause, such as a next service that takes nothing.
  return doneInMs < 10_000 ? null : { kind: "catching up", handles, doneInMs };
}

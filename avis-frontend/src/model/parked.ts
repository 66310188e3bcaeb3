import type { LogLine } from "../api/records";

/**
 * Filters out the dead letters that were just resent or deleted, which an outdated response may still contain.
 *
 * @param hiddenUntil the time until which each id stays hidden
 * @param receivedAt the arrival time of the response, on the same clock
 */
export const withoutRemoved = <K extends { id: string }>(kanban: readonly K[], hiddenUntil: ReadonlyMap<string, number>, receivedAt: number): K[] =>
  kanban.filter(({ id }) => receivedAt > (hiddenUntil.get(id) ?? -Infinity));

/** Returns a dead letter's owner: the microservice that rejected or sent it. Falls back to its origin, `from`, if AION names no service. */
export const ownerOf = ({ service, from }: { service: string; from: string }) => service || from;

/** Returns the microservice for which AION counts a dead letter. It is empty if the sender is unknown. */
export const serviceOf = ({ service, trail }: { service: string; trail: { service?: string } }) => service || (trail.service ?? "");

/** The number of dead letters of each microservice. */
export type ParkedCounts = Record<string, { count: number }>;

/** Stands for a microservice in the counts, for the dead letters beyond what AION can hold. */
export const UNREAD = "(not read yet)";

export const totalOf = (counts: ParkedCounts) => Object.values(counts).reduce((sum, { count }) => sum + count, 0);

export const countsOf = (kanban: readonly Parameters<typeof serviceOf>[0][]): ParkedCounts =>
  Object.fromEntries([...new Set(kanban.map(serviceOf))].map((name) => [name, { count: kanban.filter((one) => serviceOf(one) === name).length }]));

/** Matches the variable parts of a reason: ids and numbers. */
const VARIABLE_PARTS = /\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b[0-9a-f]{12,}\b|\d+(?:[.:]\d+)*/gi;

/**
 * Shortens a reason to one line. A reason may quote the last lines of a program's output. Only the final line is kept, because the others
 * vary between runs.
 */
const shortenReason = (reason: string) => {
  const [sentence = "", lines] = reason.split("; last lines: ");
  return [sentence.split("\n")[0], lines?.split(" | ").at(-1)].filter(Boolean).join(": ");
};

/** Returns a key that groups a microservice's dead letters by reason, ignoring ids and numbers. */
export const reasonKeyOf = (kanban: { service: string; from: string; reason: string }) => `${ownerOf(kanban)} ${shortenReason(kanban.reason).replace(VARIABLE_PARTS, "0")}`;

export interface ReasonGroup {
  key: string;
  owner: string;
  /** The reason of the oldest kanban. */
  reason: string;
  count: number;
}

/** Groups dead letters by microservice and reason, largest group first. */
export function groupsByReason(kanban: readonly { service: string; from: string; reason: string }[]): ReasonGroup[] {
  const groups = new Map<string, ReasonGroup>();
  for (const deadLetter of kanban) {
    const key = reasonKeyOf(deadLetter);
    const group = groups.get(key) ?? { key, owner: ownerOf(deadLetter), reason: shortenReason(deadLetter.reason), count: 0 };
    groups.set(key, { ...group, count: group.count + 1 });
  }
  return [...groups.values()].sort((a, b) => b.count - a.count);
}

/** Returns the plain-text stack trace that starts at `first`. It ends before the next line that names the kanban, which announces the dead letter. */
export function plainStackTrace(first: Pick<LogLine, "id" | "number" | "text">, context: readonly (typeof first)[], kanbanId: string): string {
  const later = context.slice(context.findIndex(({ id }) => id === first.id) + 1).filter(({ number }) => number === first.number);
  const end = later.findIndex(({ text }) => text.includes(`kanban ${kanbanId} `));
  return [first, ...later.slice(0, end < 0 ? undefined : end)].map(({ text }) => text).join("\n");
}

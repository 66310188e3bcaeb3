import type { Hop, Parked, Service, Trace } from "../api/records";

/**
 * One step of a flow (a first kanban and all kanban derived from it). In a step, a microservice handles one input kanban, the "parent".
 * `hop` is the logged output. Times are in milliseconds since the flow began.
 */
export interface Step {
  hop: Hop;
  /** The index of the parent step. Null for the first step, for a manual action, or if the parent has expired from the log. */
  parent: number | null;
  /** The time from sending the parent until its handling began, or null if either is unknown. */
  wait: { from: number; to: number } | null;
  work: { from: number; to: number };
}

/** A kanban of the flow that has not been handled: it is in transit, or a dead letter. */
export interface UnhandledKanban {
  parent: number | null;
  service: string;
  /** The dead letter, or null while the kanban is in transit. */
  parked: Parked | null;
  /** When it became a dead letter, or else the current time, in milliseconds since the flow began. */
  at: number;
}

export interface Timeline {
  /** The start of the flow, in epoch milliseconds with fractions. */
  begin: number;
  length: number;
  steps: Step[];
  open: UnhandledKanban[];
}

/** Parses an ISO time to epoch milliseconds, keeping the microseconds that `Date.parse` drops. */
export function millis(iso: string): number {
  const micros = /\.\d{3}(\d{1,3})/.exec(iso)?.[1];
  return Date.parse(iso) + (micros ? Number(micros.padEnd(3, "0")) / 1_000 : 0);
}

/** Lays a flow out on a time axis, including the kanban that are still unhandled at `now`. */
export function timelineOf({ hops }: Trace, services: readonly Service[], parked: readonly Parked[], now: number): Timeline {
  const indexById = new Map(hops.map(({ id }, index) => [id, index]));
  const at = (iso: string | null | undefined) => (iso ? millis(iso) : null);
  const raw = hops.map((hop) => {
    const parents = hop.parents.flatMap((id) => indexById.get(id) ?? []);
    // Of several parents, use the one that was sent last.
    const parent = parents.sort((one, other) => (at(hops[other]?.sent) ?? 0) - (at(hops[one]?.sent) ?? 0))[0] ?? null;
    const sent = at(hop.sent) ?? 0;
    const from = at(hop.entered) ?? sent;
    const to = Math.max(from, at(hop.left) ?? sent);
    // The time at which the parent was sent to this step. Prefer AION's transit time `hopMs`, because it counts from the latest resend.
    const handed = parent === null ? null : hop.hopMs === null ? at(hops[parent]?.sent) : from - hop.hopMs;
    // After a resend, connect to the manual step, so that no line spans the time in the dead-letter queue.
    const resendIndex = hops.findIndex((other) => manualActionOf(other) && handed !== null && Math.abs((at(other.sent) ?? 0) - handed) < 0.01);
    return { hop, parent: manualActionOf(hop) ? null : resendIndex < 0 ? parent : resendIndex, from, to, handed: hop.entered ? handed : null };
  });
  // A `from` of 0 means that the step has no timestamp.
  const known = raw.filter(({ from }) => from > 0);
  const begin = Math.min(...known.map(({ from, handed }) => Math.min(from, handed ?? from)));
  const steps = raw.map(({ hop, parent, from, to, handed }) => ({
    hop,
    parent,
    // Clocks of two devices may disagree.
    wait: handed === null ? null : { from: Math.min(handed, from) - begin, to: from - begin },
    work: { from: Math.max(0, from - begin), to: Math.max(0, to - begin) },
  }));
  const open = unhandledOf(hops, indexById, services, parked).map((one) => ({ ...one, at: Math.max(0, (at(one.parked?.at) ?? now) - begin) }));
  const workEnd = Math.max(0, ...steps.map(({ work }) => work.to));
  // Kanban in transit do not normally extend the axis. Otherwise a lost kanban would stretch it forever, and shrink all other steps.
  const length = Math.max(workEnd, ...open.flatMap((one) => (one.parked || workEnd < MIN_AXIS_MS ? [one.at] : [])));
  return { begin, length: Math.max(0.001, length), steps, open };
}

/** In a flow shorter than this, kanban in transit do extend the axis. */
const MIN_AXIS_MS = 1;

/**
 * Returns the dead letters, and one entry for each receiver that has not yet produced an output. `indexById` maps ids to indexes in `hops`.
 */
function unhandledOf(hops: readonly Hop[], indexById: ReadonlyMap<string, number>, services: readonly Service[], parked: readonly Parked[]): Omit<UnhandledKanban, "at">[] {
  const dead = parked.map((one) => ({ parent: indexById.get(one.trail.id) ?? null, service: one.service || one.from, parked: one }));
  const children = new Map<string, Set<string>>();
  for (const { parents, service } of hops.filter((hop) => !manualActionOf(hop))) {
    for (const parent of parents) children.set(parent, (children.get(parent) ?? new Set()).add(service));
  }
  const inTransit = hops.flatMap((hop, index) => {
    const handlers = children.get(hop.id);
    if (manualActionOf(hop) || dead.some(({ parent }) => parent === index)) return [];
    return targetsOf(hop, services)
      .filter((name) => (name ? !handlers?.has(name) : !handlers))
      .flatMap((service) => {
        // Find the last manual action on this delivery. After a resend the kanban is in transit again, and after a deletion it is gone.
        const concerns = (other: Hop) => other.parents.includes(hop.id) && (!service || [service, ""].includes(manualActionOf(other)?.givenUpBy ?? "?"));
        const last = hops.findLast((other) => manualActionOf(other) && concerns(other));
        if (!last) return [{ parent: index, service, parked: null }];
        return manualActionOf(last)?.dropped ? [] : [{ parent: hops.indexOf(last), service, parked: null }];
      });
  });
  return [...dead, ...inTransit];
}

/** Returns the local receivers of a kanban. A manually sent kanban gives one empty name, because its target is unknown here. */
function targetsOf({ service, key, toDevice }: Hop, services: readonly Service[]): string[] {
  if (service === BY_HAND) return [""];
  const next = services.find(({ name }) => name === service)?.nextService ?? {};
  // A hop without a key is a receipt: it only records that its parent was handled. A name with "@" is a receiver on another device.
  if (!key || toDevice) return [];
  return (next[key] ?? next.default ?? []).filter((name) => !name.includes("@"));
}

/** The sender's name in the log for manual actions. */
export const BY_HAND = "(by hand)";

/** Describes a step that records a manual resend or deletion, or returns null. `givenUpBy` is empty for an unrouted kanban. */
export function manualActionOf({ service, parents, key, metadata: { givenUpBy } }: Hop): { dropped: boolean; givenUpBy: string } | null {
  return service === BY_HAND && parents.length > 0 ? { dropped: key === "dropped", givenUpBy: typeof givenUpBy === "string" ? givenUpBy : "" } : null;
}

/** Returns the longest wait or processing time of a flow, if it exceeds a third of the total. */
export function bottleneckOf({ steps, length }: Timeline): { service: string; waits: boolean; time: number } | null {
  const parts = steps.flatMap(({ hop, wait, work }) => [
    { service: hop.service, waits: false, time: work.to - work.from },
    ...(wait ? [{ service: hop.service, waits: true, time: wait.to - wait.from }] : []),
  ]);
  const slowest = parts.reduce((one, other) => (other.time > one.time ? other : one), { service: "", waits: false, time: 0 });
  return steps.length > 1 && slowest.time > length / 3 ? slowest : null;
}

/** Returns a few round times for the axis. */
export function ticksOf(length: number): number[] {
  const rough = length / 5;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5, 10].find((factor) => factor * power >= rough) ?? 10);
  return Array.from({ length: Math.floor(length / step + 1e-9) + 1 }, (_, index) => index * step);
}

import type { Hop, Parked, Service, Trace } from "../api/records";

/**
 * One step of a flow (a first kanban and all kanban derived from it). In a step, a microservice handles one input kanban, the "parent".
 * `hop` is the logged output. Times are in milliseconds since the flow began.
 */
export interface FlowStep {
  hop: Hop;
  /**
   * The index of the parent step. Null for the first step, for a manual action (a user's resend or deletion of a dead letter), or if the
   * parent has expired from the log.
   */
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
  startAt: number;
  durationMs: number;
  steps: FlowStep[];
  unhandled: UnhandledKanban[];
}

/** Parses an ISO time to epoch milliseconds, keeping the microseconds that `Date.parse` drops. */
export function parsePreciseTime(iso: string): number {
  const micros = /\.\d{3}(\d{1,3})/.exec(iso)?.[1];
  return Date.parse(iso) + (micros ? Number(micros.padEnd(3, "0")) / 1_000 : 0);
}

/** Lays a flow out on a time axis, including the kanban that are still unhandled at `now`. */
export function timelineOf({ hops }: Trace, services: readonly Service[], parked: readonly Parked[], now: number): Timeline {
  const indexById = new Map(hops.map(({ id }, index) => [id, index]));
  const parseTime = (iso: string | null | undefined) => (iso ? parsePreciseTime(iso) : null);
  const absoluteSteps = hops.map((hop) => {
    const parents = hop.parents.flatMap((id) => indexById.get(id) ?? []);
    // Of several parents, use the one that was sent last.
    const parent = parents.sort((a, b) => (parseTime(hops[b]?.sent) ?? 0) - (parseTime(hops[a]?.sent) ?? 0))[0] ?? null;
    const sentAt = parseTime(hop.sent) ?? 0;
    // `entered` and `left` are the times at which the handler started and returned.
    const from = parseTime(hop.entered) ?? sentAt;
    const to = Math.max(from, parseTime(hop.left) ?? sentAt);
    // The time at which the parent was sent to this step. Prefer AION's transit time `hopMs`, because it counts from the latest resend.
    const queuedAt = parent === null ? null : hop.hopMs === null ? parseTime(hops[parent]?.sent) : from - hop.hopMs;
    // A resend is logged as a step of its own. Use that step as the parent, so that no line spans the time in the dead-letter queue.
    const resendIndex = hops.findIndex((other) => manualActionOf(other) && queuedAt !== null && Math.abs((parseTime(other.sent) ?? 0) - queuedAt) < 0.01);
    return { hop, parent: manualActionOf(hop) ? null : resendIndex < 0 ? parent : resendIndex, from, to, queuedAt: hop.entered ? queuedAt : null };
  });
  // A `from` of 0 means that the step has no timestamp.
  const timedSteps = absoluteSteps.filter(({ from }) => from > 0);
  const startAt = Math.min(...timedSteps.map(({ from, queuedAt }) => Math.min(from, queuedAt ?? from)));
  const steps = absoluteSteps.map(({ hop, parent, from, to, queuedAt }) => ({
    hop,
    parent,
    // Clocks of two devices may disagree.
    wait: queuedAt === null ? null : { from: Math.min(queuedAt, from) - startAt, to: from - startAt },
    work: { from: Math.max(0, from - startAt), to: Math.max(0, to - startAt) },
  }));
  const unhandled = unhandledOf(hops, indexById, services, parked).map((kanban) => ({ ...kanban, at: Math.max(0, (parseTime(kanban.parked?.at) ?? now) - startAt) }));
  const workEnd = Math.max(0, ...steps.map(({ work }) => work.to));
  // Kanban in transit do not normally extend the axis. Otherwise a lost kanban would stretch it forever, and shrink all other steps.
  const durationMs = Math.max(workEnd, ...unhandled.flatMap((kanban) => (kanban.parked || workEnd < MIN_AXIS_MS ? [kanban.at] : [])));
  return { startAt, durationMs: Math.max(0.001, durationMs), steps, unhandled };
}

/** In a flow shorter than this, kanban in transit do extend the axis. */
const MIN_AXIS_MS = 1;

/**
 * Returns the dead letters, and one entry for each receiver that has not yet produced an output. `indexById` maps ids to indexes in `hops`.
 */
function unhandledOf(hops: readonly Hop[], indexById: ReadonlyMap<string, number>, services: readonly Service[], parked: readonly Parked[]): Omit<UnhandledKanban, "at">[] {
  const deadLetters = parked.map((kanban) => ({ parent: indexById.get(kanban.trail.id) ?? null, service: kanban.service || kanban.from, parked: kanban }));
  const handlersByParent = new Map<string, Set<string>>();
  for (const { parents, service } of hops.filter((hop) => !manualActionOf(hop))) {
    for (const parent of parents) handlersByParent.set(parent, (handlersByParent.get(parent) ?? new Set()).add(service));
  }
  const inTransit = hops.flatMap((hop, index) => {
    const handlers = handlersByParent.get(hop.id);
    if (manualActionOf(hop) || deadLetters.some(({ parent }) => parent === index)) return [];
    return targetsOf(hop, services)
      .filter((name) => (name ? !handlers?.has(name) : !handlers))
      .flatMap((service) => {
        // Find the last manual action on this delivery. After a resend the kanban is in transit again, and after a deletion it is gone.
        // The action must name this receiver or no receiver. "?" matches neither.
        const isAboutThisDelivery = (other: Hop) => other.parents.includes(hop.id) && (!service || [service, ""].includes(manualActionOf(other)?.givenUpBy ?? "?"));
        const lastAction = hops.findLast((other) => manualActionOf(other) && isAboutThisDelivery(other));
        if (!lastAction) return [{ parent: index, service, parked: null }];
        return manualActionOf(lastAction)?.wasDropped ? [] : [{ parent: hops.indexOf(lastAction), service, parked: null }];
      });
  });
  return [...deadLetters, ...inTransit];
}

/** Returns the local receivers of a kanban. A manually sent kanban gives one empty name, because its target is unknown here. */
function targetsOf({ service, key, toDevice }: Hop, services: readonly Service[]): string[] {
  if (service === MANUAL_SENDER) return [""];
  const routes = services.find(({ name }) => name === service)?.nextService ?? {};
  // A hop without a key is a receipt: it only records that its parent was handled. A name with "@" is a receiver on another device.
  if (!key || toDevice) return [];
  return (routes[key] ?? routes.default ?? []).filter((name) => !name.includes("@"));
}

/** Returns one receipt of each service that handled a kanban, and sent no output for it in this flow. */
export function endsOf(hops: readonly Hop[]): Hop[] {
  const receipts = hops.filter(({ key, service, parents }) => !key && parents.length > 0 && !hops.some((other) => other.key && other.service === service && other.parents[0] === parents[0]));
  return [...new Map(receipts.map((receipt) => [receipt.service, receipt])).values()];
}

/** The sender's name in the log for manual actions. */
export const MANUAL_SENDER = "(by hand)";

/**
 * Returns the details of a step that records a manual resend or deletion, or null for any other step. `givenUpBy` is the microservice that
 * dead-lettered the kanban, and is empty for an unrouted kanban.
 */
export function manualActionOf({ service, parents, key, metadata: { givenUpBy } }: Hop): { wasDropped: boolean; givenUpBy: string } | null {
  return service === MANUAL_SENDER && parents.length > 0 ? { wasDropped: key === "dropped", givenUpBy: typeof givenUpBy === "string" ? givenUpBy : "" } : null;
}

/** Returns the longest wait or processing time of a flow, if it exceeds a third of the total. */
export function bottleneckOf({ steps, durationMs }: Timeline): { service: string; isWait: boolean; durationMs: number } | null {
  const phases = steps.flatMap(({ hop, wait, work }) => [
    { service: hop.service, isWait: false, durationMs: work.to - work.from },
    ...(wait ? [{ service: hop.service, isWait: true, durationMs: wait.to - wait.from }] : []),
  ]);
  const slowest = phases.reduce((longest, phase) => (phase.durationMs > longest.durationMs ? phase : longest), { service: "", isWait: false, durationMs: 0 });
  return steps.length > 1 && slowest.durationMs > durationMs / 3 ? slowest : null;
}

/** Returns a few round times for the axis. */
export function ticksOf(durationMs: number): number[] {
  const roughStep = durationMs / 5;
  const power = 10 ** Math.floor(Math.log10(roughStep));
  const step = power * ([1, 2, 5, 10].find((factor) => factor * power >= roughStep) ?? 10);
  // The 1e-9 keeps a rounding error from dropping the last tick.
  return Array.from({ length: Math.floor(durationMs / step + 1e-9) + 1 }, (_, index) => index * step);
}

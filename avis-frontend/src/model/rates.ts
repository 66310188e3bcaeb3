import type { Board, BoardLine } from "../api/records";
import type { Graph, GraphEdge } from "./graph";

/** A service's counters, summed over its instances. `handled` counts input kanban, and `finished` output kanban. */
export interface ServiceCounts {
  inRate: number;
  outRate: number;
  handled: number;
  finished: number;
  /** Null if unknown. */
  waiting: number | null;
  perInstance: BoardLine[];
}

/** Returns whether RabbitMQ's queue lengths are available. If not, the board (the live counters) has null as its dead-letter count. */
export const hasQueueCounts = ({ totals }: Board) => totals.dead !== null;

export function countsOf(board: Board): Map<string, ServiceCounts> {
  const counts = new Map<string, ServiceCounts>();
  const waiting = hasQueueCounts(board) ? 0 : null;
  for (const line of board.services) {
    const sum = counts.get(line.service) ?? { inRate: 0, outRate: 0, handled: 0, finished: 0, waiting, perInstance: [] };
    sum.inRate += line.inRate;
    sum.outRate += line.outRate;
    sum.handled += line.in;
    sum.finished += line.out;
    if (sum.waiting !== null) sum.waiting += line.waiting ?? 0;
    sum.perInstance.push(line);
    counts.set(line.service, sum);
  }
  return counts;
}

/** A difference below this fraction of a service's output rate is treated as timing noise. */
const NOISE_FRACTION = 0.1;

/**
 * Estimates the kanban per second on each edge. AION counts only per service, so the rates are inferred: a service's output goes to its
 * targets, and its input is either handled or queued. Any ambiguous remainder is shared evenly.
 *
 * @param growthOf returns a service's queue growth per second
 */
export function edgeRates(graph: Graph, counts: ReadonlyMap<string, ServiceCounts>, growthOf: (service: string) => number): Map<string, number> {
  const rates = new Map<string, number>();
  const outgoing = groupBy(graph.edges, ({ from }) => from);
  const incoming = groupBy(graph.edges, ({ to }) => to);

  const outRateOf = (service: string) => counts.get(service)?.outRate ?? 0;
  for (const [from, edges] of outgoing) {
    // A kanban goes to all targets of its connection key. So if all edges have the same keys, each carries the whole output.
    const [first] = edges;
    const allHaveSameKeys = first && edges.every(({ keys }) => keys.length === first.keys.length && keys.every((key) => first.keys.includes(key)));
    if (allHaveSameKeys || outRateOf(from) === 0) for (const { id } of edges) rates.set(id, outRateOf(from));
  }
  // If only one incoming edge of a service is unknown, it carries the rest of that service's input.
  let madeProgress = true;
  while (madeProgress) {
    madeProgress = false;
    for (const [to, edges] of incoming) {
      const unresolved = edges.filter(({ id }) => !rates.has(id));
      const [unknownEdge] = unresolved;
      const targetCounts = counts.get(to);
      if (unresolved.length !== 1 || !unknownEdge || !targetCounts || !reportsArrivals(targetCounts)) continue;
      const knownRate = edges.reduce((sum, { id }) => sum + (rates.get(id) ?? 0), 0);
      const arrivalRate = Math.max(0, targetCounts.inRate + growthOf(to));
      rates.set(unknownEdge.id, edges.length === 1 ? arrivalRate : withoutNoise(arrivalRate - knownRate, outRateOf(unknownEdge.from)));
      madeProgress = true;
    }
  }
  for (const [from, edges] of outgoing) {
    const unresolved = edges.filter(({ id }) => !rates.has(id));
    if (unresolved.length === 0) continue;
    // Share the remaining output evenly among the connection keys whose rate is still unknown.
    const rateByKeys = new Map(edges.map(({ id, keys }) => [keys.join(" "), rates.get(id) ?? 0]));
    const knownRate = [...rateByKeys.values()].reduce((sum, rate) => sum + rate, 0);
    const remainingRate = withoutNoise(outRateOf(from) - knownRate, outRateOf(from));
    const unknownKeyCount = new Set(unresolved.map((edge) => edge.keys.join(" "))).size;
    for (const { id } of unresolved) rates.set(id, remainingRate / unknownKeyCount);
  }
  return rates;
}

/** Returns whether the input count is usable. It stays at 0 for a program that does not report its handled kanban. */
const reportsArrivals = ({ handled, finished, waiting }: ServiceCounts) => handled > 0 || (waiting ?? 0) > 0 || finished === 0;

/** Caps a rate at the sender's output rate `total`, and treats noise as 0. */
const withoutNoise = (rate: number, total: number) => (rate > total * NOISE_FRACTION ? Math.min(rate, total) : 0);

function groupBy(edges: readonly GraphEdge[], keyOf: (edge: GraphEdge) => string): Map<string, GraphEdge[]> {
  const groups = new Map<string, GraphEdge[]>();
  for (const edge of edges) groups.set(keyOf(edge), [...(groups.get(keyOf(edge)) ?? []), edge]);
  return groups;
}

/**
 * The spacing of the animated cards that show an edge's traffic: each pair is an upper rate limit and a gap in pixels. The steps are wide,
 * so that a fluctuating rate rarely crosses one.
 */
const CARD_GAPS: [rate: number, gap: number][] = [
  [0.5, 104],
  [1.5, 64],
  [3.5, 44],
  [7, 30],
  [16, 20],
  [40, 15],
];
const MIN_CARD_GAP_PX = 11;

/**
 * Returns the card spacing for a rate. Keeps the previous spacing while the rate is close to its range, because a change makes all cards
 * jump.
 */
export function cardGapOf(rate: number, previousGap = 0): number {
  if (rate <= 0) return 0;
  const gapFor = (value: number) => CARD_GAPS.find(([limit]) => value < limit)?.[1] ?? MIN_CARD_GAP_PX;
  return [rate * 0.8, rate, rate * 1.25].some((nearbyRate) => gapFor(nearbyRate) === previousGap) ? previousGap : gapFor(rate);
}

/** The display state of a queue. */
export type QueueLevel = "none" | "steady" | "growing" | "stuck" | "blocked";

/**
 * Classifies a service's queue. Kanban in progress count as waiting until they are acknowledged. So a queue of up to 10 kanban, or up to
 * two seconds of traffic, counts as empty, unless the service is stuck or down.
 */
export function queueLevel(waiting: number, inRate: number, isRunning: boolean, isGrowing: boolean, isStuck = false): QueueLevel {
  if (waiting === 0) return "none";
  if (!isRunning) return "blocked";
  if (isStuck) return "stuck";
  if (waiting <= Math.max(10, inRate * 2)) return "none";
  return isGrowing ? "growing" : "steady";
}

import type { Board, Cycle, Service } from "../api/records";
import type { DeviceFacts } from "./headline";
import type { Graph } from "./graph";
import { countsOf, edgeRates, cardGapOf, hasQueueCounts, queueLevel, type ServiceCounts, type QueueLevel } from "./rates";
import { isInTrouble, stateOfService, type ServiceState } from "./state";

export interface LiveNode {
  state: ServiceState;
  counts: ServiceCounts;
  /** The backlog, or 0 if the kanban are merely in progress (see `queueLevel`). */
  waiting: number;
  queue: QueueLevel;
  /** The queue's growth, in kanban per second. */
  growth: number;
  /** The progress text that the service reports for its current kanban, or empty. */
  progress: string;
  /** The cycle statistics of its instances, if it has a `cycle`. */
  cycles: readonly Cycle[];
}

export interface LiveEdge {
  rate: number;
  /** The distance between two animated cards in pixels, or 0 without traffic. */
  cardGap: number;
}

/** The data that changes from second to second. */
export interface LiveState {
  /** The time on the device's clock. */
  at: number;
  nodes: ReadonlyMap<string, LiveNode>;
  edges: ReadonlyMap<string, LiveEdge>;
  facts: DeviceFacts;
}

/** How long missing queue counts are tolerated. AION polls RabbitMQ every 5 s, and one missed poll is harmless. */
const MAX_UNCOUNTED_MS = 12_000;

const NO_COUNTS: ServiceCounts = { inRate: 0, outRate: 0, handled: 0, finished: 0, waiting: 0, perInstance: [] };

/**
 * Derives the displayed state from the board (the live counters), the services and the health alerts (`troubles`). The previous state is
 * used only to prevent flicker.
 */
export function liveOf(graph: Graph, services: readonly Service[], board: Board, previous: LiveState | null, troubles: DeviceFacts["troubles"] = []): LiveState {
  const at = Date.parse(board.at);
  const counts = countsOf(board);
  const { uncountedSince } = board.totals;
  // Null while the queue lengths are known. If AION gives no start time for the outage, it starts now.
  const countsMissingSince = hasQueueCounts(board) ? null : uncountedSince ? Date.parse(uncountedSince) : at;
  const countsExpired = countsMissingSince !== null && at - countsMissingSince >= MAX_UNCOUNTED_MS;
  // While RabbitMQ's queue lengths are only briefly unavailable, keep showing the previous ones.
  const fallback = countsMissingSince !== null && !countsExpired ? previous : null;
  const nodes = new Map<string, LiveNode>();
  for (const service of services) {
    const serviceCounts = counts.get(service.name) ?? NO_COUNTS;
    const state = stateOfService(service, troubles);
    // The board has no row for the queue of a removed microservice on another device.
    const leftoverCount = service.removed ? service.instances.reduce((sum, instance) => sum + (instance.waiting ?? 0), 0) : 0;
    const waiting = Math.max(leftoverCount, serviceCounts.waiting ?? fallback?.nodes.get(service.name)?.waiting ?? 0);
    const isStuck = state.trouble === "stuck" || state.trouble === "outage" || state.trouble === "cant-judge";
    const isGrowing = serviceCounts.perInstance.some(({ growingSince }) => growingSince);
    // The third argument is whether the service is running, which a stuck service still is.
    const queue = queueLevel(waiting, serviceCounts.inRate, isStuck || !isInTrouble(state.kind), isGrowing, isStuck);
    nodes.set(service.name, {
      state,
      counts: serviceCounts,
      waiting: queue === "none" ? 0 : waiting,
      queue,
      growth: queue === "none" ? 0 : serviceCounts.perInstance.reduce((sum, { growth }) => sum + growth, 0),
      progress: serviceCounts.perInstance.find(({ progress }) => progress)?.progress?.text ?? "",
      cycles: board.cycles?.filter((cycle) => cycle.service === service.name) ?? [],
    });
  }
  const rates = edgeRates(graph, counts, (name) => nodes.get(name)?.growth ?? 0);
  const edges = new Map<string, LiveEdge>();
  for (const [id, rate] of rates) edges.set(id, { rate, cardGap: cardGapOf(rate, previous?.edges.get(id)?.cardGap) });
  const facts = factsOf(board, nodes, troubles);
  const live = { at, nodes, edges };
  if (!fallback?.facts.hasQueueCounts) return { ...live, facts };
  const { hasQueueCounts: hadQueueCounts, waiting, dead, unrouted } = fallback.facts;
  return { ...live, facts: { ...facts, hasQueueCounts: hadQueueCounts, waiting, dead, unrouted } };
}

/** Collects the totals for the headline from the board (the live counters) and the health alerts. */
function factsOf(board: Board, nodes: ReadonlyMap<string, LiveNode>, troubles: DeviceFacts["troubles"]): DeviceFacts {
  const { lost, dead, unrouted } = board.totals;
  const services = [...nodes].map(([name, { state, waiting }]) => ({ name, kind: state.kind, trouble: state.trouble, instances: state.instanceCount, waiting }));
  return {
    services,
    troubles,
    rate: board.services.reduce((sum, { outRate }) => sum + outRate, 0),
    waiting: services.reduce((sum, { waiting }) => sum + waiting, 0),
    hasQueueCounts: hasQueueCounts(board),
    lost,
    dead: dead ?? 0,
    unrouted: unrouted ?? 0,
    logLagMs: 1_000 * (troubles?.find(({ worker, code }) => !worker && code === "log-behind")?.figures?.seconds ?? 0),
  };
}

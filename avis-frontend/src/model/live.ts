import type { Board, Cycle, Service } from "../api/records";
import type { Facts } from "./answer";
import type { Graph } from "./graph";
import { countsOf, edgeRates, gapOf, isCounted, queueLevel, type Counts, type QueueLevel } from "./rates";
import { inTrouble, stateOfService, type ServiceState } from "./state";

export interface LiveNode {
  state: ServiceState;
  counts: Counts;
  /** Those that really wait: see `queueLevel`. */
  waiting: number;
  queue: QueueLevel;
  /** How many more wait each second. */
  growth: number;
  /** What it says of the kanban in its hands; empty where it says nothing. */
  progress: string;
  /** Of its instances; none without a `cycle`. */
  cycles: readonly Cycle[];
}

export interface LiveEdge {
  rate: number;
  /** Between two cards; 0 without flow. */
  gap: number;
}

/** All that changes from second to second. */
export interface Live {
  /** By the clock of the device. */
  at: number;
  nodes: ReadonlyMap<string, LiveNode>;
  edges: ReadonlyMap<string, LiveEdge>;
  facts: Facts;
}

/** AION asks RabbitMQ every 5 s. A single answer that is late or missing says nothing. */
const SILENT = 12_000;

const NO_COUNTS: Counts = { inRate: 0, outRate: 0, handled: 0, finished: 0, waiting: 0, lines: [] };

/** Works out what the page shows of the newest answers. The device does all judging over time: `before` only keeps things from flickering. */
export function liveOf(graph: Graph, services: readonly Service[], board: Board, before: Live | null, troubles: Facts["troubles"] = []): Live {
  const at = Date.parse(board.at);
  const counts = countsOf(board);
  const { uncountedSince } = board.totals;
  const silentSince = isCounted(board) ? null : uncountedSince ? Date.parse(uncountedSince) : at;
  const silent = silentSince !== null && at - silentSince >= SILENT;
  // For a moment, the last counts still hold.
  const former = silentSince !== null && !silent ? before : null;
  const nodes = new Map<string, LiveNode>();
  for (const service of services) {
    const own = counts.get(service.name) ?? NO_COUNTS;
    const state = stateOfService(service, troubles);
    // The board has no line for what waits for a removed microservice of another device.
    const left = service.removed ? service.instances.reduce((sum, one) => sum + (one.waiting ?? 0), 0) : 0;
    const waiting = Math.max(left, own.waiting ?? former?.nodes.get(service.name)?.waiting ?? 0);
    const stuck = state.trouble === "stuck" || state.trouble === "outage" || state.trouble === "cant-judge";
    const grows = own.lines.some(({ growingSince }) => growingSince);
    const queue = queueLevel(waiting, own.inRate, stuck || !inTrouble(state.kind), grows, stuck);
    nodes.set(service.name, {
      state,
      counts: own,
      waiting: queue === "none" ? 0 : waiting,
      queue,
      growth: queue === "none" ? 0 : own.lines.reduce((sum, { growth }) => sum + growth, 0),
      progress: own.lines.find(({ progress }) => progress)?.progress?.text ?? "",
      cycles: board.cycles?.filter((cycle) => cycle.service === service.name) ?? [],
    });
  }
  const rates = edgeRates(graph, counts, (name) => nodes.get(name)?.growth ?? 0);
  const edges = new Map<string, LiveEdge>();
  for (const [id, rate] of rates) edges.set(id, { rate, gap: gapOf(rate, before?.edges.get(id)?.gap) });
  const facts = factsOf(board, nodes, troubles);
  const live = { at, nodes, edges };
  if (!former?.facts.counted) return { ...live, facts };
  const { counted, waiting, dead, unrouted } = former.facts;
  return { ...live, facts: { ...facts, counted, waiting, dead, unrouted } };
}

function factsOf(board: Board, nodes: ReadonlyMap<string, LiveNode>, troubles: Facts["troubles"]): Facts {
  const { lost, dead, unrouted } = board.totals;
  const shown = [...nodes].map(([name, { state, waiting }]) => ({ name, kind: state.kind, trouble: state.trouble, instances: state.instances, waiting }));
  return {
    services: shown,
    troubles,
    rate: board.services.reduce((sum, { outRate }) => sum + outRate, 0),
    waiting: shown.reduce((sum, { waiting }) => sum + waiting, 0),
    counted: isCounted(board),
    lost,
    dead: dead ?? 0,
    unrouted: unrouted ?? 0,
    logLag: 1_000 * (troubles?.find(({ worker, code }) => !worker && code === "log-behind")?.figures?.seconds ?? 0),
  };
}

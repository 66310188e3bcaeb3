import { graphOf, type Graph } from "../model/graph";
import { liveOf, type Live } from "../model/live";
import { deviceNow, setDeviceNow } from "../words/plantTime";
import { shownWorker } from "./address";
import * as calls from "./calls";
import { health } from "./health";
import { alarms, type RaisedAlarm } from "./pages";
import type { Board, DeviceTrouble, Service } from "./records";
import { pollBoard, watchBoard } from "./watch";
import { workers as fetchWorkers, type WorkerStatus } from "./workers";

/**
 * An immutable snapshot of the device's live status. This module builds a new one about once a second. It combines the streamed "board"
 * (the live counters of all instances) with the polled services, workers, alarms and health alerts ("troubles").
 */
export interface Pulse {
  /** `asking` before the first response, `silent` if that never comes, and `lost` if the updates have stopped. */
  phase: "asking" | "silent" | "live" | "lost";
  /** The time of the last update, by the device's clock. */
  heard: number | null;
  failure: string;
  services: readonly Service[];
  /** Empty unless the shown device is a master. */
  workers: readonly WorkerStatus[];
  /** Keeps its identity while services and edges are unchanged, because a new object triggers a new layout. */
  graph: Graph;
  live: Live | null;
}

/** The polling interval for the instances' states and the device's health. */
const POLL_MS = 2_000;
const PUBLISH_MS = 1_000;
/** The polling interval for workers while the device has none. */
const WORKERS_POLL_MS = 10_000;
/** The time without updates after which the connection counts as lost. It tolerates one late response. */
const TIMEOUT_MS = 8_000;
/** A shorter timeout for a user who returns to a tab with stale data. */
const RESUME_TIMEOUT_MS = 2_000;

const listeners = new Set<() => void>();
let graph: Graph = { nodes: [], edges: [] };
let pulse: Pulse = { phase: "asking", heard: null, failure: "", services: [], workers: [], graph, live: null };
let services: readonly Service[] | null = null;
let servicesReceivedAt = 0;
let workers: readonly WorkerStatus[] = [];
let workersPolledAt = -Infinity;
let raised: readonly RaisedAlarm[] = [];
let board: Board | null = null;
/** When the last board arrived. Reset when polling stops, so that a stale board is not shown as current. */
let boardReceivedAt = -Infinity;
/** The timer that fires if no update arrives in time. */
let watchdog = 0;
/** When the last snapshot was published. The initial value lets the first one through at once. */
let publishedAt = -Infinity;
let timer = 0;
let troubles: readonly DeviceTrouble[] | null = null;
let healthTimer = 0;
/** Increases with each start and stop, so that late responses to earlier requests are ignored. */
let epoch = 0;
/** Ends the subscription to the board. It is set exactly while this module is polling. */
let unwatch: (() => void) | undefined;
let streaming = true;

function publish(next: Pulse) {
  pulse = next;
  publishedAt = performance.now();
  listeners.forEach((listener) => listener());
}

function publishLive() {
  if (!services || !board) return;
  const live = liveOf(graph, services, board, pulse.live, troubles);
  setDeviceNow(live.at + Math.round(performance.now() - boardReceivedAt));
  publish({ phase: "live", heard: deviceNow(), failure: "", services, workers, graph, live: { ...live, facts: { ...live.facts, raised } } });
  resetWatchdog(TIMEOUT_MS);
}

function resetWatchdog(within: number) {
  window.clearTimeout(watchdog);
  watchdog = window.setTimeout(() => markLost(""), within);
}

/** Publishes that the device does not respond, unless polling has stopped. An empty `failure` keeps the previous message. */
function markLost(failure: string) {
  if (!unwatch) return;
  const phase = pulse.live ? "lost" : "silent";
  failure ||= pulse.failure;
  if (phase !== pulse.phase || failure !== pulse.failure) publish({ ...pulse, phase, failure });
}

/**
 * Fetches a master's workers with every poll, so that the page never reports "all is well" from outdated data. A device without workers is
 * asked only every `WORKERS_POLL_MS`.
 */
async function pollWorkers(): Promise<readonly WorkerStatus[]> {
  if (workers.length > 0) return fetchWorkers();
  if (shownWorker() || performance.now() - workersPolledAt < WORKERS_POLL_MS) return [];
  const found = await fetchWorkers().catch(() => []);
  // Start the long interval only once AION has responded, because an empty list may also mean a failed request.
  if (services) workersPolledAt = performance.now();
  return found;
}

/** Polls services, workers and alarms until `epoch` no longer equals `pollEpoch`. */
async function pollServices(pollEpoch: number, failed = false) {
  try {
    // Keep the previous alarms if their request fails. Older workers do not have that endpoint.
    const [newServices, newWorkers, newAlarms] = await Promise.all([calls.services(), pollWorkers(), alarms().catch(() => raised)]);
    if (pollEpoch !== epoch) return;
    const first = !services;
    services = newServices;
    [workers, raised] = [newWorkers, newAlarms];
    servicesReceivedAt = performance.now();
    const newGraph = graphOf(newServices);
    if (JSON.stringify(newGraph) !== JSON.stringify(graph)) graph = newGraph;
    if (performance.now() - boardReceivedAt < TIMEOUT_MS) {
      if (first || pulse.phase !== "live") publishLive();
    } else if (failed) {
      // AION is reachable again. Reconnect now, instead of waiting up to 15 s for the stream's retry.
      watch();
    }
    failed = false;
  } catch (failure) {
    if (pollEpoch !== epoch) return;
    failed = true;
    if (performance.now() - servicesReceivedAt > TIMEOUT_MS || !services) markLost(calls.errorMessage(failure));
  }
  timer = window.setTimeout(() => void pollServices(pollEpoch, failed), POLL_MS);
}

const HEALTH_UNKNOWN: DeviceTrouble = { code: "unknown", worker: "", subject: "", text: "", reason: "" };

/** Polls the health alerts. If the request fails, keeps the previous alerts and adds `HEALTH_UNKNOWN`. */
async function pollHealth(pollEpoch: number) {
  const found = await health().catch(() => null);
  if (pollEpoch !== epoch) return;
  const first = !troubles;
  troubles = found?.troubles ?? [...new Set([HEALTH_UNKNOWN, ...(troubles ?? [])])];
  if (first && pulse.phase === "live") publishLive();
  healthTimer = window.setTimeout(() => void pollHealth(pollEpoch), POLL_MS);
}

function watch() {
  unwatch?.();
  unwatch = (streaming ? watchBoard : pollBoard)({
    heard: (newest) => {
      board = newest;
      boardReceivedAt = performance.now();
      if (performance.now() - servicesReceivedAt > TIMEOUT_MS) return markLost("");
      // Boards arrive twice a second. Show every other one, with some tolerance for jitter.
      if (performance.now() - publishedAt > PUBLISH_MS * 0.8) publishLive();
    },
    lost: () => markLost(""),
  });
}

function start() {
  if (unwatch) return;
  servicesReceivedAt = performance.now();
  const stale = deviceNow() - (pulse.heard ?? 0) > TIMEOUT_MS;
  // Discard stale data, so that it is not combined with a new board.
  if (stale) services = troubles = null;
  if (pulse.live) resetWatchdog(stale ? RESUME_TIMEOUT_MS : TIMEOUT_MS);
  watch();
  void pollServices(++epoch);
  void pollHealth(epoch);
}

function stop() {
  unwatch?.();
  unwatch = undefined;
  boardReceivedAt = -Infinity;
  epoch++;
  window.clearTimeout(watchdog);
  window.clearTimeout(timer);
  window.clearTimeout(healthTimer);
}

/** Switches the board between streaming and polling. A browser gets only one stream (see watch.ts), which another view may need. */
export function streamBoard(wanted: boolean) {
  if (wanted === streaming) return;
  streaming = wanted;
  if (!unwatch) return;
  stop();
  start();
}

/** Stops all requests while the tab is hidden. */
function followVisibility() {
  if (document.visibilityState === "hidden") stop();
  else if (listeners.size > 0) start();
}

/** Subscribes to snapshots until the returned function is called. Requests run only while there is a subscriber. */
export function onPulse(listener: () => void): () => void {
  listeners.add(listener);
  if (listeners.size === 1) {
    document.addEventListener("visibilitychange", followVisibility);
    followVisibility();
  }
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    document.removeEventListener("visibilitychange", followVisibility);
    stop();
  };
}

/** Returns whether the device has an alarm rule, or workers that may have one. */
export const hasAlarms = (now: Pulse) => now.workers.length > 0 || now.services.some(({ readyMade }) => readyMade === "alarm");

export const currentPulse = () => pulse;

import { graphOf, type Graph } from "../model/graph";
import { liveOf, type LiveState } from "../model/live";
import { deviceNow, setDeviceNow } from "../words/plantTime";
import { shownWorker } from "./address";
import * as api from "./calls";
import { fetchHealth } from "./health";
import { fetchRaisedAlarms, type RaisedAlarm } from "./pages";
import type { Board, DeviceTrouble, Service } from "./records";
import { pollBoard, watchBoard } from "./watch";
import { fetchWorkers, type WorkerStatus } from "./workers";

/**
 * An immutable snapshot of the device's live status. This module builds a new one about once a second.
 *
 * The live counters of all instances (the `board`) arrive as a stream. The services, workers, alarms and health alerts (`troubles`) are
 * polled.
 */
export interface DeviceSnapshot {
  /**
   * The connection state: `asking` before the first response, `silent` if no first response arrives, and `lost` if updates have stopped.
   */
  phase: "asking" | "silent" | "live" | "lost";
  /** The time of the last update, by the device's clock. */
  updatedAt: number | null;
  /** The error message of the failed request while the phase is `silent` or `lost`. It may be empty. */
  failure: string;
  services: readonly Service[];
  /** Empty unless the shown device is a master. */
  workers: readonly WorkerStatus[];
  /** Keeps its identity while services and edges are unchanged, because a new object triggers a new layout. */
  graph: Graph;
  live: LiveState | null;
}

/** The polling interval for the instances' states and the device's health. */
const POLL_INTERVAL_MS = 2_000;
const PUBLISH_INTERVAL_MS = 1_000;
/** The polling interval for workers while the device has none. */
const WORKERS_POLL_INTERVAL_MS = 10_000;
/** The time without updates after which the connection counts as lost. It tolerates one late response. */
const TIMEOUT_MS = 8_000;
/** A shorter timeout for a user who returns to a tab with stale data. */
const RESUME_TIMEOUT_MS = 2_000;

const listeners = new Set<() => void>();
let graph: Graph = { nodes: [], edges: [] };
let snapshot: DeviceSnapshot = { phase: "asking", updatedAt: null, failure: "", services: [], workers: [], graph, live: null };
let services: readonly Service[] | null = null;
let servicesReceivedAt = 0;
let workers: readonly WorkerStatus[] = [];
let workersPolledAt = -Infinity;
let raisedAlarms: readonly RaisedAlarm[] = [];
let board: Board | null = null;
/** When the last board arrived. Reset when polling stops, so that a stale board is not shown as current. */
let boardReceivedAt = -Infinity;
/** The timer that fires if no update arrives in time. */
let watchdogTimer = 0;
/** When the last snapshot was published. The initial value lets the first one through at once. */
let publishedAt = -Infinity;
let servicesTimer = 0;
let troubles: readonly DeviceTrouble[] | null = null;
let healthTimer = 0;
/** Increases with each start and stop, so that late responses to earlier requests are ignored. */
let epoch = 0;
/** Ends the subscription to the board. It is set exactly while this module is polling. */
let unwatch: (() => void) | undefined;
let isStreaming = true;

function publish(next: DeviceSnapshot) {
  snapshot = next;
  publishedAt = performance.now();
  listeners.forEach((listener) => listener());
}

function publishLive() {
  if (!services || !board) return;
  const live = liveOf(graph, services, board, snapshot.live, troubles);
  setDeviceNow(live.at + Math.round(performance.now() - boardReceivedAt));
  publish({ phase: "live", updatedAt: deviceNow(), failure: "", services, workers, graph, live: { ...live, facts: { ...live.facts, raisedAlarms } } });
  resetWatchdog(TIMEOUT_MS);
}

function resetWatchdog(timeoutMs: number) {
  window.clearTimeout(watchdogTimer);
  watchdogTimer = window.setTimeout(() => markLost(""), timeoutMs);
}

/** Publishes that the device does not respond, unless polling has stopped. An empty `failure` keeps the previous message. */
function markLost(failure: string) {
  if (!unwatch) return;
  const phase = snapshot.live ? "lost" : "silent";
  failure ||= snapshot.failure;
  if (phase !== snapshot.phase || failure !== snapshot.failure) publish({ ...snapshot, phase, failure });
}

/**
 * Fetches a master's workers with every poll, so that the page never reports "all is well" from outdated data. A device without workers is
 * asked only every `WORKERS_POLL_INTERVAL_MS`.
 */
async function pollWorkers(): Promise<readonly WorkerStatus[]> {
  if (workers.length > 0) return fetchWorkers();
  if (shownWorker() || performance.now() - workersPolledAt < WORKERS_POLL_INTERVAL_MS) return [];
  const fetchedWorkers = await fetchWorkers().catch(() => []);
  // Start the long interval only after AION has returned the services. Until then, an empty list may mean that AION is unreachable.
  if (services) workersPolledAt = performance.now();
  return fetchedWorkers;
}

/** Polls services, workers and alarms until `epoch` no longer equals `pollEpoch`. */
async function pollServices(pollEpoch: number, lastPollFailed = false) {
  try {
    // Keep the previous alarms if their request fails. Older workers do not have that endpoint.
    const [newServices, newWorkers, newAlarms] = await Promise.all([api.fetchServices(), pollWorkers(), fetchRaisedAlarms().catch(() => raisedAlarms)]);
    if (pollEpoch !== epoch) return;
    const isFirstResponse = !services;
    services = newServices;
    [workers, raisedAlarms] = [newWorkers, newAlarms];
    servicesReceivedAt = performance.now();
    const newGraph = graphOf(newServices);
    if (JSON.stringify(newGraph) !== JSON.stringify(graph)) graph = newGraph;
    if (performance.now() - boardReceivedAt < TIMEOUT_MS) {
      if (isFirstResponse || snapshot.phase !== "live") publishLive();
    } else if (lastPollFailed) {
      // AION is reachable again. Reconnect now, instead of waiting up to 15 s for the stream's retry.
      subscribeToBoard();
    }
    lastPollFailed = false;
  } catch (error) {
    if (pollEpoch !== epoch) return;
    lastPollFailed = true;
    if (performance.now() - servicesReceivedAt > TIMEOUT_MS || !services) markLost(api.errorMessage(error));
  }
  servicesTimer = window.setTimeout(() => void pollServices(pollEpoch, lastPollFailed), POLL_INTERVAL_MS);
}

const HEALTH_UNKNOWN: DeviceTrouble = { code: "unknown", worker: "", subject: "", text: "", reason: "" };

/** Polls the health alerts. If the request fails, keeps the previous alerts and adds `HEALTH_UNKNOWN`. */
async function pollHealth(pollEpoch: number) {
  const response = await fetchHealth().catch(() => null);
  if (pollEpoch !== epoch) return;
  const isFirstResponse = !troubles;
  troubles = response?.troubles ?? [...new Set([HEALTH_UNKNOWN, ...(troubles ?? [])])];
  if (isFirstResponse && snapshot.phase === "live") publishLive();
  healthTimer = window.setTimeout(() => void pollHealth(pollEpoch), POLL_INTERVAL_MS);
}

function subscribeToBoard() {
  unwatch?.();
  unwatch = (isStreaming ? watchBoard : pollBoard)({
    onData: (newBoard) => {
      board = newBoard;
      boardReceivedAt = performance.now();
      if (performance.now() - servicesReceivedAt > TIMEOUT_MS) return markLost("");
      // Boards arrive twice a second. Show every other one, with some tolerance for jitter.
      if (performance.now() - publishedAt > PUBLISH_INTERVAL_MS * 0.8) publishLive();
    },
    onDisconnect: () => markLost(""),
  });
}

function start() {
  if (unwatch) return;
  servicesReceivedAt = performance.now();
  const isStale = deviceNow() - (snapshot.updatedAt ?? 0) > TIMEOUT_MS;
  // Discard stale data, so that it is not combined with a new board.
  if (isStale) services = troubles = null;
  if (snapshot.live) resetWatchdog(isStale ? RESUME_TIMEOUT_MS : TIMEOUT_MS);
  subscribeToBoard();
  void pollServices(++epoch);
  void pollHealth(epoch);
}

function stop() {
  unwatch?.();
  unwatch = undefined;
  boardReceivedAt = -Infinity;
  epoch++;
  window.clearTimeout(watchdogTimer);
  window.clearTimeout(servicesTimer);
  window.clearTimeout(healthTimer);
}

/** Switches the board between streaming and polling. A browser gets only one stream (see watch.ts), which another view may need. */
export function setBoardStreaming(shouldStream: boolean) {
  if (shouldStream === isStreaming) return;
  isStreaming = shouldStream;
  if (!unwatch) return;
  stop();
  start();
}

/** Stops all requests while the tab is hidden. */
function onVisibilityChange() {
  if (document.visibilityState === "hidden") stop();
  else if (listeners.size > 0) start();
}

/** Subscribes to snapshots until the returned function is called. Requests run only while there is a subscriber. */
export function onSnapshot(listener: () => void): () => void {
  listeners.add(listener);
  if (listeners.size === 1) {
    document.addEventListener("visibilitychange", onVisibilityChange);
    onVisibilityChange();
  }
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    document.removeEventListener("visibilitychange", onVisibilityChange);
    stop();
  };
}

/** Returns whether the device has an alarm rule, or workers that may have one. */
export const hasAlarms = (current: DeviceSnapshot) => current.workers.length > 0 || current.services.some(({ readyMade }) => readyMade === "alarm");

export const currentSnapshot = () => snapshot;

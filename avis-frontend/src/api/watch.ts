import { deviceUrl, shownWorker } from "./address";
import type { Traffic } from "./devices";
import type { Board, LogLine } from "./records";

/** Returns the exponential retry delay, which keeps many open pages from overloading AION while it starts. */
export const retryDelayMs = (failures: number) => Math.min(MAX_RETRY_MS, 1_000 * 2 ** Math.max(0, failures - 1));
const MAX_RETRY_MS = 15_000;

interface StreamOptions {
  url: string;
  eventName: string;
  /** Receives the data of each server-sent event with the name `eventName`. */
  onData: (data: string) => void;
  /** The time without events after which the connection counts as dead. 0 disables the timeout. */
  idleTimeoutMs: number;
  /** Fetches the data once. This is the fallback if streaming fails, for example at AION's limit for subscribers. */
  fetchOnce: () => Promise<void>;
  /** Whether to call `fetchOnce` when the stream opens, because the stream has only later events. */
  fetchesOnOpen?: boolean;
  /** Called when the connection is lost. It is retried automatically. */
  onDisconnect: () => void;
}

const POLL_INTERVAL_MS = 2_000;

/** Polls until the returned function is called. */
function poll(fetchOnce: () => Promise<void>, onDisconnect: () => void): () => void {
  let timer = 0;
  let stopped = false;
  const tick = async () => {
    try {
      await fetchOnce();
    } catch {
      if (!stopped) onDisconnect();
    }
    if (!stopped) timer = window.setTimeout(() => void tick(), POLL_INTERVAL_MS);
  };
  void tick();
  return () => {
    stopped = true;
    window.clearTimeout(timer);
  };
}

let sharedChannel: BroadcastChannel | undefined;

/**
 * Subscribes until the returned function is called. A browser allows only six connections per host across all its windows, so only the most
 * recently opened or focused window streams. The others poll.
 */
function subscribe(options: StreamOptions): () => void {
  // The link between master and worker carries no streams.
  if (shownWorker()) return poll(options.fetchOnce, options.onDisconnect);
  const channel = (sharedChannel ??= new BroadcastChannel("aion.stream"));
  let stop = () => {};
  let isStreaming = false;
  const setStreaming = (enabled: boolean) => {
    if (enabled === isStreaming) return;
    isStreaming = enabled;
    stop();
    // Tell the other windows to stop streaming.
    if (enabled) channel.postMessage("taken");
    stop = enabled ? openStream(options) : poll(options.fetchOnce, options.onDisconnect);
  };
  const [acquire, release] = [() => setStreaming(true), () => setStreaming(false)];
  channel.addEventListener("message", release);
  window.addEventListener("focus", acquire);
  acquire();
  return () => {
    channel.removeEventListener("message", release);
    window.removeEventListener("focus", acquire);
    stop();
  };
}

/** Follows server-sent events until the returned function is called. */
function openStream({ url, eventName, onData, idleTimeoutMs, fetchOnce, fetchesOnOpen, onDisconnect }: StreamOptions): () => void {
  let source: EventSource | undefined;
  let timer = 0;
  let failures = 0;
  let stopped = false;

  const schedule = (delayMs: number, action: () => void) => {
    window.clearTimeout(timer);
    timer = window.setTimeout(action, delayMs);
  };
  const connect = () => {
    const connection = (source = new EventSource(url));
    const resetTimeout = () => (idleTimeoutMs > 0 ? schedule(idleTimeoutMs, recover) : window.clearTimeout(timer));
    connection.addEventListener(eventName, ({ data }: MessageEvent<string>) => {
      resetTimeout();
      failures = 0;
      onData(data);
    });
    connection.onopen = () => {
      resetTimeout();
      if (fetchesOnOpen) fetchOnce().catch(() => connection === source && recover());
    };
    connection.onerror = recover;
    schedule(idleTimeoutMs || TIMEOUT_MS, recover);
  };
  // Closes the stream, fetches the data once, and reconnects after a delay. Calls `onDisconnect` only if that fetch fails too.
  const recover = () => {
    source?.close();
    source = undefined;
    window.clearTimeout(timer);
    fetchOnce()
      .then(() => (failures = 0))
      .catch(() => {
        failures++;
        if (!stopped) onDisconnect();
      })
      .finally(() => {
        if (!stopped) schedule(retryDelayMs(failures), connect);
      });
  };

  connect();
  return () => {
    stopped = true;
    window.clearTimeout(timer);
    source?.close();
  };
}

/** The timeout for connecting, for fetching the board, and for the time between two boards. */
const TIMEOUT_MS = 8_000;

async function fetchBoard(): Promise<string> {
  const response = await fetch(deviceUrl("api/board"), { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (!response.ok) throw new Error(response.statusText);
  return response.text();
}

interface BoardListener {
  onData: (board: Board) => void;
  onDisconnect: () => void;
}

/** Polls the board (the live status), without holding a connection open. */
export function pollBoard({ onData, onDisconnect }: BoardListener): () => void {
  let stopped = false;
  const stop = poll(async () => {
    const board = JSON.parse(await fetchBoard()) as Board;
    if (!stopped) onData(board);
  }, onDisconnect);
  return () => {
    stopped = true;
    stop();
  };
}

/** Subscribes to the board, which arrives twice a second. */
export function watchBoard({ onData, onDisconnect }: BoardListener): () => void {
  let stopped = false;
  const deliver = (text: string) => onData(JSON.parse(text) as Board);
  const stop = subscribe({
    url: "api/board/events",
    eventName: "message",
    onData: deliver,
    idleTimeoutMs: TIMEOUT_MS,
    fetchOnce: async () => {
      const text = await fetchBoard();
      if (!stopped) deliver(text);
    },
    onDisconnect,
  });
  return () => {
    stopped = true;
    stop();
  };
}

interface LineListener {
  /** Receives new lines. `skippedCount` is the number of preceding lines that were skipped because they came too fast. */
  onData: (lines: LogLine[], skippedCount: number) => void;
  /** Fetches the latest lines: initially, and to fill the gap after a lost connection. */
  fetchOnce: () => Promise<void>;
  onDisconnect: () => void;
}

/** Subscribes to the new log lines that match a query. */
export const watchLines = (query: string, { onData, fetchOnce, onDisconnect }: LineListener): (() => void) =>
  subscribe({
    url: `api/logs/events${query && `?${query}`}`,
    eventName: "lines",
    onData: (data) => {
      const { lines, left } = JSON.parse(data) as { lines: LogLine[]; left?: number };
      onData(lines, left ?? 0);
    },
    idleTimeoutMs: 0,
    fetchOnce,
    fetchesOnOpen: true,
    onDisconnect,
  });

/**
 * Calls `onChange` whenever the list of picks (important log lines) changes. `fetchOnce` must fetch the list. It is called when the stream
 * opens, and whenever streaming is unavailable.
 */
export const watchPicks = (fetchOnce: () => Promise<void>, onChange: () => void): (() => void) =>
  subscribe({ url: "api/picks/events", eventName: "picks", onData: onChange, idleTimeoutMs: 0, fetchOnce, fetchesOnOpen: true, onDisconnect: () => {} });

interface TrafficListener {
  onData: (traffic: Traffic[]) => void;
  fetchOnce: () => Promise<void>;
  onDisconnect: () => void;
}

/** Subscribes to the traffic between this device and others. */
export const watchTraffic = ({ onData, fetchOnce, onDisconnect }: TrafficListener): (() => void) =>
  subscribe({ url: "api/transfers/events", eventName: "message", onData: (data) => onData(JSON.parse(data) as Traffic[]), idleTimeoutMs: 0, fetchOnce, onDisconnect });

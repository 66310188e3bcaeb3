import { addressOf, shownWorker } from "./address";
import type { Traffic } from "./devices";
import type { Board, WrittenLine } from "./records";

/** Returns the exponential retry delay, which keeps many open pages from overloading AION while it starts. */
export const retryDelay = (failures: number) => Math.min(MAX_RETRY_MS, 1_000 * 2 ** Math.max(0, failures - 1));
const MAX_RETRY_MS = 15_000;

interface Stream {
  address: string;
  event: string;
  /** Receives the data of each server-sent event with the name `eventName`. */
  heard: (data: string) => void;
  /** The time without events after which the connection counts as dead. 0 disables the timeout. */
  silence: number;
  /** Fetches the data once. This is the fallback if streaming fails, for example at AION's limit for subscribers. */
  ask: () => Promise<void>;
  /** Whether to call `ask` when the stream opens, because the stream has only later events. */
  asksFirst?: boolean;
  /** Called when the connection is lost. It is retried automatically. */
  lost: () => void;
}

const POLL_MS = 2_000;

/** Polls until the returned function is called. */
function poll(ask: () => Promise<void>, lost: () => void): () => void {
  let timer = 0;
  let stopped = false;
  const tick = async () => {
    try {
      await ask();
    } catch {
      if (!stopped) lost();
    }
    if (!stopped) timer = window.setTimeout(() => void tick(), POLL_MS);
  };
  void tick();
  return () => {
    stopped = true;
    window.clearTimeout(timer);
  };
}

let windows: BroadcastChannel | undefined;

/**
 * Subscribes until the returned function is called. A browser allows only six connections per host across all its windows, so only the most
 * recently opened or focused window streams. The others poll.
 */
function subscribe(options: Stream): () => void {
  // The link between master and worker carries no streams.
  if (shownWorker()) return poll(options.ask, options.lost);
  const others = (windows ??= new BroadcastChannel("aion.stream"));
  let stop = () => {};
  let streaming = false;
  const setStreaming = (enabled: boolean) => {
    if (enabled === streaming) return;
    streaming = enabled;
    stop();
    if (enabled) others.postMessage("taken");
    stop = enabled ? stream(options) : poll(options.ask, options.lost);
  };
  const [acquire, release] = [() => setStreaming(true), () => setStreaming(false)];
  others.addEventListener("message", release);
  window.addEventListener("focus", acquire);
  acquire();
  return () => {
    others.removeEventListener("message", release);
    window.removeEventListener("focus", acquire);
    stop();
  };
}

/** Follows server-sent events until the returned function is called. */
function stream({ address, event, heard, silence, ask, asksFirst, lost }: Stream): () => void {
  let source: EventSource | undefined;
  let timer = 0;
  let failures = 0;
  let stopped = false;

  const wait = (milliseconds: number, next: () => void) => {
    window.clearTimeout(timer);
    timer = window.setTimeout(next, milliseconds);
  };
  const connect = () => {
    const current = (source = new EventSource(address));
    const resetTimeout = () => (silence > 0 ? wait(silence, recover) : window.clearTimeout(timer));
    current.addEventListener(event, ({ data }: MessageEvent<string>) => {
      resetTimeout();
      failures = 0;
      heard(data);
    });
    current.onopen = () => {
      resetTimeout();
      if (asksFirst) ask().catch(() => current === source && recover());
    };
    current.onerror = recover;
    wait(silence || TIMEOUT_MS, recover);
  };
  // Closes the stream, fetches the data once, and reconnects after a delay. Calls `onDisconnect` only if that fetch fails too.
  const recover = () => {
    source?.close();
    source = undefined;
    window.clearTimeout(timer);
    ask()
      .then(() => (failures = 0))
      .catch(() => {
        failures++;
        if (!stopped) lost();
      })
      .finally(() => {
        if (!stopped) wait(retryDelay(failures), connect);
      });
  };

  connect();
  return () => {
    stopped = true;
    window.clearTimeout(timer);
    source?.close();
  };
}

const TIMEOUT_MS = 8_000;

async function fetchBoard(): Promise<string> {
  const response = await fetch(addressOf("api/board"), { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (!response.ok) throw new Error(response.statusText);
  return response.text();
}

interface BoardListener {
  heard: (board: Board) => void;
  lost: () => void;
}

/** Polls the board (the live status), without holding a connection open. */
export function pollBoard({ heard, lost }: BoardListener): () => void {
  let stopped = false;
  const stop = poll(async () => {
    const board = JSON.parse(await fetchBoard()) as Board;
    if (!stopped) heard(board);
  }, lost);
  return () => {
    stopped = true;
    stop();
  };
}

/** Subscribes to the board, which arrives twice a second. */
export function watchBoard({ heard, lost }: BoardListener): () => void {
  let stopped = false;
  const deliver = (text: string) => heard(JSON.parse(text) as Board);
  const stop = subscribe({
    address: "api/board/events",
    event: "message",
    heard: deliver,
    silence: TIMEOUT_MS,
    ask: async () => {
      const text = await fetchBoard();
      if (!stopped) deliver(text);
    },
    lost,
  });
  return () => {
    stopped = true;
    stop();
  };
}

interface LineListener {
  /** Receives new lines. `skippedCount` is the number of preceding lines that were skipped because they came too fast. */
  heard: (lines: WrittenLine[], left: number) => void;
  /** Fetches the latest lines: initially, and to fill the gap after a lost connection. */
  ask: () => Promise<void>;
  lost: () => void;
}

/** Subscribes to the new log lines that match a query. */
export const watchLines = (query: string, { heard, ask, lost }: LineListener): (() => void) =>
  subscribe({
    address: `api/logs/events${query && `?${query}`}`,
    event: "lines",
    heard: (data) => {
      const { lines, left } = JSON.parse(data) as { lines: WrittenLine[]; left?: number };
      heard(lines, left ?? 0);
    },
    silence: 0,
    ask,
    asksFirst: true,
    lost,
  });

/** Calls `onChange` whenever the list of picks (important log lines) changes. `fetchOnce` fetches the list, as in `StreamOptions`. */
export const watchPicks = (ask: () => Promise<void>, changed: () => void): (() => void) =>
  subscribe({ address: "api/picks/events", event: "picks", heard: changed, silence: 0, ask, asksFirst: true, lost: () => {} });

interface TrafficListener {
  heard: (traffic: Traffic[]) => void;
  ask: () => Promise<void>;
  lost: () => void;
}

/** Subscribes to the traffic between this device and others. */
export const watchTraffic = ({ heard, ask, lost }: TrafficListener): (() => void) =>
  subscribe({ address: "api/transfers/events", event: "message", heard: (data) => heard(JSON.parse(data) as Traffic[]), silence: 0, ask, lost });

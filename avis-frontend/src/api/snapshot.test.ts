import { afterEach, beforeEach, expect, it, vi } from "vitest";

// Tests the polling that keeps the UI's snapshot of a device current. Its phase is "live" while updates arrive, and
// "lost" otherwise. `api/board` is the live status. A master is a device that manages other devices, its workers.

/** The state of a fake AION. Requests to the paths in `silent` hang, and all requests fail while `gone` is set. */
const aion = { silent: new Set<string>(), gone: false, workers: [] as unknown[], asked: [] as string[] };
const boardNow = () => ({ at: new Date(), services: [], totals: { kanban: 0, lost: 0, waiting: 0, dead: 0, unrouted: 0 } });
/** A fake EventSource that sends the live status twice a second. */
class FakeEventSource extends EventTarget {
  onerror?: () => void;
  private readonly timer = setInterval(() => {
    if (aion.gone) this.onerror?.();
    else this.dispatchEvent(new MessageEvent("message", { data: JSON.stringify(boardNow()) }));
  }, 500);
  close() {
    clearInterval(this.timer);
  }
}
const page = Object.assign(new EventTarget(), { visibilityState: "visible" });

beforeEach(() => {
  aion.silent.clear();
  aion.gone = false;
  aion.workers = [];
  aion.asked = [];
  vi.stubGlobal("EventSource", FakeEventSource);
  vi.useFakeTimers({ now: Date.parse("2026-01-02T03:04:05Z") });
  vi.stubGlobal("window", Object.assign(new EventTarget(), { setTimeout, clearTimeout }));
  vi.stubGlobal("document", page);
  vi.stubGlobal("navigator", { languages: ["en"] });
  vi.stubGlobal("location", { host: "device" });
  vi.stubGlobal("fetch", (path: string) => {
    aion.asked.push(path);
    if (aion.silent.has(path)) return new Promise(() => {});
    if (aion.gone) return Promise.reject(new TypeError("Failed to fetch"));
    return Promise.resolve(Response.json(path.endsWith("api/board") ? boardNow() : path === "api/workers" ? aion.workers : []));
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/**
 * Subscribes to a fresh module, and waits until it is live. Returns it with the recorded phases and a function that
 * unsubscribes.
 */
async function startWatching(streams = false) {
  vi.resetModules();
  const store = await import("./snapshot");
  const phases: string[] = [];
  store.setBoardStreaming(streams);
  const end = store.onSnapshot(() => phases.push(store.currentSnapshot().phase));
  await vi.advanceTimersByTimeAsync(3_000);
  expect(phases.at(-1)).toBe("live");
  return { store, phases, end };
}

it("does not show an old status as live when only the service list responds", async () => {
  const { store, phases, end } = await startWatching();
  aion.silent.add("api/board");
  // The data count as stale after 8 s without an update.
  await vi.advanceTimersByTimeAsync(9_000);
  const { phase, updatedAt } = store.currentSnapshot();
  expect(phase).toBe("lost");
  phases.length = 0;
  await vi.advanceTimersByTimeAsync(30_000);
  expect(phases).not.toContain("live");
  expect(store.currentSnapshot().updatedAt).toBe(updatedAt);
  end();
});

it("loads a master's workers with the first update, and is no longer live when they stop arriving", async () => {
  aion.workers = [{ name: "press-1" }];
  const { store, end } = await startWatching();
  expect(store.currentSnapshot().workers).toEqual(aion.workers);
  aion.silent.add("api/workers");
  // Each poll waits for the workers, so a hanging request leads to the same timeout.
  await vi.advanceTimersByTimeAsync(12_000);
  expect(store.currentSnapshot().phase).toBe("lost");
  end();
});

it("sends all requests about a worker through the master, without streams", async () => {
  vi.stubGlobal("location", { host: "master", search: "?worker=press%2F1" });
  // Streaming is enabled, but any attempt to open a stream would throw.
  vi.stubGlobal("EventSource", undefined);
  const { end } = await startWatching(true);
  expect(aion.asked).toContain("api/workers/press%2F1/api/board");
  expect(aion.asked.filter((path) => !path.startsWith("api/workers/press%2F1/api/"))).toEqual([]);
  end();
});

it("quickly reports stale data when a hidden page becomes visible", async () => {
  const { store, end } = await startWatching();
  const setVisibility = (state: string) => {
    page.visibilityState = state;
    page.dispatchEvent(new Event("visibilitychange"));
  };
  setVisibility("hidden");
  await vi.advanceTimersByTimeAsync(3_600_000);
  expect(store.currentSnapshot().phase).toBe("live");
  aion.silent.add("api/board").add("api/services");
  setVisibility("visible");
  // A page that becomes visible waits only 2 s for fresh data.
  await vi.advanceTimersByTimeAsync(2_500);
  expect(store.currentSnapshot().phase).toBe("lost");
  end();
});

it("is live again as soon as AION answers after a long outage", async () => {
  const { store, phases, end } = await startWatching(true);
  aion.gone = true;
  // After 34 s, the stream has just started its longest retry delay.
  await vi.advanceTimersByTimeAsync(34_000);
  expect(store.currentSnapshot().phase).toBe("lost");
  aion.gone = false;
  await vi.advanceTimersByTimeAsync(3_000);
  expect(store.currentSnapshot().phase).toBe("live");
  phases.length = 0;
  await vi.advanceTimersByTimeAsync(20_000);
  expect(phases).not.toContain("lost");
  end();
});

import { afterEach, beforeEach, expect, it, vi } from "vitest";

/** An AION whose parts answer or keep silent, and a page that is seen or not. */
const aion = { silent: new Set<string>(), gone: false, workers: [] as unknown[], asked: [] as string[] };
const boardNow = () => ({ at: new Date(), services: [], totals: { kanban: 0, lost: 0, waiting: 0, dead: 0, unrouted: 0 } });
/** A stream of boards, twice a second. */
class Boards extends EventTarget {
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
  vi.stubGlobal("EventSource", Boards);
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

async function watched(streams = false) {
  vi.resetModules();
  const pulse = await import("./snapshot");
  const phases: string[] = [];
  pulse.setBoardStreaming(streams);
  const end = pulse.onSnapshot(() => phases.push(pulse.currentSnapshot().phase));
  await vi.advanceTimersByTimeAsync(3_000);
  expect(phases.at(-1)).toBe("live");
  return { pulse, phases, end };
}

it("shows no old board as live when only the services answer", async () => {
  const { pulse, phases, end } = await watched();
  aion.silent.add("api/board");
  await vi.advanceTimersByTimeAsync(9_000);
  const { phase, updatedAt } = pulse.currentSnapshot();
  expect(phase).toBe("lost");
  phases.length = 0;
  await vi.advanceTimersByTimeAsync(30_000);
  expect(phases).not.toContain("live");
  expect(pulse.currentSnapshot().updatedAt).toBe(updatedAt);
  end();
});

it("knows the workers of a master with its first news, and does not show them as live when they no longer come", async () => {
  aion.workers = [{ name: "press-1" }];
  const { pulse, end } = await watched();
  expect(pulse.currentSnapshot().workers).toEqual(aion.workers);
  aion.silent.add("api/workers");
  await vi.advanceTimersByTimeAsync(12_000);
  expect(pulse.currentSnapshot().phase).toBe("lost");
  end();
});

it("asks the master for all about a worker, without streams", async () => {
  vi.stubGlobal("location", { host: "master", search: "?worker=press%2F1" });
  vi.stubGlobal("EventSource", undefined);
  const { end } = await watched(true);
  expect(aion.asked).toContain("api/workers/press%2F1/api/board");
  expect(aion.asked.filter((path) => !path.startsWith("api/workers/press%2F1/api/"))).toEqual([]);
  end();
});

it("says soon that its news are old when somebody comes back to it", async () => {
  const { pulse, end } = await watched();
  const turn = (state: string) => {
    page.visibilityState = state;
    page.dispatchEvent(new Event("visibilitychange"));
  };
  turn("hidden");
  await vi.advanceTimersByTimeAsync(3_600_000);
  expect(pulse.currentSnapshot().phase).toBe("live");
  aion.silent.add("api/board").add("api/services");
  turn("visible");
  await vi.advanceTimersByTimeAsync(2_500);
  expect(pulse.currentSnapshot().phase).toBe("lost");
  end();
});

it("is live again as soon as AION answers after a long outage", async () => {
  const { pulse, phases, end } = await watched(true);
  aion.gone = true;
  // Then the stream has just begun its longest pause.
  await vi.advanceTimersByTimeAsync(34_000);
  expect(pulse.currentSnapshot().phase).toBe("lost");
  aion.gone = false;
  await vi.advanceTimersByTimeAsync(3_000);
  expect(pulse.currentSnapshot().phase).toBe("live");
  phases.length = 0;
  await vi.advanceTimersByTimeAsync(20_000);
  expect(phases).not.toContain("lost");
  end();
});

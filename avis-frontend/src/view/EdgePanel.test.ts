import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { findLatest, shouldKeepShowing } from "./EdgePanel";

// Tests the panel that shows the latest kanban (message) on an edge, a route between two services. `findLatest` takes
// the sender, the edge's routing keys and its previous result. It searches the log by key at most once a minute.

/** A fake kanban log. `pages` maps each cursor to its page, and `asked` records the requested cursors. */
const log = { pages: new Map<string, object>(), asked: [] as string[] };
const kanban = { id: "rare", key: "alert", at: "2026-01-02T03:04:05Z" };

beforeEach(() => {
  log.pages.clear();
  log.asked = [];
  vi.useFakeTimers();
  vi.stubGlobal("location", { search: "" });
  vi.stubGlobal("fetch", (path: string) => {
    const query = new URLSearchParams(path.split("?")[1]);
    // The sender's latest kanban has a different key.
    if (!query.has("key")) return Promise.resolve(Response.json({ kanban: [], next: null, reached: null }));
    const begin = query.get("next") ?? "";
    log.asked.push(begin);
    const page = log.pages.get(begin);
    return Promise.resolve(page ? Response.json(page) : new Response("", { status: 503 }));
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("continues the search for a rare key, and keeps its result", async () => {
  log.pages.set("", { kanban: [], next: "older", reached: "2026-01-03T00:00:00Z" });
  log.pages.set("older", { kanban: [kanban], next: null, reached: null });
  let found = await findLatest("a", ["alert"]);
  expect(found).toMatchObject({ kanban: undefined, searchedBackTo: "2026-01-03T00:00:00Z" });
  for (let minute = 0; minute < 3; minute++) {
    vi.advanceTimersByTime(60_000);
    found = await findLatest("a", ["alert"], found);
    expect(found.kanban).toEqual(kanban);
  }
  expect(log.asked).toEqual(["", "older", "", ""]);
});

it("retries a failed search only once a minute", async () => {
  let found = await findLatest("a", ["alert"]);
  expect(found.failure).toContain("503");
  for (let second = 0; second < 58; second += 2) {
    vi.advanceTimersByTime(2_000);
    found = await findLatest("a", ["alert"], found);
  }
  expect(log.asked).toHaveLength(1);
});

it("switches to the next pictures after 10 s, once the current ones have loaded", () => {
  // Returns whether a kanban stays after that many seconds. Each flag is whether a picture has loaded, for which the
  // panel waits at most 60 s.
  const staysShown = (seconds: number, ...pictures: boolean[]) =>
    shouldKeepShowing({ kanban: { fileList: ["a.jpg"] }, shownAt: performance.now() - seconds * 1_000 }, pictures.map((complete) => ({ complete })));
  expect([staysShown(2, true), staysShown(9, true), staysShown(10, true)]).toEqual([true, true, false]);
  expect([staysShown(10, true, false), staysShown(59, false), staysShown(60, false)]).toEqual([true, true, false]);
  expect(shouldKeepShowing({ kanban: { fileList: [] }, shownAt: performance.now() }, [])).toBe(false);
});

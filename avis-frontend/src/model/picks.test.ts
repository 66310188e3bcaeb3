import { describe, expect, it } from "vitest";
import type { LogPick, Picks, PickReason } from "../api/records";
import { en } from "../words/en";
import { ja } from "../words/ja";
import { picksHeadline, previewLines, barsOf, longestConstantOf, pickRowsOf, middleTickOf, splitPattern } from "./picks";

// Tests the display of picks: log lines that AION selects as important, grouped by a pattern in which <*> is a variable
// word. The second argument of `picksHeadline` is whether the list shows the muted picks. The tone "rest" is neutral.

const pick = (id: string, change: Partial<LogPick> = {}): LogPick => ({
  id,
  group: id,
  service: "label-reader",
  number: 1,
  numbers: [1],
  severity: "error",
  count: 6,
  first: "2026-12-20T14:02:00Z",
  last: "2026-12-20T14:06:00Z",
  reason: { code: "error", values: {} },
  pattern: "no such file: <*>",
  text: "no such file: labels.onnx",
  context: [],
  counts: [],
  acknowledged: false,
  muted: false,
  mutedUntil: null,
  merged: [],
  split: null,
  ...change,
});
const found = (picks: LogPick[], lines = 48_210): Picks => ({
  since: "2026-12-20T06:00:00Z",
  until: "2026-12-20T14:07:00Z",
  lines,
  other: lines,
  picks,
});

describe("the headline of the important lines", () => {
  it("says whether there is something to read", () => {
    const all = picksHeadline(found([pick("a"), pick("b", { severity: "notice" })]), false, en);
    expect(all).toMatchObject({ tone: "bad", title: "2 things to read" });
    expect(all.detail).toMatch(/^out of 48,210 lines since \d\d:00\.$/);
    expect(picksHeadline(found([pick("a", { severity: "warning" })]), false, en)).toMatchObject({ tone: "note", title: "1 thing to read" });
    expect(picksHeadline(found([]), false, en)).toMatchObject({ tone: "ok", title: "Nothing to read" });
    expect(picksHeadline(found([], 0), false, en)).toMatchObject({ tone: "rest", detail: "" });
    expect(picksHeadline(found([]), true, en).title).toBe("Nothing is muted.");
  });

  it("includes the day if a time alone would be ambiguous", () => {
    const day = { ...found([]), since: "2026-12-19T14:07:00Z" };
    expect(picksHeadline(day, false, en).detail).toMatch(/since Dec \d+ \d\d:\d\d\.$/);
  });
});

describe("a reason", () => {
  // Returns the reason in English and in Japanese.
  const reasonTexts = (reason: PickReason, count = 6, isError = false) =>
    [en, ja].map(({ picks }) => picks.reason(reason, { service: "camera", count, isError, formatTime: () => "06:00", formatNumber: en.format.count }));

  it("is one sentence in both languages", () => {
    expect(reasonTexts({ code: "before-end", values: { times: 6, code: 1 } })[0]).toBe("The last line before the service exited, each time.");
    expect(reasonTexts({ code: "before-end", values: { times: 2 } })[0]).toBe("The last line before the service exited, twice.");
    expect(reasonTexts({ code: "often", values: { factor: 5.2 } })[0]).toBe("Five times as often as the previous peak.");
    expect(reasonTexts({ code: "often", values: { factor: 40 } }, 6, true)[0]).toBe("An error, 40 times as often as the previous peak.");
    expect(reasonTexts({ code: "silent", values: { since: "2026-12-20T06:00:00Z" } })[1]).toContain("06:00");
    expect(reasonTexts({ code: "rule", values: { rule: "bearing", text: "Too hot" } })).toEqual(["Too hot. Rule “bearing”.", "Too hot ルール「bearing」"]);
    expect(reasonTexts({ code: "rule", values: { rule: "bearing", text: "bearing" } })[0]).toBe("Rule “bearing”.");
    for (const code of ["before-end", "error", "new", "often", "silent", "loud"]) expect(reasonTexts({ code, values: {} })).not.toContain("");
  });

  it("is empty for a code that the page does not know", () => {
    expect(reasonTexts({ code: "of tomorrow", values: {} })).toEqual(["", ""]);
  });
});

describe("the axis", () => {
  it("has bars only where lines were logged", () => {
    expect(barsOf([0, 2, 0, 4])).toEqual([
      { slot: 1, heightFraction: 0.5 },
      { slot: 3, heightFraction: 1 },
    ]);
    expect(barsOf([0, 0])).toEqual([]);
  });

  it("has a round time near its middle", () => {
    const at = (time: string) => Date.parse(`2026-12-20T${time}:00Z`);
    expect(new Date(middleTickOf(at("06:00"), at("14:07"))?.at ?? 0).getMinutes()).toBe(0);
    expect(middleTickOf(at("06:00"), at("06:15"))?.position).toBeCloseTo(0.5, 0);
    expect(middleTickOf(at("06:00"), at("06:00"))).toBeNull();
  });
});

describe("the preview", () => {
  // `marked` is the picked line itself, among its context.
  const line = (id: string, second: number, marked = false) => ({ id, time: `2026-12-20T14:06:${second}Z`, text: id, marked });
  const ids = (lines: LogPick["context"]) => previewLines(lines).map(({ id }) => id);

  it("shows the line with its neighbours, but omits much older lines", () => {
    // The preview has at most three lines, all within 10 s of the picked line.
    expect(ids([line("a", 10), line("b", 50), line("c", 51, true)])).toEqual(["b", "c"]);
    expect(ids([line("a", 50), line("b", 50), line("c", 51, true), line("d", 51), line("e", 52)])).toEqual(["b", "c", "d"]);
    expect(ids([line("a", 50), line("b", 50), line("c", 50), line("d", 51, true)])).toEqual(["b", "c", "d"]);
    expect(ids([line("a", 50)])).toEqual(["a"]);
    expect(ids([])).toEqual([]);
  });
});

describe("a pattern", () => {
  it("shows which words vary, and what to search for", () => {
    expect(splitPattern("no such file: <*>")[3]).toEqual({ text: "<*>", position: 3, varies: true });
    expect(longestConstantOf("<*> took <*> ms, limit <*> ms")).toBe("ms, limit");
    expect(longestConstantOf("<*>")).toBe("");
  });
});

describe("a dismissed pick", () => {
  // Pick "b" was dismissed at index 1. In the results, parentheses mark a dismissed row.
  const dismissedB = { pick: pick("b"), index: 1, notice: "", undo: async () => {} };
  const ids = (picks: LogPick[]) => pickRowsOf(picks, [dismissedB]).map(({ pick, dismissal: put }) => (put ? `(${pick.id})` : pick.id));

  it("keeps its position, whether or not the list still contains it", () => {
    expect(ids([pick("a"), pick("b"), pick("c")])).toEqual(["a", "(b)", "c"]);
    expect(ids([pick("a"), pick("c")])).toEqual(["a", "(b)", "c"]);
    expect(ids([])).toEqual(["(b)"]);
  });

  it("is active again when it recurs", () => {
    expect(ids([pick("b", { last: "2026-12-20T14:09:00Z" })])).toEqual(["b"]);
  });
});

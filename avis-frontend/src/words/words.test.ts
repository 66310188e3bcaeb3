import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { JAPANESE_CAUSES } from "./causes";
import { createFormat } from "./format";

// Tests the UI's translations and time formats. A cause is a coded reason why a service does not run.

describe("the causes in Japanese", () => {
  it("match the causes in the manual", () => {
    const manual = readFileSync(new URL("../../../docs/reference/explain.md", import.meta.url), "utf8");
    const codes = [...manual.matchAll(/^\| `([a-z-]+)` \| (?:process|pod|both) \|/gm)].map(([, code]) => code);
    expect(codes.length).toBeGreaterThan(50);
    expect(Object.keys(JAPANESE_CAUSES).sort()).toEqual(codes.sort());
  });
});

describe("times", () => {
  it("are formatted even if a sender supplied an invalid value", () => {
    const format = createFormat("en", { ms: "ms", s: "s", min: "min", h: "h", d: "d" });
    for (const at of [Number.NaN, 1.7e18, -1.7e18]) {
      expect([format.timeWithMillis(at), format.timeOfDay(at), format.timeOrDate(at, 0)]).toEqual(["?", "?", "?"]);
    }
    const at = Date.parse("2026-01-02T12:00:00Z");
    expect([format.eventTime(at, at + 60_000), format.eventTime(at, at + 3 * 86_400_000)]).toEqual([format.timeOfDay(at), format.timestamp(at)]);
    expect(format.timestamp(Date.parse("9999-12-31T10:00:00Z"))).not.toContain("?");
  });
});

it("adds a second unit to a duration if the remainder is large", () => {
  const { duration, shortDuration } = createFormat("en", { ms: "ms", s: "s", min: "min", h: "h", d: "d" });
  expect([shortDuration(150_000), ...[119, 180, 870, 9_000, 216_000].map((seconds) => duration(seconds * 1_000))]).toEqual(["2 min 30 s", "119 s", "3 min", "14 min", "2 h 30 min", "2 d 12 h"]);
});

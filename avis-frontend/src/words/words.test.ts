import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { JAPANESE_CAUSES } from "./causes";
import { JAPANESE_VERDICTS } from "./disk";
import { createFormat } from "./format";
import { JAPANESE_ALERTS, JAPANESE_BLIND_CAUSES } from "./healthAlerts";
import { en } from "./en";
import { ja } from "./ja";
import { JAPANESE_REFUSALS } from "./refusals";

// Tests the UI's translations and time formats. A cause is a coded reason why a service does not run.

describe("the causes in Japanese", () => {
  it("match the causes in the manual", () => {
    const manual = readFileSync(new URL("../../../docs/reference/explain.md", import.meta.url), "utf8");
    const codes = [...manual.matchAll(/^\| `([a-z-]+)` \| (?:process|pod|both) \|/gm)].map(([, code]) => code);
    expect(codes.length).toBeGreaterThan(50);
    expect(Object.keys(JAPANESE_CAUSES).sort()).toEqual(codes.sort());
  });
});

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const captures = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, code = ""]) => code);
const JAPANESE = /[\u3040-\u30ff]/;

describe("a Japanese sentence exists for", () => {
  const cases: [string, string[], object][] = [
    ["each health alert", captures(read("common-spring/src/main/java/io/aion/spring/PipelineTrouble.java"), /^ {4}(?!NONE)([A-Z_]+)\(/gm).map((name) => name.toLowerCase().replaceAll("_", "-")), JAPANESE_ALERTS],
    ["each cause of a blind rule", captures(read("status-kanban/src/main/java/io/aion/status/rules/group/RuleTrouble.java"), /^ {8}([A-Z_]+),?$/gm), JAPANESE_BLIND_CAUSES],
    ["each cause of an unchecked limit", captures(/@param cause([^]*?)@param reason/.exec(read("common-pipeline/src/main/java/io/aion/rules/Coverage.java"))?.[1] ?? "", /\{@code ([a-z-]+)\}/g), ja.alarms.uncheckedCauses],
    ["each refusal of a call", captures(/type Code =.*/.exec(read("clients/web/src/types.d.ts"))?.[0] ?? "", /"(\w+)"/g), ja.screen.clientErrors],
    ["each cause of a dead letter", ["late", ...captures(/^Cause = Literal\[[^\]]*/m.exec(read("microservices/readymade/commands.py"))?.[0] ?? "", /"([a-z-]+)"/g)], JAPANESE_REFUSALS],
    ["each verdict of a sweep", ["NO_MATCH", ...captures(read("data-sweeper/src/main/java/io/aion/sweeper/rules/FileVerdict.java"), /^ {4}([A-Z_]+)\(/gm)], JAPANESE_VERDICTS],
  ];
  it.each(cases)("%s", (_, codes, catalogue) => {
    expect(codes.length).toBeGreaterThan(5);
    expect(Object.keys(catalogue).sort()).toEqual(codes.sort());
  });

  it("each built-in rule of the data-sweeper", () => {
    const names = captures(read("data-sweeper/src/main/java/io/aion/sweeper/rules/RuleSet.java"), /builtInRule\(\s*"([^"]+)"/g);
    expect(names).not.toEqual([]);
    for (const name of names) expect(ja.disk.ruleName(name)).toMatch(JAPANESE);
  });
});

describe("a health alert in Japanese", () => {
  const heading = (code: string, subject: string, figures?: Record<string, number>) => ja.health.heading({ code, subject, figures, text: "English" });

  it("is built from its code and figures", () => {
    expect(heading("down", "press", { affected: 1, instances: 3 })).toBe("press の 3 個中 1 個が停止しています");
    expect(heading("spill", "device hall-2", { hours: 5.2 })).toBe("デバイス hall-2 宛てのかんばんがディスクにたまっています (満杯まで約 5 時間)");
    expect(heading("disk", "", { percent: 93 })).toBe("ディスクの使用率が 93 % から下がりません");
  });

  it("is still a sentence without figures, as from an older worker, and with the code of a newer one", () => {
    for (const code of [...Object.keys(JAPANESE_ALERTS), "newer"]) {
      for (const subject of ["", "press"]) {
        expect(heading(code, subject)).toMatch(JAPANESE);
        expect(heading(code, subject)).not.toMatch(/undefined|NaN|English|^[ がのをに]/);
      }
    }
    expect(heading("dead", "press")).toBe("press に処理不能のかんばんがあります");
  });

  it("keeps a remote system's text as a detail, and leaves the English wording alone", () => {
    const alert = { code: "outage", subject: "press", text: "press can't reach its remote system", reason: "Connection refused", cure: "See: aionctl explain press" };
    expect([ja.health.summary(alert), ja.health.detail(alert)]).toEqual(["press が接続先と通信できません", "詳細: Connection refused"]);
    expect([en.health.summary(alert), en.health.detail(alert), en.health.advice(alert)]).toEqual([alert.text, alert.reason, alert.cure]);
  });

  it("also explains a pick that an older release has stored", () => {
    const context = { service: "press", count: 1, isError: true, formatTime: String, formatNumber: String };
    expect(ja.picks.reason({ code: "error", values: { trouble: "down", text: "press is down." } }, context)).toBe("press が停止しています。");
  });
});

it("uses one Japanese word for each thing", () => {
  // README.ja.md lists the words to use.
  const synonyms = /カンバン|看板|配送不能|デッドレター|あきらめ|断念|既製|(?<!再)試行/g;
  const files = ["README.ja.md", ...readdirSync(new URL(".", import.meta.url)).filter((name) => !name.includes(".test.")).map((name) => `avis-frontend/src/words/${name}`)];
  expect(files.flatMap((file) => (read(file).match(synonyms) ?? []).map((word) => `${file}: ${word}`))).toEqual([]);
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

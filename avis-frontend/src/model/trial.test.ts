import { describe, expect, it } from "vitest";
import type { TrialDifference, TrialResult, TriedService } from "../api/trial";
import { en } from "../words/en";
import { trialHeadline, extentOf } from "./trial";

// Tests the summary of a dry run ("trial"), which runs a changed configuration on logged kanban (messages). `finished`
// and `wouldFinish` count a service's outputs without and with the change, and `givenUp` lists its dead letters.
// Services in `ran` were executed, and for those in `watched` only the input was compared.

const SPAN = { from: "2026-01-01T00:00:00Z", to: "2026-01-01T10:00:00Z" };
/** Returns a difference of this type that affects three outputs. */
const three = (type: TrialDifference["type"]): TrialDifference[] => [{ type, subject: "bar", earlier: "", count: 3, first: SPAN.from, example: "" }];
const rule = (name: string, own: Partial<TriedService> = {}): TriedService => ({
  ...{ name, finished: 4, wouldFinish: 4, differences: [], givenUp: [], timeline: [] },
  ...{ gaveUpBefore: 0, notCompared: 0, tookMicros: 0, wouldTakeMicros: 0, ...own },
});
/** Returns "tone: title" for a result with these overrides. The tone "note" asks for attention. */
function headlineText(own: Partial<TrialResult>) {
  const result = { ...SPAN, kanban: 9, leftOut: 0, tookMillis: 1, differs: false, ran: [], watched: [], untried: [], ...own };
  const { tone, title } = trialHeadline({ request: { text: "", since: "24h", device: "", run: [] }, event: { result } }, en);
  return `${tone}: ${title}`;
}

describe("the headline of a dry run", () => {
  it("reports failing kanban first, unless they also fail without the change", () => {
    const alarm = rule("too-high", { wouldFinish: 14, differences: three("NEW") });
    expect(headlineText({ ran: [alarm, rule("to-bar", { givenUp: three("GIVEN_UP") })] })).toBe("bad: With this change, to-bar would have failed on 3 kanban.");
    expect(headlineText({ ran: [rule("to-bar", { givenUp: three("GIVEN_UP"), gaveUpBefore: 3 }), alarm] })).toContain("too-high would have finished 14 kanban instead of 4");
  });

  it("reports no difference only if everything was tested", () => {
    expect(headlineText({ ran: [rule("to-bar")] })).toMatch(/^ok: /);
    expect(headlineText({ ran: [rule("to-bar")], untried: [{ name: "press", reason: "READY_MADE" }] })).toBe("note: The dry run could not test press.");
    const history = { name: "history", got: 4, wouldGet: 4, changedProgram: false, givenUp: three("GIVEN_UP"), gaveUpBefore: 0 };
    expect(headlineText({ watched: [history] })).toBe("bad: With this change, history would have failed on 3 kanban.");
    expect(headlineText({ kanban: 0, ran: [rule("to-bar", { finished: 0 })] })).toMatch(/^note: /);
  });
});

it("clips a window that began before the time range to the timeline", () => {
  // The result is in percent: one of the ten hours.
  expect(extentOf({ first: "2025-12-31T23:00:00Z", last: "2026-01-01T01:00:00Z", same: 1, gone: 0, added: 0 }, SPAN)).toEqual({ left: 0, width: 10 });
});

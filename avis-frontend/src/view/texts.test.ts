import { describe, expect, it } from "vitest";
import { parseSignInCode } from "../api/session";
import { retryDelayMs } from "../api/watch";
import { en } from "../words/en";
import { preferredLanguage } from "../words";
import { displayValue } from "./KanbanContent";
import {
  parentUrl,
  parseRoute,
  edgeUrl,
  flowUrl,
  KANBAN_URL,
  lineUrl,
  logsUrl,
  MUTED_PICKS_URL,
  pickUrl,
  pickedLineUrl,
  PICKS_URL,
  PIPELINE_URL,
  RULES_URL,
  kanbanSearchUrl,
  sendUrl,
  serviceUrl,
} from "./route";
import { timelineOf } from "../model/timeline";
import { pageHeadline } from "./FlowPage";
import { validateMetadata, connectionKeysTo } from "./SendPage";
import { diagnosesOf } from "./ServiceDiagnosis";

// Tests the web UI's URL routing and small text helpers. A kanban is a message, a flow is its trace, an edge is a route
// between two services, and a pick is a log line that AION has selected as important.

describe("the URL", () => {
  it("yields a sign-in code only from `#code=`", () => {
    expect(parseSignInCode("#code=a-b_c")).toBe("a-b_c");
    expect(parseSignInCode("#service/code")).toBeNull();
  });

  it("routes to a page, also with special characters in its parameters", () => {
    expect(parseRoute(serviceUrl("a/b@office"))).toEqual({ page: "pipeline", service: "a/b@office", edge: null });
    expect(parseRoute(edgeUrl("a", "b@office"))).toEqual({ page: "pipeline", service: null, edge: { from: "a", to: "b@office" } });
    expect(parseRoute("#parked")).toEqual({ page: "parked" });
    const search = { text: "50%/a?b&c", service: "", key: "", from: "1h", to: "" };
    expect(parseRoute(kanbanSearchUrl(search))).toEqual({ page: "kanban", search });
    expect(parseRoute(flowUrl("a/b", "c"))).toEqual({ page: "flow", flow: "a/b", kanban: "c" });
    expect(parseRoute(sendUrl())).toEqual({ page: "send", service: null });
    const lines = { text: "", service: "a", number: "", level: "error", from: "", to: "" };
    expect(parseRoute(logsUrl(lines))).toEqual({ page: "logs", search: lines, line: null, pick: null });
    expect(parseRoute(lineUrl("x/1", lines))).toEqual({ page: "logs", search: lines, line: "x/1", pick: null });
    // A malformed escape falls back to the pipeline.
    expect(parseRoute("#service/%")).toEqual({ page: "pipeline", service: null, edge: null });
  });
});

describe("the URL of the logs", () => {
  it("opens the important lines by default, and still routes to each search", () => {
    expect(parseRoute(PICKS_URL)).toEqual({ page: "picks", muted: false, pick: null });
    expect(parseRoute(logsUrl())).toMatchObject({ page: "logs", line: null });
    expect(parseRoute("#logs?service=a")).toMatchObject({ page: "logs", search: { service: "a" }, line: null });
    expect(parseRoute("#logs/1-2")).toMatchObject({ page: "logs", line: "1-2" });
    expect(parseRoute(RULES_URL)).toEqual({ page: "rules" });
  });

  it("leads back to the page from which an item was opened", () => {
    const back = (address: string) => parentUrl(parseRoute(address), KANBAN_URL);
    expect(back(pickedLineUrl("1-2", "a/b"))).toBe(pickUrl("a/b"));
    expect(back(lineUrl("1-2", { text: "x" }))).toBe("#logs?text=x");
    expect([pickUrl("a", true), pickUrl("a"), MUTED_PICKS_URL, RULES_URL, logsUrl()].map(back)).toEqual([MUTED_PICKS_URL, PICKS_URL, PICKS_URL, PICKS_URL, PICKS_URL]);
    expect([PICKS_URL, serviceUrl("a"), flowUrl("a")].map(back)).toEqual([PIPELINE_URL, PIPELINE_URL, KANBAN_URL]);
  });
});

describe("the page", () => {
  it("uses the language of the browser", () => {
    // The first argument is the user's own choice, which overrides the browser's languages.
    expect(preferredLanguage(null, ["ja-JP", "en"])).toBe("ja");
    expect(preferredLanguage(null, ["fr", "de"])).toBe("en");
    expect(preferredLanguage("en", ["ja"])).toBe("en");
  });

  it("names a cause once for all instances that have it", () => {
    const cause = { code: "crash-loop", todo: "Correct it." };
    const instances = [1, 2].map((number) => ({
      number,
      copy: 1,
      state: "backing-off",
      causes: [{ ...cause, what: `reader-00${number}: exited 1` }],
    }));
    expect(diagnosesOf({ name: "reader", instances })).toEqual([{ code: cause.code, description: "Exited 1", remedy: cause.todo, instanceNumbers: [1, 2] }]);
  });

  it("truncates long values", () => {
    expect(displayValue({ a: [1] })).toBe('{"a":[1]}');
    expect(displayValue("x".repeat(5_000)).length).toBeLessThan(500);
  });

  it("validates metadata before sending it, and lists the routing keys that lead to a service", () => {
    // The result is null for a JSON object, "" for other JSON, and the parser's message for invalid JSON.
    expect(validateMetadata('{"a": 12345678901234567890}')).toBeNull();
    expect(["[1]", "null", "1"].map(validateMetadata)).toEqual(["", "", ""]);
    expect(validateMetadata('{"a": }')).toContain("JSON");
    const next = { default: ["b"], alert: ["c", "b"] };
    expect(connectionKeysTo("b", [{ name: "a", instances: [], nextService: next }])).toEqual(["alert", "default"]);
  });

  it("formats durations briefly", () => {
    expect([0.056, 7.96, 142.4, 1_440, 61_000].map(en.format.shortDuration)).toEqual(["0.06 ms", "8 ms", "142 ms", "1.4 s", "61 s"]);
  });

  it("measures a flow's age with the clock that stamped it", () => {
    const times = { sent: "2001-01-01T00:00:00Z", entered: null, left: null, hopMs: null, workMs: null };
    const hop = { id: "a", flow: "a", parents: [], service: "camera", number: 1, key: "default", toDevice: "", metadata: {}, files: 0, ...times };
    const services = [{ name: "camera", instances: [], nextService: { default: ["counter"] } }];
    const line = timelineOf({ flow: "a", hops: [hop], complete: true }, services, [], Date.parse("2001-01-01T00:00:05Z"));
    expect(pageHeadline(line, en).detail).toBe("Sent 5 s ago.");
  });

  it("rounds rates so that they do not flicker", () => {
    expect([0.2, 1.96, 19.8, 94.2, 1234.5].map(en.format.rate)).toEqual(["0.2/s", "2/s", "20/s", "94/s", "1,235/s"]);
  });

  it("waits longer after each failure, up to a limit", () => {
    expect([1, 2, 3, 9].map(retryDelayMs)).toEqual([1_000, 2_000, 4_000, 15_000]);
  });
});

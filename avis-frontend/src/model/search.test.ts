import { describe, expect, it } from "vitest";
import { payloadsOf, metadataRowsOf, summarizeMetadata } from "./metadata";
import { isEmptySearch, fromDateTimeInput, isKanbanId, matchingNames, toApiQuery, toSearchQuery, parseKanbanSearch, toDateTimeInput } from "./search";

// Tests the search for kanban (messages), and the display of their JSON metadata. "aion-payloads" lists a message's
// binary attachments.

describe("a search", () => {
  it("has the same form in the URL and in the API call", () => {
    const search = parseKanbanSearch("service=a%26b&text=%20x%20&other=1");
    expect(search).toEqual({ text: "x", service: "a&b", key: "", from: "", to: "" });
    expect(toSearchQuery(search)).toBe("text=x&service=a%26b");
    expect(parseKanbanSearch(toSearchQuery(search))).toEqual(search);
    expect(isEmptySearch(parseKanbanSearch(""))).toBe(true);
  });

  it("converts times to and from the local input format", () => {
    expect(fromDateTimeInput(toDateTimeInput("2026-12-20T09:15:00.000Z"))).toBe("2026-12-20T09:15:00.000Z");
    expect([toDateTimeInput("x"), fromDateTimeInput("")]).toEqual(["", ""]);
  });

  it("recognizes a kanban id", () => {
    expect(isKanbanId(" 01a292c2-b954-7b45-abc5-ea0b9a21658d")).toBe(true);
    expect(isKanbanId("01a292c2")).toBe(false);
  });
});

describe("metadata", () => {
  const metadata = { rates: { "cpu.busy": 0.9047619047619048, list: [1, 2] }, name: "a", "aion-payloads": { image: { bytes: 5, in: "cache" }, bad: 1 } };

  it("is shown in rows, with nested values indented", () => {
    expect(metadataRowsOf(metadata).rows.slice(0, 4).map(({ name, depth }) => [name, depth])).toEqual([
      ["rates", 0],
      ["cpu.busy", 1],
      ["list", 1],
      ["name", 0],
    ]);
    const many = Object.fromEntries(Array.from({ length: 5_000 }, (_, index) => [`k${index}`, index]));
    expect(metadataRowsOf(many)).toMatchObject({ hasMore: true, rows: { length: 100 } });
  });

  it("is abbreviated in a list", () => {
    expect(summarizeMetadata(metadata)).toBe("cpu.busy 0.90476, list [1,2], name a");
    expect(summarizeMetadata({ text: "x".repeat(9_000) }).length).toBeLessThan(200);
  });

  it("names payloads", () => {
    expect(payloadsOf(metadata)).toEqual([{ name: "image", bytes: 5 }]);
    expect(payloadsOf({ "aion-payloads": "x" })).toEqual([]);
  });
});

it("finds a service by its whole name before those whose names contain it", () => {
  expect(matchingNames(" Press", ["compress", "press-2", "camera", "press"])).toEqual(["press", "press-2", "compress"]);
  expect(matchingNames("", ["press"])).toEqual([]);
});

describe("a range such as the last 15 minutes", () => {
  it("counts back from the end time", () => {
    expect(decodeURIComponent(toApiQuery({ from: "15m", to: "2026-12-20T09:15:00.000Z" }))).toBe("from=2026-12-20T09:00:00.000Z&to=2026-12-20T09:15:00.000Z");
  });

  it.each([{ from: "15m" }, { from: "2h", to: "1h" }, { from: "yesterday", to: "2026-12-20T09:15:00Z" }, { to: "2026-12-20T09:15:00Z" }])("is left to AION in %o", (search) => {
    expect(toApiQuery(search)).toBe(toSearchQuery(search));
  });

  it.each(["15m", "1h", "24h", "7d"])("leaves the field for the start time empty: %s", (range) => {
    expect(toDateTimeInput(range)).toBe("");
  });
});

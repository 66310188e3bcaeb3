import { expect, it } from "vitest";
import { groupsByReason, plainStackTrace, withoutRemoved } from "./parked";

// Tests the list of dead letters ("parked" kanban, or messages).

it("shows a resent kanban again if it fails again", () => {
  // "a" was resent, so responses that arrive until the time 5,000 must not show it.
  const gone = new Map([["a", 5_000]]);
  const shown = (time: number) => withoutRemoved([{ id: "a" }, { id: "b" }], gone, time).map(({ id }) => id);
  expect([shown(4_000), shown(5_000), shown(5_001)]).toEqual([["b"], ["b"], ["a", "b"]]);
});

it("groups reasons that differ only in ids, numbers and earlier output, the most frequent first", () => {
  const dead = (reason: string, service = "reader") => ({ service, from: "", reason });
  const groups = groupsByReason([
    dead("KeyError: 'label'"),
    dead("no answer for bottle 17 within 0.5 s (0191e4a2-7c1b-7f00-8abc-0123456789ab)"),
    dead("no answer for bottle 2041 within 10 s (0191e4a2-ffff-7f00-8abc-aaaaaaaaaaaa)"),
    dead("KeyError: 'label'", "recorder"),
    dead("KeyError: 'batch'"),
    ...["start", "start | loading", "again"].map((lines) => dead(`exited 1; last lines: ${lines} | no model`)),
  ]);
  expect(groups.map(({ count }) => count)).toEqual([3, 2, 1, 1, 1]);
  expect(groups[0]).toMatchObject({ owner: "reader", reason: "exited 1: no model" });
});

it("collects a plain-text stack trace from the lines of one instance, up to the dead letter", () => {
  const first = { id: "2", number: 1, text: "the handler failed on kanban k1 of flow f1" };
  const context = [
    { id: "1", number: 1, text: "kanban k1 of flow f1 failed, attempt 4" },
    first,
    { id: "3", number: 1, text: "\tat shop.Stock.reserve(Stock.java:31)" },
    { id: "4", number: 2, text: "a line of another instance" },
    { id: "5", number: 1, text: "Caused by: java.io.IOException" },
    { id: "6", number: 1, text: "kanban k1 of flow f1 is dead-lettered" },
    { id: "7", number: 1, text: "a later line" },
  ];
  const trace = `${first.text}\n\tat shop.Stock.reserve(Stock.java:31)\nCaused by: java.io.IOException`;
  expect(plainStackTrace(first, context, "k1")).toBe(trace);
  expect(plainStackTrace(first, context.slice(0, 5), "k1")).toBe(trace);
});

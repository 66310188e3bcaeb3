import type { ShowAlarm } from "@aion/page";
import { expect, it } from "vitest";
import { byUrgency } from "./alarms";
import { inOrder } from "./things";

const alarm = (by: string, more: Partial<ShowAlarm>): ShowAlarm => ({ id: by, service: "warm", text: "", by, since: 0, priority: "high", cleared: false, ...more });
const alarms = [alarm("a", { cleared: true }), alarm("b", { seen: { at: 10_000, user: "" } }), alarm("c", { seen: { at: 12_000, user: "" } }), alarm("d", { priority: "low" })];

it("lists an unseen alarm before a seen one of any priority", () => {
  expect([...alarms].sort(byUrgency).map(({ by }) => by)).toEqual(["d", "b", "c", "a"]);
});

it("moves seen rows down only when the person has stopped tapping", () => {
  const things = [{ name: "0", states: [], alarms: [] }, ...alarms.map((one) => ({ name: one.by, states: [], alarms: [one] }))];
  const rows = (now: number) => inOrder({ kind: "rows", field: "", label: "", items: [], full: false, things }, now).map(({ name }) => name);
  expect(rows(14_000)).toEqual(["b", "c", "d", "a", "0"]);
  expect(rows(15_000)).toEqual(["d", "b", "c", "a", "0"]);
});

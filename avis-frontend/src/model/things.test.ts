import type { ShowAlarm } from "@aion/page";
import { expect, it } from "vitest";
import { byUrgency } from "./alarms";
import { sortThings, unacknowledgedIds } from "./things";

// Tests the order and acknowledgement of alarms on a dashboard. A "thing" is the item, such as a machine, that one row
// shows. "Seen" means acknowledged, and "shelved" temporarily suppressed.

const alarm = (by: string, more: Partial<ShowAlarm>): ShowAlarm => ({ id: by, service: "warm", text: "", by, since: 0, priority: "high", cleared: false, ...more });
const alarms = [alarm("a", { cleared: true }), alarm("b", { seen: { at: 10_000, user: "" } }), alarm("c", { seen: { at: 12_000, user: "" } }), alarm("d", { priority: "low" })];

it("lists an unseen alarm before a seen one of any priority", () => {
  expect([...alarms].sort(byUrgency).map(({ by }) => by)).toEqual(["d", "b", "c", "a"]);
});

it("offers Seen for all unseen alarms on the screen, but not for those of other things while one is open", () => {
  const [one, two] = ["x", "y"].map((name) => ({ name, states: [], alarms: [alarm(name, {})] }));
  const rows = { kind: "rows" as const, field: "", label: "", items: [], full: false, things: [one, two].flatMap((thing) => thing ?? []) };
  const shelved = alarm("s", { shelved: { to: 0, user: "", reason: "" } });
  const show = { title: "", items: [rows], alarms: [...alarms.slice(1), alarm("y", { thing: "y" })], inactive: [...alarms.slice(0, 1), shelved] };
  expect(unacknowledgedIds(show)).toEqual(["d", "a", "x", "y"]);
  expect(unacknowledgedIds(show, one)).toEqual(["d", "a", "x"]);
});

it("moves seen rows down only after the user has stopped tapping", () => {
  const things = [{ name: "0", states: [], alarms: [] }, ...alarms.map((one) => ({ name: one.by, states: [], alarms: [one] }))];
  const rows = (now: number) => sortThings({ kind: "rows", field: "", label: "", items: [], full: false, things }, now).map(({ name }) => name);
  // The last acknowledgement was at 12 s, and rows stay in place for 3 s after it.
  expect(rows(14_000)).toEqual(["b", "c", "d", "a", "0"]);
  expect(rows(15_000)).toEqual(["d", "b", "c", "a", "0"]);
});

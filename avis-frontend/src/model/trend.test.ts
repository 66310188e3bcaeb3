import { afterEach, expect, it } from "vitest";
import { ja } from "../words/ja";
import { toPlantIso, setTimeZone, parseLocalInput } from "../words/plantTime";
import { alarmText } from "./alarms";
import { placeLabels, timeTicks, valueAxis } from "./axes";
import { alarmCsvRow, isDuring, neededFrom, toPastAlarms } from "./pastAlarms";
import { csvPage, labelledLimitsOf, parseTimeParams, machineOf, zoomAndPan, timeRangeOf, toTimeParams, alarmTrendUrl, parseTrendParams } from "./trend";
import { nextPart, pointAt, runsOf, statisticsOf, withPart } from "./trendLine";

// Tests trend charts and the alarm history. Times are in epoch milliseconds. A tag is one named value of a machine (a
// "thing"). A line is loaded in parts, newest first: `reached` is the earliest time that a part covers, `step` is its
// bucket size, and `held` means that a value lasts until the next one. "seen" means acknowledged.

const point = (at: number, mean: number, more = {}) => ({ at, min: mean, mean, max: mean, gap: false, ...more });
const part = { unit: "", points: [], from: 0, to: 1_000_000, reached: 0, step: 500, held: false, oldest: 0, now: 1_000_000, events: [], limits: [] };

afterEach(() => setTimeZone(undefined));

it("opens an alarm's tag 15 minutes before it, whatever the names contain", () => {
  const tag = { service: "plcs", by: "machine.name", thing: "炉 #1&2", field: "a=b?" };
  expect(parseTrendParams(alarmTrendUrl({ ...tag, raised: 1_000_000 }))).toMatchObject({ ...tag, second: "", from: 100_000, to: 1_900_000 });
  expect(parseTrendParams("#0=plc-07")).toBeNull();
});

it("zooms around a point, and follows the current time once the range reaches it", () => {
  // `zoomAndPan` takes a factor, an anchor from 0 to 1, and a shift in widths. `toTimeParams` takes the current time,
  // and returns only a `span` for a range that follows it.
  const times = { from: 100_000, to: 200_000 };
  expect(toTimeParams(zoomAndPan(times, 0.5, 0.5), 900_000)).toEqual({ from: 125_000, to: 175_000, span: 0 });
  expect(timeRangeOf(toTimeParams(zoomAndPan(times, 0.5, 1), 200_000), 900_000)).toEqual({ from: 850_000, to: 900_000 });
  expect(toTimeParams(zoomAndPan(times, 1, 0.5, 0.5), 220_000)).toEqual({ from: 0, to: 0, span: 100_000 });
});

it("loads the rest of a range, then its newest minute, and later the whole range again", () => {
  const range = { from: 0, to: 1_000_000 };
  // The first response reaches back only to 600_000, so the next request is for the older rest.
  const newer = withPart(undefined, "a", { ...part, reached: 600_000, points: [point(700_000, 2), point(990_000, 3)] }, range);
  expect(nextPart(newer, range, 1_000_000)).toEqual({ from: 0, to: 600_000, step: 500 });
  const whole = withPart(newer, "a", { ...part, to: 600_000, points: [point(5, 1)] }, range);
  // 3 s later, only the last minute is loaded again, and replaces that minute's points.
  expect(nextPart(whole, range, 1_003_000)?.from).toBe(940_000);
  expect(withPart(whole, "a", { ...part, from: 940_000, reached: 940_000, points: [point(990_000, 4)] }, range).points.map(({ mean }) => mean)).toEqual([1, 2, 4]);
  // After more than a minute, the whole range is due.
  expect(nextPart(whole, range, 1_061_000)?.from).toBe(0);
});

it("requests steps of whole minutes for ranges above two hours", () => {
  // A step is a 2,000th of the range, rounded up.
  expect([2, 8, 168].map((hours) => nextPart(undefined, { from: 0, to: hours * 3_600_000 }, 0)?.step)).toEqual([3_600, 60_000, 360_000]);
});

it("weighs a mean by readings, or by time if values hold, and shows nothing in a gap", () => {
  const points = [point(0, 10, { count: 1, duration: 9_000 }), point(9_000, 20, { count: 2, duration: 1_000 }), point(9_999, 20), point(50_000, 0, { gap: true, state: "ERR" })];
  // By readings: (10 + 3 * 20) / 4. By time: 9 s at 10 and 1 s at 20.
  expect(statisticsOf({ ...part, points }, part)).toEqual({ min: 10, mean: 17.5, max: 20 });
  expect(statisticsOf({ ...part, points, held: true }, part)?.mean).toBeCloseTo(11);
  // The text "ERR" is not drawn, so the line is one piece. At 30_000, no value holds any more.
  expect(runsOf({ ...part, points })).toHaveLength(1);
  expect([8_000, 30_000].map((at) => pointAt({ ...part, points, held: true }, at, 10)?.mean)).toEqual([10, undefined]);
});

it("counts a held value once across two parts, and not in a gap or before the range", () => {
  const range = { from: 10_000, to: 100_000 };
  const older = withPart(undefined, "kw", { ...part, held: true, to: 70_000, points: [point(0, 100, { duration: 20_000 }), point(40_000, 0, { gap: true, duration: 30_000 })] }, range);
  const line = withPart(older, "kw", { ...part, held: true, from: 60_000, reached: 60_000, to: 100_000, points: [point(60_000, 0, { count: 0, duration: 20_000 })] }, range);
  // 10 s at 100 kW and 40 s at 0 kW.
  expect(statisticsOf(line, range)).toEqual({ min: 0, mean: 20, max: 100 });
});

it.each([[29.8, 104.6], [0, 0], [-5, -5], [4_294_967_290, 4_294_967_295], [0, 3.4e38], [-1e300, 1e300], [1e-9, 3e-9], [2 ** 63, 2 ** 63 + 2_048], [0.1, 0.7]])("has an axis for %d to %d", (low, high) => {
  const { labels, fractionOf } = valueAxis([low, high], "en");
  // An axis always has six labels, which must differ. `fractionOf` is a value's position on it, from 0 to 1.
  expect(new Set(labels).size).toBe(6);
  expect(fractionOf(low)).toBeGreaterThanOrEqual(0);
  expect(fractionOf(high)).toBeLessThanOrEqual(1);
});

it("tells the two halves of a repeated hour apart, and has round times in any zone", () => {
  const labels = (from: string, to: string) => timeTicks({ from: parseLocalInput(from), to: parseLocalInput(to, true) }, 4).ticks.map((at) => ja.format.timeOrDate(at, at));
  // Berlin repeats 02:00 on 25 October, and skips it on 29 March. `true` selects the later of two equal local times.
  setTimeZone("Europe/Berlin");
  expect(labels("2026-10-25T01:00", "2026-10-25T03:00")).toEqual(["01:00", "02:00 +02:00", "02:00 +01:00", "03:00"]);
  expect(labels("2026-03-29T01:00", "2026-03-29T05:00")).toEqual(["01:00", "03:00", "04:00", "05:00"]);
  expect(toPlantIso(parseLocalInput("2026-10-25T02:30", true))).toBe("2026-10-25T02:30:00.000+01:00");
  setTimeZone("America/St_Johns");
  expect(labels("2026-01-01T22:10", "2026-01-02T01:10")).toEqual(["23:00", "00:00", "01:00"]);
  expect(toPlantIso(Date.parse("2026-01-01T12:00Z"))).toBe("2026-01-01T08:30:00.000-03:30");
});

it("joins the events of an alarm, and puts a late one at the time of its readings", () => {
  // `since` identifies the alarm, `at` is when the event was logged, and `raised` is the time of its reading.
  const event = (state: "raised" | "cleared", since: number, at: number, raised: number, value: string) => ({ id: "", service: "limits", by: "a", text: "", user: "", reason: "", state, since, at, trend: { service: "plcs", by: "", thing: "a", field: "heat", raised, value } });
  // Three alarms: a normal one, one logged late at 90 for readings at 10 and 20, and one of which only the end is known.
  expect(toPastAlarms([event("cleared", 50, 60, 50, "70"), event("raised", 50, 50, 50, "95"), event("cleared", 90, 90, 20, "1"), event("raised", 90, 90, 10, "99"), event("cleared", 5, 7, 5, "3")])).toMatchObject([
    { since: 50, until: 60, value: "95" },
    { since: 10, until: 20, value: "99" },
    { since: 5, until: 7, value: "" },
  ]);
});

const alarmEvent = (by: string, state: "raised" | "cleared" | "seen", since: number, at: number, more = {}) => ({ id: "", service: "hot", by, machine: by, text: "Too hot", user: "", reason: "", state, since, at, trend: null, ...more });

it("lists alarms that began before the range, and shows one as raised only if AION confirms it", () => {
  // `alarmEvent` takes a name, state, start and log time. `toPastAlarms` takes the logged events and the alarms that are raised
  // now. "lost" has no end in the log, and is not raised now.
  const logged = [alarmEvent("lost", "raised", 900, 900), alarmEvent("over", "cleared", 300, 600)];
  const alarms = toPastAlarms(logged, [alarmEvent("old", "raised", 100, 100), alarmEvent("old", "seen", 100, 150)]);
  expect(alarms.filter((alarm) => isDuring(alarm, { from: 500, to: 1_000 })).map(({ by, status, seen }) => [by, status, seen?.at])).toEqual([["lost", "unknown", undefined], ["over", "cleared", undefined], ["old", "raised", 150]]);
  // A range that overlaps "over" needs the log back to that alarm's start at 300, to find an acknowledgement.
  expect([500, 700].map((from) => neededFrom(alarms, from))).toEqual([300, 700]);
});

it("writes an alarm's texts to CSV as text", () => {
  setTimeZone("UTC");
  // A leading apostrophe keeps a spreadsheet from evaluating a cell that starts with =, - or @.
  const texts = { text: '=HYPERLINK("x"),\nnow', priority: "high" };
  const rows = toPastAlarms([alarmEvent("-a", "raised", 0, 0, texts), alarmEvent("-a", "seen", 0, 1_000, { user: "@kim" }), alarmEvent("-a", "cleared", 0, 2_500)]).map((alarm) => alarmCsvRow(alarm, 9_000));
  expect(rows).toEqual([`"high","'-a","'=HYPERLINK(""x""),\nnow","'-a","hot",,${toPlantIso(0)},${toPlantIso(2_500)},cleared,2.5,${toPlantIso(1_000)},"'@kim",,`]);
});

it("takes an alarm's value and limit from the log rather than from the list of raised alarms", () => {
  const cause = (value: string, limit: string) => ({ limit, trend: { service: "fridge", by: "", thing: "a", field: "temp", raised: 0, value } });
  const alarms = toPastAlarms([alarmEvent("a", "raised", 0, 600, cause("-9.5", "H -18"))], [alarmEvent("a", "raised", 0, 0, cause("", ""))]);
  expect(alarms.map((alarm) => alarmCsvRow(alarm, 9_000))).toEqual([expect.stringMatching(/"hot",-9\.5,.*,-18,H$/)]);
});

it("shows an alarm that rings again after its shelving as not yet seen", () => {
  const events = (["raised", "seen", "shelved", "unshelved", "raised", "seen"] as const).map((state, at) => ({ ...alarmEvent("a", "raised", 0, at), state }));
  expect([3, 5, 6].map((count) => toPastAlarms(events.slice(0, count))[0]?.seen?.at)).toEqual([1, undefined, 5]);
});

it("reads the range of the alarm history from both kinds of URL", () => {
  // The percent-encoded "&to=1" and "?" belong to a name, and must not be read as parameters.
  expect(["#alarms=a%26to%3D1&from=5&to=9", "#alarm-history/a%3F?from=5&to=9"].map(parseTimeParams)).toEqual([{ from: 5, to: 9, span: 0 }, { from: 5, to: 9, span: 0 }]);
});

it("names limits by their level, and puts close labels side by side", () => {
  // H and L are high and low limits, and HH and LL those of the trip level. A label is "at" its x position in pixels.
  const limits = [{ low: 5, high: 80 }, { low: 1, high: 95, level: "trip" }, { low: null, high: 80 }, { low: null, high: 82 }];
  expect(placeLabels(labelledLimitsOf({ unit: "", limits }), (value) => 220 - 2 * value, 10).map(({ label, x }) => `${label} at ${x}`)).toEqual(["HH 95 at 8", "H 82 at 8", "H 80 at 56", "L 5 at 8", "LL 1 at 46"]);
});

it("shows enough digits to tell close values apart", () => {
  const extremes = { min: 1000.0001, max: 1000.0003 };
  expect([1000.0001, 1000.0002000001, 1000.0003].map((value) => ja.format.measurement(value, extremes))).toEqual(["1,000.0001", "1,000.0002", "1,000.0003"]);
  expect([55.123456, 0, 123_456.7].map((value) => ja.format.measurement(value, { min: 0, max: 200_000 }))).toEqual(["55.123", "0", "123,457"]);
});

it("names the machine of each form of source", () => {
  // A machine's name, or else its source and unit. The source defaults to the service, "plcs".
  const machines = [{ name: 7 }, { unit: "left" }, { source: "ovens", unit: "left" }, "m1", null];
  expect(machines.map((machine) => machineOf("plcs", { machine }).thing)).toEqual(["7", "plcs/left", "ovens/left", "plcs", "plcs"]);
});

it("writes names to CSV as text and numbers as numbers", () => {
  setTimeZone("Asia/Tokyo");
  const points = [0, 1_000].map((at) => ({ at, min: -1.5, mean: -1.5, max: -1.5, gap: false }));
  const trend = { field: '=a,"b"', unit: "°C", points, from: 0, to: 2_000, reached: 500, step: 0, held: false, oldest: 0, now: 0, events: [], limits: [] };
  // The point at 0 lies before `reached`, and is left for the next request.
  expect(csvPage("炉", [trend])).toEqual({ reached: 500, rows: [`1970-01-01T09:00:01.000+09:00,"炉","'=a,""b""",-1.5,"°C"`] });
  // A response that covers no time at all would make the export loop forever.
  expect(() => csvPage("炉", [{ ...trend, reached: 2_000 }])).toThrow("too slowly");
});

it("translates the default text of an alarm, but not a user's own text", () => {
  // `by` names what the alarm is about. It is appended if a translated text does not mention it.
  expect(alarmText({ text: "p1, heat is below -0.5", by: "p1, heat, trip" }, ja)).toBe("p1, heat が下限 -0.5 未満");
  expect(alarmText({ text: "No kanban for 30s", by: "f07" }, ja)).toBe("30s の間かんばんが届いていません (f07)");
  expect(alarmText({ text: "Pressure is above 180", by: "" }, ja)).toBe("Pressure is above 180");
});

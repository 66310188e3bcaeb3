import { readFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { accessible, send, token } from "./aion";

// Tests trend charts and the alarm history on screens (dashboards generated from services.yml) and in AION's own UI,
// against a running AION. A tag is one named value of a PLC, and "seen" means acknowledged. e2e/limits.csv gives the
// tags current1 to current20 a low limit of 5 and a high limit of 75. The tests run in order and build on each other's
// readings.

const port = Number(process.env.PAGE_PORT) + 2;
const [plant, plain] = [`http://127.0.0.1:${port}/`, `http://127.0.0.1:${port + 1}/`];
const api = (method: string, path: string, body: string | null = null, type = "text/plain") =>
  fetch(`${process.env.AION_URL}/api/${path}`, { method, body, headers: { Authorization: `Bearer ${token()}`, "Content-Type": type } });

/** The screen `plant` has the item `tags`, which lets it read all values of `plcs`. The screen `plain` does not. */
const PLANT = `
  plcs:
    readyMade: {compute: {where: "true"}}
    nextService: {default: [{name: limits}]}
  ovens:
    readyMade: {window: {every: 5s, by: machine.name, fields: {heat: [max]}}}
    nextService: {default: [{name: oven-hot}]}
  oven-hot:
    readyMade: {alarm: {when: heat.max > 80, text: "=Too hot", priority: high}}
  limits:
    readyMade: {alarm: {limits: limits.csv}}
timeZone: Asia/Tokyo
pages:
  plant:
    port: ${port}
    access: open
    title: Plant
    show: [{rows: machine.name, label: PLC, show: [{tags: plcs}, {value: plcs.current1}, {value: plcs.current2}, {value: plcs.current17, unit: A}, {alarms: [limits]}]}]
  plain: {port: ${port + 1}, access: open, show: [{rows: machine.name, show: [{curve: plcs.current1}, {alarms: [limits]}]}]}
`;

let original = "";
/**
 * Sends a PLC's reading: `all` for each of its 20 currents, overridden by `others`. `facts` extend the field `machine`.
 */
const report = (name: string, all: number, others = {}, facts = {}) =>
  send("plcs", 1, { ...Object.fromEntries(Array.from({ length: 20 }, (_, place) => [`current${place + 1}`, all])), ...others, machine: { name, partial: false, ...facts } });
const inTokyo = (at: number) => new Date(at + 9 * 3_600_000).toISOString().slice(0, 16);
/** Asserts that a chart with this accessible name is visible. */
const expectChart = (page: Page, name: string) => expect(page.getByRole("img", { name })).toBeVisible();

test.describe.configure({ mode: "serial" });
test.use({ viewport: { width: 1440, height: 900 } });

test.beforeAll(async () => {
  original = await (await api("GET", "file")).text();
  const applied = await api("PUT", "file", original + PLANT);
  expect(applied.status, await applied.text()).toBe(200);
  await expect(async () => {
    await fetch(plain);
    await report("plc-02", 10);
  }).toPass();
  await report("plc-01", 40);
  await report("plc-01", 41, { current17: 90.5 });
});

test.afterAll(() => api("PUT", "file", original));

test("a screen without `tags` reveals no other fields", async ({ page }) => {
  await page.goto(plain);
  await expect(page.locator(".raised")).toContainText("current17 is above 75");
  await expect(page.getByRole("link", { name: "current17" })).toHaveCount(0);
  await expect(page.locator("main")).not.toContainText("90.5");
  await page.getByRole("link", { name: "Alarm history" }).click();
  await expect(page.locator(".past-alarms")).toContainText("current17 is above 75");
  expect(await (await fetch(`${plain}aion/alarms`)).text()).not.toContain("90.5");
  expect((await fetch(`${plain}aion/trend/plcs?field=current17&thing=plc-01`)).status).toBe(403);
  // Even with `tags`, the fields below `machine` are not readable.
  expect((await fetch(`${plant}aion/trend/plcs?field=machine.minor.current17`)).status).toBe(403);
  for (const call of ["trend", "tags"]) expect((await fetch(`${plain}aion/${call}/plcs?field=current1&thing=plc-01`)).status).toBe(403);
});

test("one tap leads from an alarm to its trend, which a user can extend, download and share", async ({ page }) => {
  await page.goto(plant);
  await expect(page.locator(".in-alarm")).toHaveText(/^90.5 A/);
  await expect(page.locator(".raised")).toContainText("Measured 90.5.");
  await page.locator(".thing").getByRole("link", { name: "current17 is above 75" }).click();
  await expectChart(page, "current17: between 40 and 90.5");
  await page.getByRole("button", { name: "Seen" }).click();
  await expect(page.getByText("Seen at").first()).toBeVisible();
  // This reading clears the alarm.
  await report("plc-01", 42, { current3: null });
  await page.getByLabel("Add a tag").selectOption("current2");
  await expect(page.locator(".past-alarms a", { hasText: "current17" })).toHaveText(/ [\d:]+ to [\d:]+\. Seen at [\d:]+\. Measured 90\.5 A\.$/);
  await expect(page.locator(".limit")).toHaveText(["H 75", "L 5"]);
  await page.getByRole("button", { name: "Zoom in" }).click();
  await page.reload();
  await expectChart(page, "current2: between 40 and 42");
  await accessible(page);

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download CSV" }).click();
  const rows = readFileSync(await (await download).path(), "utf8").trim().split("\n");
  // Column 3 has the values of the three readings, alternately for current17 and current2.
  expect(rows.map((row) => row.split(",")[3])).toEqual(["value", "40", "40", "90.5", "41", "42", "42"]);
  expect(rows[1]).toContain("+09:00,");

  // Dragging the plot (`.pointing`) leads to a past range without readings.
  await page.locator(".pointing").dragTo(page.locator(".pointing"), { sourcePosition: { x: 20, y: 50 }, targetPosition: { x: 200, y: 50 } });
  await expectChart(page, "current17: No values in this time range.");
  await expect(page.locator("main")).toContainText("History, in Asia/Tokyo");
  await expect(page.locator("main")).not.toContainText("live,");
  await page.goBack();
  await expectChart(page, "current17: between 40 and 90.5");
});

test("a zoomed trend follows the present in the plant's time, on a tablet with a wrong clock", async ({ page }) => {
  await page.clock.setSystemTime(Date.now() - 5 * 3_600_000);
  await report("plc-03", 20);
  await page.goto(`${plant}#trend?service=plcs&thing=plc-03&field=current1`);
  await expectChart(page, "current1: between 20 and 20");
  await page.locator(".pointing").hover();
  // The wheel zooms to 15 minutes. A pinch from 100 to 300 px then zooms to 5 minutes.
  await page.mouse.wheel(0, -300);
  await expect(page).toHaveURL(/span=900000/);
  const touch = await page.context().newCDPSession(page);
  for (const [type, places] of [["touchStart", [400, 500]], ["touchMove", [400, 700]], ["touchEnd", []]] as const) {
    await touch.send("Input.dispatchTouchEvent", { type, touchPoints: places.map((x, id) => ({ x, y: 450, id })) });
  }
  await expect(page).toHaveURL(/span=300000/);
  await report("plc-03", 30);
  await expectChart(page, "current1: between 20 and 30");
  await expect(async () => expect(await page.locator(".trend h2").first().innerText()).toContain(`live, ${inTokyo(Date.now()).slice(11)}`)).toPass();
});

test("last night's shift, delivered late, is one tap from the alarm history", async ({ page }) => {
  test.slow();
  // An 8-hour shift from 22:00 Tokyo time, with a gap after 3 hours and a peak of 96 A at minute 318.
  const start = Math.floor(Date.now() / 86_400_000 - 1) * 86_400_000 + 13 * 3_600_000;
  for (let minute = 0; minute < 480; minute += 3) {
    const peak = Math.exp(-(((minute - 318) / 20) ** 2));
    const values = { current17: Math.round(420 + 60 * Math.sin(minute / 40) + 480 * peak) / 10, flow: 3 - 2.4 * peak + Math.sin(minute / 9) / 10, pump: peak < 0.3, mode: minute < 90 ? "setup" : "automatic" };
    if (minute < 180 || minute > 210) await report("plc-07", 20, values, { history: true, time: new Date(start + minute * 60_000).toISOString() });
  }
  await page.goto(`${plant}#alarms=`);
  await page.getByLabel("Filter").fill("plc-07");
  await page.getByRole("button", { name: "7 d" }).click();
  await expect(page.locator(".alarm-history")).toContainText("This list reaches back to");
  await accessible(page);
  await expect(page.locator(".past-alarms")).toContainText(/H 75 · Measured [\d.]+ A/);
  await page.locator(".past-alarms a").click();
  // The chart opens around the start of the alarm, and ends just before the peak.
  await expectChart(page, "and 94.9");
  await page.getByRole("button", { name: "Seen" }).click();
  await page.locator(".range").click();
  await page.getByLabel("From").fill(inTokyo(start));
  await page.getByLabel("To", { exact: true }).fill(inTokyo(start + 8 * 3_600_000));
  await page.getByRole("button", { name: "Show" }).click();
  await expect(page.getByRole("button", { name: "8 h" })).toHaveAttribute("aria-pressed", "true");
  for (const tag of ["flow", "pump", "mode"]) await page.getByLabel("Add a tag").selectOption(tag);
  await expectChart(page, "pump: on, off; mode: setup, automatic");
  // 90 minutes of setup, and 354 of automatic outside the gap. The last reading lasts until the end of the range.
  await expect(page.locator(".shares").last()).toHaveText(/automatic 73\.[78] %\s+setup 18\.[78] %\s+no values 7\.5 %/);
  await expect(page.locator(".lane").last().locator(".state")).toHaveCount(2);
  await expect(page.locator(".outage")).toHaveCount(1);
  await expect(page.locator(".alarmed rect")).toHaveCount(1);
  await page.locator(".pointing").hover();
  // The readout for the middle of the shift: time, current17, flow, pump and mode.
  await expect(page.locator(".pointing p")).toHaveText(/0[12]:[\d:]+40.\d A [\d.]+ +onautomatic/);
  await accessible(page);
  if (process.env.PICTURES === "yes") {
    await page.setViewportSize({ width: 1440, height: 1050 });
    await page.locator(".pointing").hover({ position: { x: 860, y: 50 } });
    await page.screenshot({ path: "../docs/images/screen-trend.png", clip: { x: 0, y: 108, width: 1440, height: 870 } });
  }
  await page.setViewportSize({ width: 390, height: 800 });
  await page.emulateMedia({ colorScheme: "dark" });
  await page.screenshot({ path: test.info().outputPath("phone.png"), fullPage: true });
  await accessible(page);
});

test("the legend has the current value of a bit and of a list's element", async ({ page }) => {
  // Only bit 3 of `faults` is set.
  await report("plc-03", 30, { faults: 8, zones: [4, 5] });
  // A partial reading omits unchanged tags, which keep their values. The tag `faults9` does not exist.
  await report("plc-03", 30, {}, { partial: true });
  await page.goto(`${plant}#trend?service=plcs&thing=plc-03&field=faults.3&second=faults bit 2&third=zones[1]&fourth=faults9`);
  await expect(page.locator(".trend td:first-of-type")).toHaveText([/^on/, /^off/, /^5/, /^–/]);
});

test("quick clicks keep one request in flight, and only the last range is loaded", async ({ page }) => {
  const held: (() => Promise<void>)[] = [];
  // Holds back only the first request.
  await page.route("**/aion/trend/**", (route) => (held.push(() => route.continue()) > 1 ? route.continue() : undefined));
  await page.goto(`${plant}#trend?service=plcs&thing=plc-07&field=current17`);
  await expect.poll(() => held.length).toBe(1);
  for (const name of ["1 h", "8 h", "24 h", "7 d"]) await page.getByRole("button", { name }).click();
  await expect(page.getByRole("progressbar")).toBeVisible();
  expect(held).toHaveLength(1);
  const next = page.waitForRequest(/aion\/trend/);
  await held[0]?.();
  // The 7-day range has steps of 6 minutes.
  expect((await next).url()).toContain("step=360000");
  await expectChart(page, "and 96");
});

test("a machine's page lists its tags, and each opens its trend", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto(`${plant}#0=plc-01`);
  await expect(page.locator(".tags .thing")).toHaveCount(20);
  // An earlier test reported current3 as null.
  await expect(page.locator(".tags .thing", { hasText: "bad" })).toContainText("current3");
  // Full-width digits match too. The row then reads "current17" and "42 A".
  await page.getByLabel("Filter").fill("１７");
  await expect(page.locator(".tags .thing")).toHaveText(/^current1742 A low 5, high 75/);
  await accessible(page);
  await page.locator(".tags .thing").click();
  await expectChart(page, "current17: between 40 and 90.5");
  await accessible(page);
});

test("AION's page draws one machine, filters alarms, and audits which one was seen", async ({ page }) => {
  await report("plc-02", 10, { current17: 1, current18: 2 });
  await page.goto("./#alarms");
  await page.getByLabel("Filter").fill("plc-02 current17");
  await page.getByRole("main").getByRole("link", { name: "is below 5" }).click();
  await expectChart(page, "current17: between 1 and 10");
  await accessible(page);
  // A service's panel opens the same chart, and the alarm rule's panel links to the screen.
  await page.goto("./#service/plcs");
  await page.getByTitle("Curve of current17").click();
  await expectChart(page, "current17: between 1 and 10");
  await page.goto("./#service/limits");
  await expect(page.locator(".panel .alarm-line", { hasText: "current18" })).toContainText("Measured 2.");
  await expect(page.getByRole("link", { name: "Screen: Plant", exact: true })).toHaveAttribute("href", plant);
  // The search finds the machine, with its tags and its two alarms.
  await page.getByLabel("Search").fill("PLC-02");
  await page.getByRole("link", { name: "plc-02 (plcs)" }).click();
  await expect(page.locator(".tags .thing")).toHaveCount(20);
  await page.getByRole("link", { name: "Alarm history" }).click();
  await expect(page.locator(".past-alarms a[href]")).toHaveCount(2);
  // The list of messages names the machine too.
  await page.goto("./#kanban?service=plcs");
  await expect(page.locator(".found b").first()).toHaveText("plcs plc-02");

  await api("POST", "board/alarms/seen", JSON.stringify({ service: "limits", value: "plc-02, current17" }), "application/json");
  expect(await (await api("GET", "audit?action=seen")).text()).toContain("limits plc-02, current17");
  // The limits file is also audited.
  expect(await (await api("GET", "audit?action=limit")).text()).toContain("limits.csv");
});

test("on a tablet, the whole chart is in view, with its raised alarm beside it", async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto(`${plant}#trend?service=plcs&by=machine.name&thing=plc-02&field=current18&second=current1`);
  await expectChart(page, "current18: between 2 and 10");
  for (const part of [".trend .curve", ".trend table", ".beside .alarm-line button"]) await expect(page.locator(part).first()).toBeInViewport({ ratio: 1 });
});

for (const locale of ["en", "ja"]) {
  test(`the plot takes at least half the height, and a phone's buttons at most a quarter (${locale})`, async ({ browser }) => {
    const page = await browser.newPage({ locale, viewport: { width: 1366, height: 768 } });
    const box = async (selector: string) => (await page.locator(selector).boundingBox()) ?? { y: NaN, width: NaN, height: NaN };
    await page.goto(`${plant}#trend?service=plcs&by=machine.name&thing=plc-03&field=current1&second=current2&third=faults.3&fourth=faults.2`);
    await expect(page.locator(".lane")).toHaveCount(2);
    await expect(page.locator(".beside")).toBeHidden();
    expect((await box(".pointing")).height).toBeGreaterThanOrEqual(768 / 2);
    await expect(page.locator(".legend tbody")).toBeInViewport({ ratio: 1 });
    await page.setViewportSize({ width: 375, height: 667 });
    const bar = await box(".moves");
    expect(bar.y + bar.height).toBeLessThanOrEqual(667 / 4);
    await page.close();
  });
}

test("the history has a row for each machine's alarm, even if it began before the range", async ({ page }) => {
  const row = (name: string) => page.getByRole("row", { name });
  await Promise.all(["oven-1", "oven-2", "oven-3"].map((name) => send("ovens", 1, { heat: 95, machine: { name } })));
  await page.goto("./#alarm-history/");
  await page.getByLabel("Filter").fill("oven");
  await expect(page.getByText("3 alarms, 3 still raised")).toBeVisible();
  await send("ovens", 1, { heat: 20, machine: { name: "oven-1" } });
  await expect(page.getByText("3 alarms, 2 still raised")).toBeVisible();
  await expect(row("oven-1")).toHaveText(/^Highoven-1=Too hot.*\d+ snot seen$/);
  await accessible(page);

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download CSV" }).click();
  const rows = readFileSync(await (await download).path(), "utf8").trim().split("\n").slice(1);
  // The columns are machine, text and state. The apostrophe keeps a spreadsheet from reading "=Too hot" as a formula.
  expect(rows.map((line) => line.split(",")).map((cells) => [cells[1], cells[2], cells[8]].join(" ")).sort()).toEqual([`"oven-1" "'=Too hot" cleared`, `"oven-2" "'=Too hot" raised`, `"oven-3" "'=Too hot" raised`]);

  // Without any logged event, as after the log's retention, the raised alarms remain.
  await page.route("**/api/pages/alarms*", async (route) => route.fulfill({ json: { ...((await (await route.fetch()).json()) as object), events: [] } }));
  await page.reload();
  await expect(row("oven-2")).toContainText("still raised");
  await page.unrouteAll({ behavior: "ignoreErrors" });
  for (const name of ["oven-2", "oven-3"]) await send("ovens", 1, { heat: 20, machine: { name } });
  await expect(row("oven-3")).not.toContainText("still raised");
  for (const value of ["oven-1", "oven-2", "oven-3"]) await api("POST", "board/alarms/seen", JSON.stringify({ service: "oven-hot", value }), "application/json");
});

test("a screen sounds an unseen alarm, and says so while the browser blocks sound", async ({ page }) => {
  // Chromium allows sound under automation, so the test suspends it as a browser does before the first touch.
  await page.addInitScript(`
    localStorage.setItem("aion.sound", "true");
    window.AudioContext = class extends AudioContext { constructor() { super(); this.suspend(); } };
    window.OscillatorNode = class extends OscillatorNode { start() { super.start(); console.log("beep"); } };`);
  await page.goto(plant);
  await Promise.all([page.waitForEvent("console", (line) => line.text() === "beep"), page.getByRole("button", { name: "blocks sound" }).click()]);
  await expect(page.getByRole("button", { name: "Sound is on" })).toBeVisible();
});

test("500 alarms leave 8 PLCs in view, and are all marked as seen even if the tab closes", async ({ page }) => {
  test.slow();
  // 25 PLCs with 20 tags each, all above the high limit.
  for (let plc = 1; plc <= 25; plc++) await report(`plc-${String(plc).padStart(2, "0")}`, 99);
  await page.goto(plant);
  // Each row shows one of its 20 alarms. In limits.csv, current6 has a high priority.
  await expect(page.getByText("+19 more")).toHaveCount(25);
  await expect(page.locator(".thing").first()).toContainText("current6 is above 75");
  await expect(page.locator(".thing").nth(7)).toBeInViewport({ ratio: 1 });
  await page.getByRole("link", { name: "plc-04", exact: true }).click();
  for (const one of [page.locator(".back"), page.getByRole("button", { name: "Mark all 20" }), page.locator(".values")]) await expect(one).toBeInViewport();
  await page.locator(".back").click();

  const unseen = async () => ((await (await api("GET", "board/alarms")).json()) as { seen: unknown }[]).filter(({ seen }) => !seen).length;
  await page.getByRole("button", { name: "Mark all 500 as seen" }).click();
  await expect.poll(unseen, { intervals: [20] }).toBeLessThan(500);
  await page.close();
  await expect.poll(unseen, { timeout: 120_000 }).toBe(0);
});

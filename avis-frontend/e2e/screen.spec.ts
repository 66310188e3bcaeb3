import { expect, test, type Page } from "@playwright/test";
import { accessible, inEveryLook, send, token } from "./aion";

// Tests a screen (a dashboard generated from services.yml) with its curves (time-series charts), alarms and controls,
// against a running AION. "AION's page" is the administration UI, and "seen" means acknowledged. `inEveryLook` runs a
// test in each colour scheme, language and width.

const url = process.env.AION_URL ?? "";
const port = Number(process.env.PAGE_PORT) + 1;
const screen = `http://127.0.0.1:${port}/`;
const authorized = () => ({ Authorization: `Bearer ${token()}` });
const apply = (body: string) => fetch(`${url}/api/file`, { method: "PUT", body, headers: authorized() });
const ask = async <T>(path: string) => (await (await fetch(`${url}/api/${path}`, { headers: authorized() })).json()) as T;
const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const MINUTE = 60_000;

/** Rules stand in for the machine, so that the test controls the readings. `replay` reports history, as an OPC UA server does. */
const PRESS = `
  replay:
    readyMade: {compute: {split: past, set: {bar: past.bar, oil: past.oil, machine: past.machine}}}
    nextService: {default: [{name: press}]}
  press:
    readyMade: {compute: {key: "$exists(machine) ? 'past' : 'now'"}}
    nextService: {now: [{name: over-limit}], past: [{name: nowhere}]}
  nowhere:
    readyMade: {compute: {where: "false"}}
  over-limit:
    readyMade: {alarm: {when: bar > 180, text: Pressure is above 180 bar}}
  drive:
    readyMade: {compute: {set: {turns: speed * 2}}}
pages:
  press-9:
    port: ${port}
    access: open
    title: Press 9
    show:
      - {alarms: [over-limit]}
      - {curve: press.bar, label: Pressure, unit: bar, limit: 180}
      - {curve: press.oil, label: Oil temperature, unit: °C, limit: 70}
      - {value: press.order, label: Order}
      - {value: drive.turns, label: Turns}
      - {input: drive.speed, label: Speed, unit: /min}
      - {button: Call maintenance, send: {drive: {lamp: true}}}
`;

let original = "";
/** Sends a reading of the press. A pressure above 180 bar raises the alarm. */
const measure = (bar: number, order = "4711-020") => send("press", 1, { bar, oil: 60.3, order, password: "not shown" });

/** Sends historical pressures of 142 to 162 bar, from `first` to `last` minutes ago, `every` minutes apart. */
async function replay(first: number, last: number, every: number) {
  const past = Array.from({ length: (first - last) / every }, (_, step) => ({
    bar: 150 + 8 * Math.sin(step / 40) + 4 * (step % 2),
    oil: 58 + Math.sin(step / 90),
    machine: { history: true, time: new Date(Date.now() - (first - step * every) * MINUTE).toISOString() },
  }));
  await send("replay", 1, { past });
}

/**
 * Returns the milliseconds until both curves are drawn. It clicks and measures inside the page, because Playwright's polling would add
 * delays.
 */
async function openWeek(page: Page) {
  await page.goto(screen, { waitUntil: "commit" });
  return page.evaluate(async () => {
    const frame = () => new Promise(requestAnimationFrame);
    const button = () => [...document.querySelectorAll("button")].find(({ textContent }) => textContent === "7 days");
    const answers = () => performance.getEntriesByType("resource").filter(({ name }) => name.includes("span=604800000"));
    while (!button()) await frame();
    button()?.click();
    while (answers().length < 2 || document.querySelectorAll(".curve canvas").length < 2) await frame();
    await frame();
    return Math.round(performance.now());
  });
}

test.beforeAll(async () => {
  original = await (await fetch(`${url}/api/file`, { headers: authorized() })).text();
  const applied = await apply(original + PRESS);
  expect(applied.status, await applied.text()).toBe(200);
  await expect(async () => {
    await measure(150);
    expect((await ask<{ points?: unknown[] }>("curve?service=press&field=bar")).points?.length).toBeGreaterThan(0);
  }).toPass();
  // A week with a value every 10 minutes, and then the last hour with one every 2.5 s. Two gaps remain.
  await replay(7 * 24 * 60, 80, 10);
  await replay(60, 38, 1 / 24);
  await replay(35, 0, 1 / 24);
});

test.afterAll(async () => {
  await apply(original);
});

test("draws a curve of 7 days, and shows only what `show` names", async ({ page, browser }) => {
  await expect.poll(async () => (await ask<{ points: unknown[] }>("curve?service=press&field=bar&span=604800000")).points.length).toBeGreaterThan(1_000);
  await measure(150, "<b>4711-020</b>");
  const frames: string[] = [];
  page.on("websocket", (socket) => socket.on("framereceived", ({ payload }) => frames.push(payload.toString())));
  const times = [await openWeek(page)];
  while (times.length < 5) {
    const uncached = await browser.newPage();
    times.push(await openWeek(uncached));
    await uncached.close();
  }
  console.log(`figure: from the address to a screen with two curves of 7 days, five times: ${times.join(", ")} ms`);
  await expect(page.getByRole("img", { name: /^Pressure: between 142(\.\d+)? and 16[12]/ })).toBeVisible();
  await expect(headline(page)).toHaveText("No alarm.");
  await expect(page.getByRole("definition").first()).toContainText("<b>4711-020</b>");
  await expect(page.getByRole("definition").last()).toContainText("no value");
  // The readings' field `password` never reaches the browser, and the screen cannot send arbitrary messages.
  expect(frames.join()).not.toContain("not shown");
  expect((await page.request.post(`${screen}aion/send/drive`, { data: { metadata: { speed: 9_999 } } })).status()).toBe(403);
});

test("a control says whether its write arrived, without a mouse", async ({ page }) => {
  await page.goto(screen);
  const [speed, lamp] = [page.getByRole("status").first(), page.getByRole("status").last()];
  await page.getByRole("textbox", { name: "Speed" }).pressSequentially("1,500\n");
  await expect(speed).toHaveText("Type a number, without separators.");
  // Full-width digits are accepted.
  await page.getByRole("textbox", { name: "Speed" }).fill("９００");
  await page.keyboard.press("Enter");
  await expect(speed).toHaveText(/^Written at \d\d:\d\d:\d\d$/);
  // `drive` doubles the speed of 900. It fails on the button's message, which has no speed.
  await expect(page.getByRole("definition").last()).toContainText("1,800");
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await expect(lamp).toHaveText(/^Refused at .*speed/);
  // Deletes the failed message from the dead-letter queue, which other tests check.
  const [refused] = (await ask<{ id: string; service: string }[]>("dead")).filter(({ service }) => service === "drive");
  await fetch(`${url}/api/dead/${refused?.id}`, { method: "DELETE", headers: authorized() });
});

test("without a connection, values are marked as stale and controls are disabled", async ({ page }) => {
  let [connected, cut] = [true, () => Promise.resolve()];
  await page.routeWebSocket("**/aion/socket", (route) => {
    cut = () => route.close();
    if (connected) route.connectToServer();
    else void cut();
  });
  await measure(150);
  await page.goto(screen);
  await expect(page.getByRole("button", { name: "Call maintenance" })).toBeEnabled();
  connected = false;
  await cut();
  await expect(headline(page)).toContainText("There is no connection at the moment.");
  await expect(page.getByRole("button", { name: "Call maintenance" })).toBeDisabled();
  await expect(page.locator(".value.stale")).toHaveText([/\d s old$/, /\d s old$/]);
});

test("an alarm becomes the headline of the screen and of AION's page, and all screens learn that it was seen", async ({ page, context }) => {
  await page.goto("./");
  const [one, other] = [await context.newPage(), await context.newPage()];
  await Promise.all([one.goto(screen), other.goto(screen)]);
  await measure(190.2);
  await expect(headline(page)).toContainText("Pressure is above 180 bar.");
  await expect(headline(one)).toHaveText(/^Pressure is above 180 bar since \d\d:\d\d, for \d+ s\. Measured 190\.2\.$/);
  await one.getByRole("button", { name: "Seen" }).press("Enter");
  await expect(headline(other)).toContainText(/Seen at \d\d:\d\d\./);
  await measure(150);
  await expect(headline(other)).toHaveText("No alarm.");
});

inEveryLook("the screen is accessible", async (page) => {
  if (page.url() !== screen) await page.goto(screen);
  await expect(async () => {
    await measure(190.2);
    await expect(page.locator(".value.alarm")).toContainText("190.2", { timeout: 3_000 });
  }).toPass();
  await expect(page.locator(".curve canvas")).toHaveCount(2);
  await accessible(page);
});

test("a click on a number in AION's page draws its curve", async ({ page }) => {
  await measure(151);
  await page.goto("./#service/press");
  await page.getByTitle("Curve of bar").click();
  await page.getByRole("button", { name: "7 days" }).click();
  await expect(page.getByRole("img", { name: /^bar: between 142(\.\d+)? and 190.2/ })).toBeVisible();
  await accessible(page);
  // No screen shows this field, so its curve comes from the log.
  await page.goto("./#service/drive");
  await page.getByTitle("Curve of turns").press("Enter");
  await expect(page.getByRole("img", { name: "turns: between 1,800 and 1,800" })).toBeVisible();
});

test("a control is disabled while its microservice is down, and the headline reports a page that can't be served", async ({ page, context }) => {
  await page.goto(screen);
  await expect(page).toHaveTitle("Press 9");
  const more = `      - {button: Read label, send: {broken: {now: true}}}\n  wall: {folder: missing, port: ${port + 1}}\n`;
  expect((await apply(`${original}  broken: {startup: yes, always: yes, command: [sh, -c, exit 1]}${PRESS}${more}`)).status).toBe(200);
  await expect(page.getByRole("status").last()).toHaveText("broken is unreachable.");
  await expect(page.getByRole("button", { name: "Read label" })).toBeDisabled();

  const own = await context.newPage();
  await own.goto("./");
  const sentence = own.getByRole("status").first();
  await expect(sentence).toContainText(/The page wall can't be served\. Its folder .*missing does not exist/);
  for (const width of [1280, 800]) {
    await own.setViewportSize({ width, height: 800 });
    await expect.poll(() => sentence.evaluate((text) => text.scrollWidth <= text.clientWidth && text.scrollHeight <= text.clientHeight + 4), "the headline fits").toBe(true);
  }
});

test("seven windows of AION's page all load and stay live", async ({ context }) => {
  // A browser opens at most six HTTP/1.1 connections to one host.
  const windows = [];
  for (let count = 0; count < 7; count++) {
    const page = await context.newPage();
    await page.goto("./#service/press");
    await expect(page.getByTitle("Curve of bar")).toBeVisible();
    windows.push(page);
  }
  await measure(190.2);
  for (const page of windows) await expect(headline(page)).toContainText("Pressure is above 180 bar.");
  await measure(150);
});

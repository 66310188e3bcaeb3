import { readFileSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { expect, test, type Page } from "@playwright/test";
import { accessible, send, token } from "./aion";
import { Source } from "./sources";

// Tests a wall of 20 fridges, the record of their alarms, and controls that send to an MQTT broker.

const base = Number(process.env.PAGE_PORT) - 85;
const [wall, office, panel] = [44, 45, 46].map((offset) => `http://127.0.0.1:${base + offset}/`) as [string, string, string];
const PASSWORD = "a long enough password";
const api = (method: string, path: string, body: string | null = null, type = "text/plain") =>
  fetch(`${process.env.AION_URL}/api/${path}`, { method, body, headers: { Authorization: `Bearer ${token()}`, "Content-Type": type } });

const PLANT = `
  fridge:
    readyMade: {compute: {split: all, set: {fridge: all.fridge, label: all.label, temp: all.temp, most: all.most, door: "false", mode: all.mode}}}
    nextService: {default: [{name: warm}]}
  warm: {readyMade: {alarm: {by: fridge, when: temp > most, text: "{label} has {temp} °C"}}}
  oven: {readyMade: {compute: {where: $exists(heat)}}, nextService: {default: [{name: hot}]}}
  hot: {readyMade: {alarm: {when: heat > 80, text: The oven is too hot}}}
  hourly: {readyMade: {window: {every: 1h, time: at, fields: {parts: [sum]}}}}
  cloud: {readyMade: {mqtt: {url: "mqtt://127.0.0.1:${base + 53}", version: "3.1.1", publish: out}}}
pages:
  wall:
    port: ${base + 44}
    access: open
    title: Fridges
    show: &wall
      - rows: fridge
        show:
          - {value: fridge.label, label: Fridge}
          - {curve: fridge.temp, label: Now, unit: °C, decimals: 1}
          - {value: fridge.most, label: Limit, unit: °C}
          - {value: fridge.door, label: Door open}
          - {value: fridge.door, label: Defrost}
          - {tags: fridge}
          - {alarms: [warm]}
  office: {port: ${base + 45}, title: Fridges, show: *wall}
  panel:
    port: ${base + 46}
    access: open
    show: [{alarms: [hot]}, {tags: oven}, {value: hourly.parts.sum, label: Parts}, {input: cloud.speed, label: Speed}, {input: cloud.scrap, label: Scrap, expires: no}]
`;

/** The JSON of each message that the broker has received. */
const published: string[] = [];
const [CONNECT, CONNACK, PUBLISH, PUBACK, PING, PONG] = [0x10, 0x20, 0x32, 0x40, 0xc0, 0xd0];
const serve = (socket: Socket) =>
  socket.on("data", (packet: Buffer) => {
    if (packet[0] === CONNECT) socket.write(Buffer.of(CONNACK, 2, 0, 0));
    if (packet[0] === PING) socket.write(Buffer.of(PONG, 0));
    if (packet[0] !== PUBLISH) return;
    // The packet id follows the length and the topic "out".
    socket.write(Buffer.of(PUBACK, 2, ...packet.subarray(7, 9)));
    published.push(packet.subarray(9).toString());
  });
const broker = new Source(base + 53, createServer(serve));

/** f07 is too warm, the sensor of f15 is broken, and f20 falls silent. */
const fridges = Array.from({ length: 20 }, (_, index) => ({ fridge: `f${String(index + 1).padStart(2, "0")}`, label: `Ice cream ${index + 1}`, temp: index === 6 ? -9.5 : index === 14 ? null : -20, most: -18 }));
let round = 0;
const report = (count: number) => send("fridge", 1, { all: fridges.slice(0, count).map((one) => ({ ...one, mode: ["RUN", "IDLE", "FAULT"][Math.floor(round / 3) % 3] })) });

let original = "";
let timer: NodeJS.Timeout;

async function apply(plant: string) {
  const applied = await api("PUT", "file", original + plant);
  expect(applied.status, await applied.text()).toBe(200);
}

/** Saves a screenshot with the test's results, for a person to look at. */
const shoot = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) });

test.beforeAll(async () => {
  await broker.plugIn();
  original = await (await api("GET", "file")).text();
  await apply(PLANT);
  await api("PUT", "users/wall-shift", JSON.stringify({ role: "screen", password: PASSWORD }), "application/json");
  await expect(async () => {
    await fetch(panel);
    await report(20);
  }).toPass();
  // AION learns from several readings how often f20 sends.
  for (let count = 0; count < 20; count++) await report(20);
  timer = setInterval(() => {
    round++;
    void report(19);
  }, 1_000);
});

test.afterAll(async () => {
  clearInterval(timer);
  await Promise.all([api("PUT", "file", original), api("DELETE", "users/wall-shift")]);
  broker.unplug();
  // Deletes the failed messages from the dead-letter queue, which other tests check.
  const dead = (await (await api("GET", "dead")).json()) as { id: string; service: string }[];
  for (const { id } of dead.filter(({ service }) => ["warm", "cloud"].includes(service))) await api("DELETE", `dead/${id}`);
});

for (const locale of ["en", "ja"]) {
  test.describe(locale, () => {
    test.use({ locale });

    test("all 20 fridges fit on a wall, with the warm, the blind and the silent one first", async ({ page }) => {
      await page.setViewportSize({ width: 1920, height: 1080 });
      await page.goto(wall);
      await expect.poll(async () => (await page.getByRole("rowheader").allTextContents()).slice(0, 4)).toEqual(["f07", "f15", "f20", "f01"]);
      await shoot(page, "wall");
      await expect(page.locator(".thing")).toHaveCount(20);
      await expect(page.locator(".thing").last()).toBeInViewport({ ratio: 1 });
      await accessible(page);
    });

    test("on a phone, the shelving form fits in its row, and the trouble line opens in full", async ({ page }) => {
      await page.setViewportSize({ width: 360, height: 640 });
      const troubles = Array.from({ length: 8 }, (_, index) => ({ code: "outage", subject: `plc-${index}`, text: `plc-${index} can't reach its remote system`, figures: {} }));
      await page.routeWebSocket(/./, (socket) => socket.connectToServer().onMessage((message) => socket.send(String(message).replace(/"health":\[[^\]]*\]/, `"health":${JSON.stringify(troubles)}`))));
      await page.goto(office);
      await page.getByLabel(/Name|名前/).fill("wall-shift");
      await page.getByLabel(/Password|パスワード/).fill(PASSWORD);
      await page.getByRole("button", { name: /Sign in|サインイン/ }).click();
      const line = page.locator(".troubles summary");
      const isCutOff = () => line.evaluate((summary) => summary.scrollWidth > summary.clientWidth || summary.scrollHeight > summary.clientHeight);
      await expect.poll(isCutOff).toBe(true);
      await shoot(page, "phone");
      await line.click();
      expect(await isCutOff()).toBe(false);
      await shoot(page, "troubles");
      await line.click();

      await page.getByRole("link", { name: "f07", exact: true }).click();
      await page.locator(".alarm-line button.plain").click();
      await page.locator(".alarm-line form").scrollIntoViewIfNeeded();
      await shoot(page, "shelving");
      // The list of alarms must not scroll, or it would hide a part of the form.
      expect(await page.locator(".alarms").evaluate((list) => [list.scrollWidth - list.clientWidth, list.scrollHeight - list.clientHeight])).toEqual([0, 0]);
      await accessible(page);
    });
  });
}

test("a fridge's past alarm has its value and limit, in the table, the CSV and the trend", async ({ page }) => {
  await page.goto(wall);
  await page.getByRole("link", { name: "Alarm history" }).click();
  const row = page.getByRole("row", { name: /f07/ });
  await expect(row).toContainText(/H -18.*-9\.5 °C/);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download CSV" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toMatch(/,limit,limitType\r?\n.*"warm",-9\.5,.*,-18,H/);
  await row.getByRole("link").click();
  await expect(page.locator(".limit")).toHaveText(["H -18"]);
  await page.getByLabel("Add a tag").selectOption("mode");
  await expect(page.locator(".shares")).toContainText("FAULT");
  await shoot(page, "trend");
  const distances = await page.locator(".shares").evaluate((shares) => {
    const colours = Array.from({ length: 12 }, (_, index) => {
      shares.style.color = `oklab(from var(--state-${index}) l a b)`;
      return getComputedStyle(shares).color.match(/-?[\d.]+(e-\d+)?/g)?.map(Number) ?? [];
    });
    return colours.flatMap((one, index) => colours.slice(index + 1).map((other) => Math.hypot(...one.map((part, axis) => part - (other[axis] ?? 0)))));
  });
  expect(Math.min(...distances)).toBeGreaterThan(0.15);
});

test("a trend shows no statistics while a part of its range is missing", async ({ page }) => {
  // The first response covers only the last second, and the second one waits.
  let requests = 0;
  let release: () => void = () => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/aion\/trend/, async (route) => {
    if (requests++ > 0) return released.then(() => route.continue());
    const part = (await (await route.fetch()).json()) as { to: number };
    await route.fulfill({ json: { ...part, reached: part.to - 1_000 } });
  });
  await page.goto(`${wall}#trend?service=fridge&by=fridge&thing=f07&field=temp`);
  await expect(page.locator(".legend tbody")).toContainText("temp");
  await expect(page.locator(".legend [data-label]")).toHaveCount(0);
  release();
  await expect(page.locator(".legend [data-label]")).toHaveText(["-9.5", "-9.5", "-9.5"]);
});

test("an hourly count is current for its hour", async ({ page }) => {
  for (const minutes of [60, 0]) await send("hourly", 1, { parts: 7, at: new Date(Date.now() - minutes * 60_000).toISOString() });
  await page.goto(panel);
  await expect(page.getByRole("definition")).toHaveText("7");
});

test("a command expires during an outage of the broker, and a data entry waits", async ({ page }) => {
  test.setTimeout(240_000);
  const patiently = expect.configure({ timeout: 90_000 });
  const status = (label: string) => page.locator("form", { hasText: label }).getByRole("status");
  const enter = (label: string, value: string) => page.getByRole("textbox", { name: label }).fill(value).then(() => page.keyboard.press("Enter"));
  await page.goto(panel);
  await patiently.poll(() => broker.sockets.size).toBe(1);
  await enter("Speed", "1");
  await expect(status("Speed")).toContainText("Arrived at the broker");
  // A control ignores a second entry within a second.
  await page.reload();

  broker.unplug();
  await enter("Scrap", "3");
  await expect(status("Scrap")).toContainText("Waiting for the broker");
  await enter("Speed", "2");
  await expect(status("Speed")).toContainText("Waiting for the broker");
  await patiently(status("Speed")).toContainText("Expired.");
  await expect(status("Scrap")).toContainText("Waiting for the broker");
  await shoot(page, "expired");

  await broker.plugIn();
  await patiently(status("Scrap")).toContainText("Arrived at the broker");
  await patiently.poll(async () => (await api("GET", "dead?service=cloud")).text()).toContain("the command expired");
  const aionPage = { name: "panel", user: "" };
  expect(published.map((text) => JSON.parse(text) as unknown)).toEqual([{ speed: 1, aionPage }, { scrap: 3, aionPage }]);
  await expect(status("Speed")).toContainText("Expired.");
});

test("an edit of a limit does not rewrite the history", async ({ page }) => {
  await page.goto(`${panel}#alarms=`);
  const rows = page.getByRole("row", { name: /oven/ });
  for (const heat of [95, 20]) await send("oven", 1, { heat });
  await expect(rows).toHaveText([/H 80.*95/]);
  await apply(PLANT.replace("heat > 80", "heat > 60"));
  // The rule adopts the edit within moments.
  await expect(async () => {
    await send("oven", 1, { heat: 70 });
    await page.reload();
    await expect(rows).toHaveText([/H 60.*70/, /H 80.*95/], { timeout: 5_000 });
  }).toPass();
  await send("oven", 1, { heat: 20 });
});

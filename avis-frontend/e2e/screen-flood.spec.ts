import { expect, test } from "@playwright/test";
import { send, token } from "./aion";

// Tests a screen with 600 alarms, which is more than its overview receives.

const port = Number(process.env.PAGE_PORT) + 2;
const api = (method: string, path: string, body: string | null = null) =>
  fetch(`${process.env.AION_URL}/api/${path}`, { method, body, headers: { Authorization: `Bearer ${token()}`, "Content-Type": "text/plain" } });

const PLANT = `
  zones:
    readyMade: {compute: {split: all, set: {oven: all.oven, zone: all.zone, heat: all.heat}}}
    nextService: {default: [{name: overheated}]}
  overheated:
    readyMade: {alarm: {by: [oven, zone], when: heat > 80}}
pages:
  flood: {port: ${port}, access: open, show: [{rows: oven, show: [{alarms: [overheated]}, {value: zones.heat}]}]}
`;

let original = "";

test.beforeAll(async () => {
  original = await (await api("GET", "file")).text();
  const applied = await api("PUT", "file", original + PLANT);
  expect(applied.status, await applied.text()).toBe(200);
  const all = Array.from({ length: 600 }, (_, index) => ({ oven: `oven${index % 30}`, zone: Math.floor(index / 30), heat: 95 }));
  await expect(async () => {
    await fetch(`http://127.0.0.1:${port}/`);
    await send("zones", 1, { all });
  }).toPass();
});

test.afterAll(() => api("PUT", "file", original));

test("in a flood, rows count their alarms, an opened row lists them, and one tap acknowledges them all", async ({ page }) => {
  test.slow();
  let lastShow = "";
  page.on("websocket", (socket) => socket.on("framereceived", ({ payload }) => (lastShow = payload.includes('"type":"show"') ? String(payload) : lastShow)));
  await page.goto(`http://127.0.0.1:${port}/`);
  const acknowledgeAll = page.getByRole("button", { name: /600/ });
  await expect(acknowledgeAll).toBeVisible({ timeout: 60_000 });
  await expect(page.getByRole("heading", { level: 1 })).toContainText("599");
  await expect(page.locator(".thing .more")).toHaveText(Array.from({ length: 30 }, () => /19/));
  expect(lastShow.length).toBeLessThan(50_000);

  await page.getByRole("link", { name: "oven7", exact: true }).click();
  await expect(page.locator("ul.alarms .alarm-line")).toHaveCount(20);
  await page.goBack();
  await expect.poll(() => lastShow).toContain('"omittedUnseen":5');

  await acknowledgeAll.click();
  await expect(page.locator(".thing.seen")).toHaveCount(30, { timeout: 60_000 });
});

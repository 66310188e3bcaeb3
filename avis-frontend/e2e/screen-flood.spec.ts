import { expect, test } from "@playwright/test";
import { send, token } from "./aion";

// Tests a screen with 600 alarms, which is more than its overview receives.

const port = Number(process.env.PAGE_PORT) + 2;
const api = (method: string, path: string, body: string | null = null) =>
  fetch(`${process.env.AION_URL}/api/${path}`, { method, body, headers: { Authorization: `Bearer ${token()}`, "Content-Type": "text/plain" } });

const RULES = ["hot1", "hot2", "hot3", "hot4", "hot5", "hot6"];
const PLANT = `
  ovens:
    readyMade: {compute: {split: all, set: {oven: all.oven, heat: all.heat}}}
    nextService: {default: [${RULES.map((name) => `{name: ${name}}`).join(", ")}]}
${RULES.map((name) => `  ${name}: {readyMade: {alarm: {by: oven, when: heat > 80}}}`).join("\n")}
pages:
  flood: {port: ${port}, access: open, show: [{rows: oven, show: [{alarms: [${RULES.join(", ")}]}, {value: ovens.heat}]}]}
`;

let original = "";

test.beforeAll(async () => {
  original = await (await api("GET", "file")).text();
  const applied = await api("PUT", "file", original + PLANT);
  expect(applied.status, await applied.text()).toBe(200);
  const all = Array.from({ length: 100 }, (_, index) => ({ oven: `oven${index}`, heat: 95 }));
  await expect(async () => {
    await fetch(`http://127.0.0.1:${port}/`);
    await send("ovens", 1, { all });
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
  await expect(page.locator(".thing .more")).toHaveText(Array.from({ length: 100 }, () => /\b5\b/));
  expect(lastShow.length).toBeLessThan(70_000);

  await page.getByRole("link", { name: "oven7", exact: true }).click();
  await expect(page.locator("ul.alarms .alarm-line")).toHaveCount(6);
  await page.goBack();
  await expect.poll(() => lastShow).toContain('"omittedUnseen":5');

  await acknowledgeAll.click();
  await expect(page.locator(".thing.seen")).toHaveCount(100, { timeout: 60_000 });
});

import { readFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { accessible, inEveryLook, send, token } from "./aion";

// Tests the database lookups, picture buttons and text inputs of a screen (a dashboard generated from services.yml),
// against a running AION. `send` takes a service, an instance number and a message's metadata. The camera of
// e2e/services.yml answers each message with a picture. `inEveryLook` runs a test in each colour scheme, language and
// width.

const port = Number(process.env.PAGE_PORT) + 1;
const screen = `http://127.0.0.1:${port}/`;
const api = (method: string, path: string, body: string | null = null) => fetch(`${process.env.AION_URL}/api/${path}`, { method, body, headers: { Authorization: `Bearer ${token()}` } });

/**
 * Appended to services.yml. `pressed` and `tested` store a part's force (`kn`) and faults, and `find` looks them up.
 * `count` returns the numbers 1 to 100,000. `teach` echoes an order or a picture's verdict, but fails for bottle 2001.
 */
const LINE = `
  pressed:
    readyMade: {sql: {url: "sqlite:parts.db", table: parts, key: [serial], columns: {serial: "{serial}", kn: "{kn}", at: "{at}"}}}
  tested:
    readyMade: {sql: {url: "sqlite:../pressed_1/parts.db", table: parts, key: [serial], columns: {serial: "{serial}", faults: "{faults}"}}}
  find:
    readyMade: {sql: {url: "sqlite:../pressed_1/parts.db", query: "select serial, kn, faults, at from parts where serial = {serial}"}}
  count:
    readyMade: {sql: {url: "sqlite:../pressed_1/parts.db", query: "with recursive c (n) as (select 1 union all select n + 1 from c limit 100000) select n from c"}}
  teach:
    readyMade: {compute: {set: {got: "$exists(order) ? order : shown.bottle = 2001 ? $error('press again') : verdict & ' ' & shown.bottle"}}}
pages:
  line:
    port: ${port}
    access: open
    show:
      - {value: teach.got, label: Taught}
      - {picture: camera, label: Last reject, caption: [bottle, score], button: This one was good, send: {teach: {verdict: good}}}
      - {lookup: find, label: Find a part, fields: {serial: Serial number}}
      - {lookup: count, label: All numbers}
      - {input: teach.order, label: Order, text: yes}
`;

let original = "";
const scan = (page: Page, serial: string) => page.getByLabel("Serial number").pressSequentially(`${serial}\n`);

test.use({ timezoneId: "Asia/Tokyo" });

test.beforeAll(async ({ browser }) => {
  test.setTimeout(300_000); // the first built-in connector installs its packages
  original = await (await api("GET", "file")).text();
  const applied = await api("PUT", "file", original + LINE);
  expect(applied.status, await applied.text()).toBe(200);
  const page = await browser.newPage();
  await expect(async () => {
    await send("pressed", 1, { serial: "001002", kn: 1250.125, at: "2026-03-04T00:30:00.000Z" });
    await send("tested", 1, { serial: "001002", faults: ["dent", "<b>傷</b>"] });
    await page.goto(screen);
    await expect(page.getByText("live, ")).toBeVisible();
    await scan(page, "001002");
    await expect(page.getByRole("row", { name: /1250.*dent/ })).toBeVisible({ timeout: 5_000 });
  }).toPass();
  await send("camera", 1, { bottle: 1000 });
  await page.close();
});

test.afterAll(() => api("PUT", "file", original));

test("a lookup's result appears only for its query, and only in the browser that asked", async ({ page, context }) => {
  const other = await context.newPage();
  await Promise.all([page.goto(screen), other.goto(screen)]);
  await Promise.all([scan(page, "001002"), scan(other, "1002")]);
  await expect(other.getByText("Nothing found for 1002.")).toBeVisible();
  await expect(page.getByRole("cell")).toHaveText(["001002", "1250.125", "dent, <b>傷</b>", "Mar 4, 2026 09:30:00"]);
  // Typing the next serial number replaces the last one, and hides its result.
  await page.keyboard.type("7");
  await expect(page.getByRole("table")).toBeHidden();
  await page.keyboard.press("Enter");
  await expect(page.getByText("Nothing found for 7.")).toBeVisible();
});

test("the table has the first rows, and the download all 100,000", async ({ page }) => {
  await page.goto(screen);
  await page.getByRole("button", { name: "Find" }).last().click();
  await expect(page.getByText("The first 200 rows.")).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Download CSV" }).last().click()]);
  const lines = readFileSync(await download.path(), "utf8").trim().split("\r\n");
  // The file has a header line too.
  expect([download.suggestedFilename(), lines.length, lines.at(-1)]).toEqual(["count.csv", 100_001, "100000"]);
});

test("a picture's button sends the displayed picture, even if a newer one has arrived", async ({ page }) => {
  await page.goto(screen);
  await send("camera", 1, { bottle: 1001 });
  // The caption has the bottle and the camera's score.
  await expect(page.locator(".picture dd")).toHaveText(["1001", "0.97313"]);
  // Delays the button's request until the next picture is shown.
  await page.route("**/aion/show/*", async (route) => {
    await send("camera", 1, { bottle: 1002 });
    await expect(page.locator(".picture")).toContainText("1002");
    await route.continue();
  }, { times: 1 });
  await page.getByRole("button", { name: "This one was good" }).click();
  await expect(page.getByText("good 1001")).toBeVisible();
  // The confirmation belongs to picture 1001, so it does not appear below 1002.
  await expect(page.getByText("Written at")).toBeHidden();
  await page.getByRole("button", { name: "This one was good" }).click();
  await expect(page.getByText("Written at")).toBeVisible();
});

test("a picture whose button was refused stays with the reason, even if a newer one has arrived", async ({ page }) => {
  await page.goto(screen);
  await send("camera", 1, { bottle: 2001 });
  await expect(page.locator(".picture")).toContainText("2001");
  await page.route("**/aion/show/*", async (route) => {
    await send("camera", 1, { bottle: 2002 });
    await expect(page.locator(".picture")).toContainText("2002");
    await route.continue();
  }, { times: 1 });
  await page.getByRole("button", { name: "This one was good" }).click();
  await expect(page.locator(".picture")).toContainText(/2001.*Refused at .*press again/);
  await expect(page.getByRole("button", { name: "This one was good" })).toBeEnabled();
  // Deletes the failed message from the dead-letter queue, which other tests check.
  const dead = (await (await api("GET", "dead")).json()) as { id: string; service: string }[];
  for (const { id } of dead.filter(({ service }) => service === "teach")) await api("DELETE", `dead/${id}`);
});

test("an input with `text` keeps leading zeros", async ({ page }) => {
  await page.goto(screen);
  await page.getByRole("textbox", { name: "Order" }).pressSequentially("004711\n");
  await expect(page.locator(".values")).toContainText("004711");
});

inEveryLook("a picture and a table are accessible", async (page) => {
  await page.goto(screen);
  await scan(page, "001002");
  await expect(page.getByRole("table")).toBeVisible();
  await expect(page.getByRole("button", { name: "This one was good" })).toBeEnabled();
  await accessible(page);
});

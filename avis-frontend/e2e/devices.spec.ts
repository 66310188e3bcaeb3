import { expect, test, type Page } from "@playwright/test";
import { accessible, inEveryLook, picture, signIn } from "./aion";
import { address, SecondDevice } from "./second";

// Tests the page on which a user pairs other devices, sets the microservices to which they may send kanban (messages),
// and watches the transfers. `picture` takes a screenshot for the docs. `inEveryLook` runs a test in each colour
// scheme, language and width.

const headline = (page: Page) => page.getByRole("status").first();
const device = (page: Page, name: string) => page.locator(".peers > li").filter({ has: page.getByRole("heading", { name, exact: true }) });

test("explains how to add a device when there is none", async ({ page }) => {
  await page.goto("./");
  await page.getByRole("link", { name: "Device" }).click();
  await expect(headline(page)).toContainText("No other device has joined.");
  await expect(page.getByText("aionctl device invite")).toBeVisible();
  await expect(page.locator("main").getByRole("button")).toHaveCount(0);
});

test("explains why a join code is invalid, using only the keyboard", async ({ page }) => {
  await signIn(page);
  await page.goto("./#devices");
  await page.getByLabel("Code").focus();
  await page.keyboard.type("7K3M");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("alert")).toContainText("a join code must look like");
});

test("invites a device, changes its permissions, and removes it", async ({ page }) => {
  test.setTimeout(400_000);
  const second = await SecondDevice.start("packing-line");
  try {
    await signIn(page);
    await page.goto("./#devices");
    const invite = page.locator(".ways-in > div").first();
    await invite.getByLabel("recorder").check();
    await invite.getByLabel("Address of this device").fill(address);
    await invite.getByRole("button", { name: "Make a code" }).click();
    await second.join((await invite.locator(".invitation").textContent()) ?? "", ["label-printer"]);
    const other = device(page, "packing-line");
    await expect(other).toContainText("This device may send kanban to recorder.");
    await expect(other).toContainText("connected");
    await other.getByRole("button", { name: "Change" }).click();
    await other.getByLabel("camera").check();
    await other.getByRole("button", { name: "Save" }).click();
    await expect(other).toContainText("This device may send kanban to camera, recorder.");
    await other.getByRole("button", { name: "Change" }).click();
    await other.getByRole("button", { name: "Remove" }).click();
    // The second click confirms.
    await other.getByRole("button", { name: "Remove" }).click();
    await expect(page.getByText("packing-line is no longer trusted here.")).toBeVisible();
    await expect(other).toHaveCount(0);
  } finally {
    await second.end();
  }
});

/**
 * Creates a sample transfer of 1.1 GB that varies with its index. `done` is in bytes, `rate` in bytes per second, and
 * `left` in seconds.
 */
const transfer = (at: number) => ({
  kanban: `kanban-${at}`,
  flow: `flow-${at}`,
  service: ["recorder", "label-check"][at % 2],
  number: 1,
  direction: at % 4 === 3 ? "in" : "out",
  files: at + 1,
  bytes: 1_100_000_000,
  done: 100_000_000 * (1 + (at % 9)),
  rate: 12_000_000,
  left: 80 + at,
  since: "2026-01-31T12:00:00Z",
  why: "",
});
const idle = { state: "idle", why: "", queued: 0, limit: null, rate: 0, transfers: [] as unknown[] };

/** Stubs the API with these devices, which a test machine does not have. */
async function stubDevices(page: Page, traffic: ({ device: string } & typeof idle)[]) {
  await page.route("**/api/transfers**", (route) => route.fulfill({ json: traffic }));
  await page.route("**/api/transfers/events", (route) =>
    route.fulfill({ contentType: "text/event-stream", body: `data: ${JSON.stringify(traffic)}\n\n` }),
  );
  const trusted = traffic.map(({ device: name }, at) => ({ name, allowed: at % 2 ? [] : ["recorder"], connected: at % 5 !== 1, seen: "2026-01-31T12:00:00Z" }));
  await page.route("**/api/trust", (route) => route.fulfill({ json: trusted }));
}

/** The state "crossing" means that transfers are in progress. */
const SAMPLE_DEVICES = [
  { ...idle, device: "edge-2", state: "crossing", queued: 3, rate: 24_000_000, transfers: [0, 3, 4].map(transfer) },
  { ...idle, device: "head-office", state: "waiting", queued: 1_204, why: "head-office has not been connected since 09:12" },
  { ...idle, device: "packing-line" },
];

test("shows transfers, and pauses and cancels them", async ({ page }) => {
  await signIn(page);
  await stubDevices(page, SAMPLE_DEVICES);
  await page.goto("./#devices");
  await expect(headline(page)).toContainText("1,204 kanban wait for head-office. The other devices are healthy.");
  const edge = device(page, "edge-2");
  await expect(edge.getByRole("progressbar")).toHaveCount(3);
  await expect(edge).toContainText("100 MB of 1.1 GB");
  await picture(page, "devices");
  const nextRequest = (method: string) => page.waitForRequest((request) => request.method() === method);
  const [paused] = await Promise.all([nextRequest("PUT"), edge.getByRole("button", { name: "Pause" }).click()]);
  expect([new URL(paused.url()).pathname, paused.postData()]).toEqual(["/api/transfers/edge-2", '{"paused":true}']);
  await edge.getByRole("button", { name: "Cancel" }).first().click();
  await expect(edge).toContainText("Move this kanban to the dead-letter queue?");
  const [cancelled] = await Promise.all([nextRequest("DELETE"), edge.getByRole("button", { name: "Cancel" }).first().click()]);
  expect(new URL(cancelled.url()).pathname).toBe("/api/transfers/edge-2/kanban-0");
});

test("fits 40 devices with long names and 200 transfers", async ({ page }) => {
  const name = (at: number) => (at % 7 === 0 ? `the-gateway-of-the-second-press-in-hall-number-four-${at}` : `edge-${at}`);
  const many = Array.from({ length: 40 }, (_, at) => ({ ...idle, device: name(at), transfers: at === 1 ? Array.from({ length: 200 }, (__, each) => transfer(each)) : [] }));
  await stubDevices(page, many);
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await page.goto("./#devices");
    await expect(page.locator(".peers > li")).toHaveCount(40);
    // The page does not scroll sideways.
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  }
  await page.getByRole("button", { name: "Show all 200" }).click();
  await expect(page.getByRole("progressbar")).toHaveCount(200);
});

test("says when the status of other devices is unavailable", async ({ page }) => {
  const away = { status: 503, json: { detail: "send-anything does not answer" } };
  await page.route(/\/api\/(trust|transfers)/, (route) => route.fulfill(away));
  await page.goto("./#devices");
  await expect(headline(page)).toContainText("The status of the other devices is unavailable.");
  await expect(page.getByText("send-anything does not answer")).toBeVisible();
});

inEveryLook("is accessible", async (page) => {
  await signIn(page);
  await stubDevices(page, SAMPLE_DEVICES);
  await page.goto("./#devices");
  await page.locator(".peers button[aria-expanded=false]").first().click();
  await expect(page.locator(".change").first()).toBeVisible();
  await accessible(page);
});

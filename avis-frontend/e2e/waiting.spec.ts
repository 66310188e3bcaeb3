import { expect, test, type Page } from "@playwright/test";
import { accessible, box, inEveryLook, picture, send, signIn, token } from "./aion";

// Tests the pages about queued kanban (messages) and the last 24 hours, against a running AION. A flow is a message's
// trace, and "set aside" moves kanban to the dead-letter queue. `picture` takes a screenshot for the docs.
// `inEveryLook` runs a test in each colour scheme, language and width.

const url = process.env.AION_URL ?? "";
const headline = (page: Page) => page.getByRole("status").first();
const authorized = () => ({ Authorization: `Bearer ${token()}` });
const apply = (body: string, headers = {}) => fetch(`${url}/api/file`, { method: "PUT", body, headers: { ...authorized(), ...headers } });

/** A microservice that takes 5 s per kanban, and receives two per second. */
const SLOW = `
  conveyor:
    startup: yes
    always: yes
    directoryPath: slow
    command: [java, -Xmx48m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "../host-watch/*", Slow.java, send]
    nextService:
      default:
        - name: inspector
  inspector:
    always: yes
    directoryPath: slow
    command: [java, -Xmx48m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "../host-watch/*", Slow.java]
`;

let original = "";

// All tests share one queue. It fills during the first test, and the last test empties it.
test.describe.configure({ mode: "serial" });

test.beforeAll(async () => {
  original = await (await fetch(`${url}/api/file`, { headers: authorized() })).text();
  expect((await apply(original + SLOW, { "Aion-User": "J%C3%BCrgen", "Aion-Client": "aionctl" })).status).toBe(200);
});

test.afterAll(async () => {
  await apply(original);
  await fetch(`${url}/api/services/inspector/waiting/drop`, { method: "POST", headers: authorized() });
});

test("says who changed services.yml, and what", async ({ page }) => {
  await page.goto("./#file");
  const newest = page.locator(".revisions > li").first();
  await expect(newest).toContainText("Jürgen, with aionctl");
  await expect(newest).toContainText("+ inspector new");
});

test("explains a slow microservice and lists its queued kanban, using only the keyboard", async ({ page }) => {
  test.slow();
  await page.goto("./#service/inspector");
  const panel = page.getByRole("region", { name: "inspector" });
  await expect(panel).toContainText(/The service takes 5(\.\d)? s per kanban, so it handles 1\d a minute\. \d+ arrive each minute\./, { timeout: 120_000 });
  // The page suggests more instances as the fix.
  await expect(panel).toContainText(/maxInstances: \d+/);
  await send("inspector", 1, { note: "sent by hand" });
  await panel.getByRole("link", { name: "Show waiting kanban" }).press("Enter");
  await expect(headline(page)).toHaveText(/^\d+ kanban wait for inspector\. The oldest has waited \d+ s\.$/);
  const rows = page.getByRole("region", { name: "Waiting" }).getByRole("listitem");
  await expect(rows.first()).toContainText(/bottle \d+.*being handled/);
  await expect(rows.filter({ hasText: "sent by hand" })).toHaveCount(1);
  // A viewer cannot empty the queue.
  await expect(page.locator("main").getByRole("button")).toHaveCount(0);
  await rows.nth(8).locator("summary").press("Enter");
  await page.getByRole("link", { name: "Show its flow" }).press("Enter");
  await expect(page).toHaveURL(/#flow\//);
});

inEveryLook("the queue and the last day are accessible", async (page) => {
  await signIn(page);
  await page.goto("./#queue/inspector");
  await expect(page.locator(".in-queue summary").nth(5)).toBeAttached();
  await expect(page.locator(".day-strip")).toBeVisible();
  await accessible(page);
  await page.goto("./#history");
  await expect(page.locator(".day-services")).toContainText("inspector");
  await accessible(page);
});

test("shows a chosen period of the last day, using only the keyboard", async ({ page }) => {
  // 288 periods of 5 minutes from 14:00. label-reader is down from period 156 to 160 (03:20), and its queue grows by
  // 1,020 in each. `watched` is whether AION was running, and `handled` and `finished` are input and output rates.
  const day = (value: (period: number) => number) => Array.from({ length: 288 }, (_, period) => value(period));
  const shift = (period: number) => (period > 96 && period < 190 ? 3.4 : 6) + Math.sin(period * 7) / 6;
  const down = (period: number) => period > 155 && period < 161;
  const watched = day((period) => Number(period < 230 || period > 240)).map(Boolean);
  const services = [
    { name: "camera", handled: day(() => 0), finished: day((period) => (watched[period] ? shift(period) : 0)), waiting: day(() => 0) },
    {
      name: "label-reader",
      handled: day((period) => (down(period) || !watched[period] ? 0 : shift(period))),
      finished: day((period) => (down(period) || !watched[period] ? 0 : shift(period))),
      waiting: day((period) => (down(period) ? (period - 155) * 1_020 : 0)),
    },
  ];
  const from = new Date(2026, 2, 1, 14, 0).toISOString();
  await page.route("**/api/board/history?*", (route) => route.fulfill({ json: { from, periodSeconds: 300, watched, services } }));
  await page.goto("./");
  await page.getByRole("link", { name: "Last 24 hours" }).press("Enter");
  await page.getByRole("button", { name: "Longest queue at 03:20: 5,100 waiting for label-reader" }).press("Enter");
  // Two adjacent cells: the rate, and a queue of 5 * 1,020.
  await expect(page.getByRole("row", { name: /label-reader/ })).toContainText("0/s5,100");
  await picture(page, "history");
  await page.getByRole("slider").press("ArrowLeft");
  await expect(page.getByRole("heading", { name: "03:15 – 03:20" })).toBeVisible();
  await expect(page.getByRole("row", { name: /label-reader/ })).toContainText("4,080");
  await page.getByRole("link", { name: "Logs of that time" }).press("Enter");
  await expect(page).toHaveURL(new RegExp(`#logs.*to=${encodeURIComponent(new Date(2026, 2, 2, 3, 20).toISOString())}`));
});

test("sets queued kanban aside, drops them by reason, and drops the queue's kanban directly", async ({ page }) => {
  test.slow();
  await signIn(page);
  await page.goto("./");
  await box(page, "inspector").locator("..").getByRole("link", { name: /\d waiting$/ }).click();
  const panel = page.getByRole("region", { name: "inspector" });
  const clickAndConfirm = async (scope: typeof panel, name: string, question: RegExp) => {
    await scope.getByRole("button", { name, exact: true }).first().click();
    await expect(scope.getByText(question)).toBeVisible();
    await scope.locator(".sure").getByRole("button", { name }).click();
  };
  await expect(panel).toContainText("arrive each minute");
  await picture(page, "queue");
  await clickAndConfirm(panel, "Set aside", /^Set \d+ kanban aside\?$/);
  await expect(panel.getByRole("status")).toContainText(/\d\d kanban set aside\./, { timeout: 60_000 });
  const count = parseInt(await panel.getByRole("status").innerText());

  await panel.getByRole("link", { name: "Dead, unrouted" }).click();
  const dead = page.getByRole("region", { name: "Dead" });
  await dead.getByRole("radio", { name: `${count} set aside by an operator inspector` }).check();
  await accessible(page);
  await clickAndConfirm(dead, "Drop all", new RegExp(`Drop ${count} kanban permanently`));
  await expect(dead.getByRole("status")).toHaveText(`${count} of ${count} dropped.`, { timeout: 60_000 });
  await expect(dead).not.toContainText("set aside");

  await page.goto("./#queue/inspector");
  await expect(page.locator(".in-queue summary").nth(5)).toBeAttached();
  // The newest kanban is still queued, so its trace must record the drop.
  const flow = (await (await fetch(`${url}/api/kanban?service=conveyor&limit=1`)).json()) as { kanban: { flow: string }[] };
  await clickAndConfirm(panel, "Drop", /^Drop \d+ kanban permanently\?$/);
  await expect(panel.getByRole("status")).toContainText(/[1-9]\d* kanban dropped\./, { timeout: 60_000 });
  await expect.poll(async () => (await fetch(`${url}/api/trace/${flow.kanban[0]?.flow}`)).text()).toContain('"dropped"');
});

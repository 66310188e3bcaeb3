import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { accessible, send, signIn, token } from "./aion";

// Follows failures to their repair on a running AION, without stubs: a restart, a pick's exception, a late reading, and a
// reading's way into a window. Also reads a screen's trouble in Japanese.

const screenPort = Number(process.env.PAGE_PORT) - 85 + 29;
const api = (method: string, path: string, body: string | null = null) => fetch(`${process.env.AION_URL}/api/${path}`, { method, body, headers: { Authorization: `Bearer ${token()}`, "Content-Type": "application/yaml" } });
const get = async <T>(path: string) => (await (await api("GET", path)).json()) as T;

const traceback = (exception: string) => JSON.stringify({ level: "ERROR", message: `the handler failed on kanban 1 of flow 1:\nTraceback (most recent call last):\n  File "a.py", line 1, in handle\n${exception}` });
const FILE = `deviceName: press-line-2
microservices:
  checker:
    always: yes
    withoutKanban: yes
    command: ${JSON.stringify(["sh", "-c", 'printf "%s\\n" "$0" "$1"; exec sleep 600', traceback("ZeroDivisionError: division by zero"), traceback("KeyError: lot")])}
  valid:
    readyMade: {compute: {where: kn > 0}}
    nextService: {default: [{name: per-5s}]}
  per-5s:
    readyMade: {window: {every: 5s, by: press, time: at, wait: 5s, fields: {kn: [sum]}}}
  too-hard:
    readyMade: {alarm: {when: kn > 100}}
pages:
  wall: {port: ${screenPort}, access: open, show: [{alarms: [too-hard]}, {button: Test, send: {too-hard: {kn: ERR}}}]}
`;

test.beforeAll(async () => {
  const applied = await api("PUT", "file", FILE);
  expect(applied.status, await applied.text()).toBe(200);
  await expect.poll(async () => (await get<{ inPlace: boolean }>("topology")).inPlace, { timeout: 80_000 }).toBe(true);
});

test.afterAll(async () => {
  for (const { id, service } of await get<{ id: string; service: string }[]>("dead")) if (["per-5s", "too-hard"].includes(service)) await api("DELETE", `dead/${id}`);
  await api("PUT", "file", readFileSync("e2e/services.yml", "utf8"));
});

test("an operator restarts a running service from its panel, and the audit log records it", async ({ page }) => {
  const pid = async () => (await get<{ instances: { pid: number | null }[] }>("services/checker")).instances[0]?.pid;
  const restart = page.getByRole("button", { name: "Restart", exact: true });
  await page.goto("./#service/checker");
  await expect(page.locator(".panel .state")).toContainText(/running/i);
  await expect(restart).toHaveCount(0);

  const before = await pid();
  await signIn(page);
  await page.reload();
  await restart.click();
  await expect(page.getByText("Restart all instances of checker?")).toBeVisible();
  await restart.click();
  await expect.poll(async () => ((await pid()) ?? before) !== before).toBe(true);
  await expect.poll(async () => (await api("GET", "audit")).text()).toContain("POST /api/services/checker/restart");

  await page.goto("./#service/per-5s");
  await expect(page.locator(".panel")).toContainText("wait: 5s");
  await expect(restart).toHaveCount(0);
});

test("each exception is a pick of its own", async ({ page }) => {
  await page.goto("./#logs");
  await expect(page.locator("li.pick", { hasText: "ZeroDivisionError: division by zero" })).toHaveCount(1);
  await expect(page.locator("li.pick", { hasText: "KeyError: lot" })).toHaveCount(1);
});

test("a reading leads to its window's results, and a late one says that a resend can't succeed", async ({ page }) => {
  await signIn(page);
  const at = Date.now();
  const flow = await send("valid", 1, { press: "p1", kn: 17, at });
  await send("valid", 1, { press: "p1", kn: 4, at });
  await send("valid", 1, { press: "p2", kn: 99, at });
  await page.goto(`./#flow/${flow}`);
  await expect(page.locator(".flow-end")).toContainText("The reading counts in a window, whose result starts a flow of its own.");
  await expect.poll(async () => (await get<{ kanban: unknown[] }>("kanban?service=per-5s&receipts=false")).kanban).toHaveLength(2);
  await page.getByRole("link", { name: "Show the results since this reading" }).click();
  await expect(page.locator(".found li", { hasText: "p1" })).toContainText("sum 21");

  await page.goto(`./#flow/${await send("valid", 1, { press: "p1", kn: 0, at })}`);
  await expect(page.locator(".flow-end")).toHaveText("valid handled the kanban, and sent no output. Its 'where' may have filtered the kanban out.");

  // The first reading reaches the rule in memory, and the second through its queue.
  await send("valid", 1, { press: "p1", kn: 1, at });
  await send("per-5s", 1, { press: "p1", kn: 1, at });
  await page.goto("./#parked");
  const late = page.locator(".parked li", { hasText: "Sending this kanban again can't succeed unless" });
  await expect(late).toHaveCount(2);
  await expect(late.first().getByRole("button", { name: "Send again" })).toBeEnabled();
});

test.describe("in Japanese", () => {
  test.use({ locale: "ja", viewport: { width: 390, height: 800 } });

  test("a screen and the page use the same sentences for a blind alarm and its health alert", async ({ page }) => {
    await expect(() => page.goto(`http://127.0.0.1:${screenPort}/`)).toPass();
    await page.getByRole("button", { name: "Test" }).click();
    await expect(page.locator("footer")).toContainText(/受け付けられませんでした。 \(詳細: .*kn/);
    await expect(page.locator(".alarms")).toHaveText("too-hard が判定できません。届いたデータを処理できません。センサーとアラームの設定を確認してください。");
    await expect(page.locator(".troubles")).toContainText("too-hard が判定できません");
    await expect(page.locator(".troubles")).not.toContainText(/can't|has dead/);
    await accessible(page);

    await page.goto("./#health");
    await expect(page.locator(".findings b", { hasText: "too-hard が判定できません" })).toBeVisible();
  });
});

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test, type APIRequestContext, type Page } from "@playwright/test";
import { accessible, picture, send, signIn, token } from "./aion";

// Tests the editor's "Try" button against a running AION. It starts a dry run ("trial"), which runs a changed
// services.yml on logged kanban (messages) without applying it. A service "finishes" a kanban when it outputs one.

const headline = (page: Page) => page.getByRole("status").first();
const field = (page: Page) => page.getByRole("textbox", { name: "services.yml" });
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const row = (page: Page, service: string) => page.getByRole("row").filter({ has: page.getByRole("rowheader", { name: service }) });

const FILE = `deviceName: press-line-2
microservices:
  to-bar:
    readyMade: {compute: {where: raw != null, set: {bar: raw / 100}}}
    nextService: {default: [{name: too-high}]}
  too-high:
    readyMade: {alarm: {when: bar > 180}}
    nextService: {default: [{name: foreman}]}
  foreman: {always: yes, command: [sleep, "600"]}
`;
/**
 * In hundredths of a bar. The alarm is raised once with a limit of 180, twice with 173, and three times with 170. Each
 * alarm outputs two kanban: raised and cleared.
 */
const READINGS = [10_000, 17_500, 10_000, null, 19_000, 10_000, 17_200, 10_000];

async function applyFile(request: APIRequestContext, file: string) {
  const answered = await request.put("./api/file", { headers: { Authorization: `Bearer ${token()}`, "Content-Type": "application/yaml" }, data: file });
  expect(answered.status(), await answered.text()).toBe(200);
}

async function tryFile(page: Page, file: string) {
  await signIn(page);
  await page.goto("./#file");
  await expect(button(page, "Try")).toBeDisabled();
  await field(page).focus();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(file);
  await button(page, "Try").click();
}

/** Lists the dry-run processes that this AION has started. */
function trials(): string[] {
  const processes = execFileSync("ps", ["-ewwo", "args", "e"], { encoding: "utf8", maxBuffer: 1 << 26 }).split("\n");
  return processes.filter((line) => line.includes("try --file=-") && line.includes(`AION_HOME=${process.env.AION_HOME}`));
}

test.describe.configure({ timeout: 180_000 });
const LONG_TIMEOUT = { timeout: 120_000 };

test.beforeAll(async ({ request }) => {
  await applyFile(request, FILE);
  const json = async (path: string) => (await (await request.get(path)).json()) as Record<string, unknown>;
  await expect.poll(async () => (await json("./api/topology")).inPlace, LONG_TIMEOUT).toBe(true);
  for (const raw of READINGS) await send("to-bar", 1, { raw, note: "<b>=1+1</b>" });
  await expect.poll(async () => (await json("./api/kanban?service=too-high&key=cleared")).kanban, LONG_TIMEOUT).toHaveLength(1);
  // A dry run does not compare the last two seconds of its time range.
  const sent = Date.now();
  await expect.poll(async () => Date.parse(String((await json("./api/kanban/lag")).storedUntil)), LONG_TIMEOUT).toBeGreaterThan(sent + 3_000);
});
test.afterAll(async ({ request }) => applyFile(request, readFileSync("e2e/services.yml", "utf8")));

test("names a failure in the headline, lists the other differences, and returns to the editor", async ({ page }) => {
  // Without the filter, to-bar fails on the null reading.
  await tryFile(page, FILE.replace("where: raw != null, ", "").replace("180", "170"));
  await expect(headline(page)).toContainText("With this change, to-bar would have failed on 1 kanban. Nothing is applied.", LONG_TIMEOUT);
  await expect(row(page, "too-high")).toContainText("2 more raised");
  await expect(row(page, "foreman")).toContainText("6 kanban instead of 2");
  await expect(button(page, "Apply anyway")).toBeVisible();
  await picture(page, "trial");
  await page.getByText(/would fail on 1: /).click();
  await expect(row(page, "to-bar")).toContainText('"note":"<b>=1+1</b>"');
  for (const [width, colorScheme] of [[390, "dark"], [1280, "light"]] as const) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    await accessible(page);
  }

  await button(page, "Back to the file").click();
  await expect(field(page)).toContainText("bar > 170");
  await expect(button(page, "Try")).toBeFocused();
});

test("stops the dry run's process when the user cancels", async ({ page }) => {
  // This dry run never finishes, because its program reads no kanban.
  await tryFile(page, FILE.replace('"600"', '"601"'));
  await expect(page.getByText("These programs have changed, and did not run: foreman.")).toBeVisible(LONG_TIMEOUT);
  await button(page, "Try with these programs").click();
  await expect(page.getByRole("progressbar")).toBeVisible();
  await expect.poll(() => trials().filter((line) => line.includes("--run=foreman")), LONG_TIMEOUT).not.toEqual([]);

  await button(page, "Cancel").click();
  await expect(field(page)).toBeVisible();
  await expect.poll(trials, { timeout: 20_000 }).toEqual([]);
});

test("offers no dry run to a viewer", async ({ page, request }) => {
  await page.goto("./#file");
  await expect(field(page)).toBeVisible();
  await expect(button(page, "Try")).toHaveCount(0);
  expect((await request.post("./api/file/trial", { data: FILE })).status()).toBe(401);
});

test("applies a change after its dry run", async ({ page, request }) => {
  await tryFile(page, FILE.replace("180", "173"));
  await expect(headline(page)).toContainText("too-high would have finished 4 kanban instead of 2.", LONG_TIMEOUT);
  expect(await (await request.get("./api/file")).text()).toContain("bar > 180");

  await button(page, "Apply").click();
  await expect(headline(page)).toContainText("This file is in effect.");
  expect(await (await request.get("./api/file")).text()).toContain("bar > 173");
});

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, type APIRequestContext, type Page } from "@playwright/test";
import { accessible, box, inEveryLook, picture, signIn, token } from "./aion";

// Tests the web editor for services.yml, the pipeline's configuration, against a running AION. Each test starts with
// e2e/services.yml. `box` locates a service in the pipeline graph, and `picture` takes a screenshot for the docs.
// `inEveryLook` runs a test in each colour scheme, language and width.

const headline = (page: Page) => page.getByRole("status").first();
const field = (page: Page) => page.getByRole("textbox", { name: "services.yml" });
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const changed = (page: Page, service: string) => page.locator(".changes > li").filter({ has: page.getByRole("heading", { name: service }) });
/** The path of the file on the device, where a user may also edit it directly. */
const onDevice = join(process.env.AION_HOME ?? "", "config", "services.yml");

/** Applies a file through the API, as another user would with `aionctl apply`. */
async function put(request: APIRequestContext, file: string) {
  const answered = await request.put("./api/file", { headers: { Authorization: `Bearer ${token()}`, "Content-Type": "application/yaml" }, data: file });
  expect(answered.status(), await answered.text()).toBe(200);
}

/** Moves the cursor to the end of a line and types there. */
async function typeAfterLine(page: Page, line: string, text: string) {
  await field(page).getByText(line, { exact: true }).first().click();
  await page.keyboard.press("End");
  await page.keyboard.type(text);
}

const original = readFileSync("e2e/services.yml", "utf8");
test.beforeEach(async ({ request }) => put(request, original));
test.afterAll(async ({ request }) => put(request, original));

test("edits a microservice by keyboard: completion, error, diff and apply", async ({ page }) => {
  await signIn(page);
  await page.goto("./#service/recorder");
  await page.getByRole("link", { name: /line \d+/i }).focus();
  await page.keyboard.press("Enter");
  await expect(headline(page)).toContainText("This file is in effect.");
  await expect(field(page)).toBeFocused();

  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await page.keyboard.type("  sca");
  await expect(page.getByRole("option", { name: "scale" })).toBeVisible();
  await expect(page.getByText("number of instances, each with its own queue")).toBeVisible();
  // The editor ignores Enter during the first 75 ms of a completion list.
  await page.waitForTimeout(100);
  await page.keyboard.press("Enter");
  await page.keyboard.type("none");
  await page.keyboard.press("Escape");
  await expect(headline(page)).toContainText("The text has an error.");
  await expect(page.locator(".cm-line.error")).toContainText("scale: none");
  await expect(button(page, "Apply")).toBeDisabled();
  // The error message leads back to its line in the editor.
  await page.getByRole("button", { name: /^Line \d+: / }).focus();
  await page.keyboard.press("Enter");
  await expect(field(page)).toBeFocused();

  await page.keyboard.press("End");
  for (let i = 0; i < 4; i++) await page.keyboard.press("Backspace");
  await page.keyboard.type("2");
  await expect(headline(page)).toContainText("1 change. Not applied yet.");
  await expect(changed(page, "recorder")).toContainText("scale: 1 → 2");
  await expect(page.getByRole("region", { name: "The pipeline after the change" })).toContainText("recorder~changed");
  // The draft survives a visit to another page.
  await page.getByRole("link", { name: "Pipeline", exact: true }).click();
  await page.goBack();
  await expect(headline(page)).toContainText("1 change.");
  await accessible(page);

  // Escape leaves the editor, so that Tab can reach the buttons.
  await field(page).focus();
  await page.keyboard.press("Escape");
  await expect(field(page)).not.toBeFocused();
  await page.keyboard.press("Tab");
  await expect(button(page, "Apply")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page.getByText(/In effect since \d\d:\d\d:\d\d\./)).toBeVisible();
  await page.getByRole("link", { name: "See the pipeline" }).click();
  await expect(box(page, "recorder")).toContainText("× 2");
});

test("shows a difference as a graph", async ({ page }) => {
  await signIn(page);
  await page.goto("./#file/alert-report");
  // This is the default value, so it changes nothing.
  await typeAfterLine(page, "alert-report:", "\n  withoutKanban: no");
  await expect(headline(page)).toContainText("Only the text differs.");
  await page.keyboard.press("Control+a");
  // Renames a service, which appears as one removed and one new.
  await page.keyboard.insertText(original.replaceAll("alert-report", "text-message").replace("deviceName:", "debug: no\ndeviceName:"));
  const graph = page.getByRole("region", { name: "The pipeline after the change" });
  await expect(graph).toContainText("text-message+new");
  await expect(graph).toContainText("alert-report−gone");
  await expect(changed(page, "alert-report")).toContainText("The service stops when its queue has been empty for 10 s.");
  await expect(changed(page, "load-watch")).toContainText("+ alert → text-message");
  await field(page).press("Control+Home");
  await picture(page, "file");
  await button(page, "Discard my changes").click();
  await expect(headline(page)).toContainText("This file is in effect.");
});

test("keeps the scroll position when the file changes", async ({ page, request }) => {
  await signIn(page);
  await page.goto("./#file");
  const text = page.locator(".cm-scroller");
  await expect(field(page)).toContainText("deviceName: press-line-2");
  await text.evaluate((scroller) => (scroller.scrollTop = 400));
  const read = field(page).getByText("recorder:", { exact: true });
  const before = (await read.boundingBox())?.y ?? 0;
  // Inserts a line above the visible part. The changed interval shows when the new text has arrived.
  await put(request, original.replace("deviceName: press-line-2", "deviceName: press-line-2\ndebug: no").replace("interval: 600000", "interval: 700000"));
  await expect(field(page)).toContainText("interval: 700000");
  await expect.poll(async () => Math.round(((await read.boundingBox())?.y ?? 0) - before)).toBe(0);
});

test("asks for confirmation before a file stops every microservice", async ({ page }) => {
  await signIn(page);
  await page.goto("./#file/recorder");
  await expect(field(page)).toBeFocused();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText("microservices: {}");
  await button(page, "Apply").click();
  await expect(page.getByRole("alert")).toContainText("This file stops every running microservice.");
  await expect(button(page, "Cancel")).toBeFocused();
  await accessible(page);
  await page.keyboard.press("Enter");
  await expect(page.getByRole("alert")).toHaveCount(0);
  expect(readFileSync(onDevice, "utf8")).toBe(original);
  await button(page, "Apply").click();
  await button(page, "Stop them all and apply").click();
  await expect(page.getByText(/In effect since/)).toBeVisible();
  expect(readFileSync(onDevice, "utf8")).toContain("microservices: {}");
});

test("rolls back", async ({ page, request }) => {
  await signIn(page);
  await put(request, original.replace("interval: 600000", "interval: 700000"));
  await page.goto("./#file");
  await page.locator(".revisions a").nth(1).click();
  await expect(headline(page)).toContainText("The file of");
  await expect(changed(page, "disk-report")).toContainText("interval: 700000 → 600000");
  await accessible(page);
  await button(page, "Roll back to this file").click();
  await button(page, "Roll back").click();
  await expect(headline(page)).toContainText("This file is in effect.");
  expect(readFileSync(onDevice, "utf8")).toBe(original);
});

test("a rollback does not undo a change that the user has not seen", async ({ page, request }) => {
  await signIn(page);
  await put(request, original.replace("interval: 600000", "interval: 700000"));
  await page.goto("./#file");
  await page.locator(".revisions a").nth(1).click();
  await button(page, "Roll back to this file").click();
  await put(request, original.replace("interval: 600000", "interval: 800000"));
  await expect(changed(page, "disk-report")).toContainText("800000");
  await button(page, "Roll back").click();
  await expect(page.getByRole("alert")).toContainText("changed");
  expect(readFileSync(onDevice, "utf8")).toContain("interval: 800000");
});

test("hides secrets and buttons from a viewer", async ({ page, request }) => {
  await put(request, original.replace("MODEL: /models/labels.onnx", "MODEL: /models/labels.onnx\n      API_TOKEN: hunter2"));
  await page.goto("./#file/label-reader");
  await expect(field(page)).toContainText("API_TOKEN: ***");
  await expect(page.getByText("You may read this file, but not change it.")).toBeVisible();
  await expect(page.locator("main").getByRole("button")).toHaveCount(0);
});

test("opens the file on the device even if it has errors", async ({ page }) => {
  await signIn(page);
  await page.goto("./#file");
  await expect(headline(page)).toContainText("This file is in effect.");
  writeFileSync(onDevice, original.replace("startup: yes", "start-up: yes"));
  await expect(headline(page)).toContainText("The file on the device has errors. The last valid file stays in effect.");
  await expect(page.getByRole("button", { name: /^Line \d+: .*startup/ })).toBeVisible();
  // A lost connection takes precedence in the headline.
  await page.context().setOffline(true);
  await expect(headline(page)).toContainText(/AION is not responding|No updates since/);
});

inEveryLook("is accessible", async (page) => {
  await signIn(page);
  await page.goto("./#file/recorder");
  await typeAfterLine(page, "recorder:", "\n  scale: two");
  await expect(page.locator(".cm-line.error")).toBeVisible();
  await accessible(page);
  for (let i = 0; i < 3; i++) await page.keyboard.press("Backspace");
  await page.keyboard.type("2");
  await expect(page.locator(".changes")).toBeVisible();
  await accessible(page);
  // Discards the draft, and confirms the browser's warning about unsaved changes.
  page.once("dialog", (dialog) => void dialog.accept());
  await page.reload();
});

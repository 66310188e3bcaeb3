import { expect, test, type Page } from "@playwright/test";
import { accessible, inEveryLook, picture, send, signIn, token } from "./aion";

// Tests searching, viewing and sending kanban (messages) in the web UI, against a running AION with the pipeline in
// e2e/services.yml. A flow is a kanban and all that result from it, like a trace. For each kanban, the camera outputs
// frame.png (688 px wide), boxes.svg and the name of a missing file. `inEveryLook` runs a test in each colour scheme,
// language and width, and sets `pictured` for the docs' screenshot.

/** Sends a kanban to the camera, and waits for the flow's three hops: the request, the camera and the recorder. */
async function takePicture(metadata: Record<string, unknown>): Promise<string> {
  const flow = await send("camera", 1, metadata);
  await expect
    .poll(async () => (await (await fetch(`${process.env.AION_URL}/api/trace/${flow}`)).json()).hops?.length, { timeout: 40_000 })
    .toBe(3);
  return flow;
}

const rows = (page: Page) => page.getByRole("list", { name: "Kanban" }).getByRole("listitem");
const headline = (page: Page) => page.getByRole("status").first();

test("finds the picture of a bottle, by mouse", async ({ page }) => {
  const bottle = `Nr. ${Date.now()}`;
  await takePicture({ bottle });
  await page.goto("./");
  await page.getByRole("link", { name: "Kanban", exact: true }).click();
  await expect(headline(page)).toContainText(/The newest kanban left .+ at \d\d:\d\d:\d\d/);
  await page.getByLabel("Text or id").fill(bottle.toLowerCase());
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByLabel("Service").selectOption("camera");
  await expect(rows(page)).toHaveCount(1);
  await expect(headline(page)).toContainText("1 kanban found");
  // The URL contains the search, so that it can be shared.
  expect(page.url()).toMatch(/#kanban\?text=nr\.\+\d+&service=camera$/);
  await page.reload();
  await expect(rows(page)).toHaveCount(1);

  await rows(page).first().getByRole("link").click();
  await expect(headline(page)).toContainText(/The flow finished in .+\./);
  const panel = page.getByRole("region", { name: "Kanban of camera" });
  const shot = panel.getByRole("img", { name: "frame.png" });
  await expect.poll(() => shot.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(688);
  await expect(panel).toContainText(bottle);
  await expect(panel).toContainText("the file was deleted");
  const svg = panel.getByRole("link", { name: "boxes.svg" });
  const [download] = await Promise.all([page.waitForEvent("download"), svg.click()]);
  expect(download.suggestedFilename()).toBe("boxes.svg");
});

test("works with only the keyboard", async ({ page }) => {
  const bottle = `keyboard ${Date.now()}`;
  await takePicture({ bottle });
  await page.goto("./#kanban");
  await expect(rows(page).first()).toBeVisible();
  await page.keyboard.press("/");
  await page.keyboard.type(bottle);
  await page.keyboard.press("Enter");
  // The request and the camera's output both name the bottle.
  await expect(rows(page)).toHaveCount(2);
  await rows(page).last().getByRole("link").focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Sent by hand" })).toBeFocused();
  await page.getByRole("list", { name: "Timeline of the flow" }).getByRole("link").nth(1).focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Kanban of camera" })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(rows(page)).toHaveCount(2);
});

test("shows older kanban on scrolling", async ({ page }) => {
  await page.goto("./#kanban?service=host-sensor");
  await expect.poll(() => rows(page).count()).toBeGreaterThan(40);
  const before = await rows(page).count();
  await rows(page).last().scrollIntoViewIfNeeded();
  await expect.poll(() => rows(page).count()).toBeGreaterThan(before);
});

test("sends a kanban and opens its flow", async ({ page }) => {
  await page.goto("./#send");
  // A viewer cannot send. Storing the token signs in.
  await expect(page.getByRole("button", { name: "Send" })).toHaveCount(0);
  await page.evaluate((own) => sessionStorage.setItem("aion.token", own), token());
  await page.reload();
  await page.getByRole("combobox", { name: "To" }).selectOption("camera");
  const metadata = page.getByLabel("Metadata");
  await metadata.fill('{"bottle": }');
  await expect(page.getByText("Invalid JSON")).toBeVisible();
  await expect(page.getByRole("button", { name: "Send" })).toBeDisabled();
  await metadata.fill('{"bottle": 12345678901234567890, "note": "<b>text</b>"}');
  // The draft survives a visit to another page.
  await page.getByRole("link", { name: "Pipeline", exact: true }).click();
  await page.goBack();
  await expect(page.getByRole("combobox", { name: "To" })).toHaveValue("camera");
  // Escape does not discard the draft either.
  await metadata.press("Escape");
  await expect(metadata).toHaveValue(/<b>text/);
  await metadata.press("Control+Enter");
  await expect(headline(page)).toContainText("The flow finished in", { timeout: 40_000 });
  await expect(page.getByRole("region", { name: "Kanban of camera" })).toContainText("<b>text</b>");
  // Searching for the id opens the flow again.
  const id = /flow\/([\w-]+)/.exec(page.url())?.[1] ?? "";
  await page.goto("./#kanban");
  await page.getByLabel("Text or id").fill(id);
  await page.keyboard.press("Enter");
  await expect(headline(page)).toContainText("The flow finished in");
});

test("leads from the pipeline to the flow", async ({ page }) => {
  await page.goto("./#edge/host-sensor/load-watch");
  await page.getByRole("region", { name: "host-sensor → load-watch" }).getByRole("link", { name: "Show its flow" }).click();
  await expect(headline(page)).toContainText(/The flow finished|on its way/);
});

test("shows the newest picture of a microservice and of its route to the next one", async ({ page }) => {
  const flow = await takePicture({ bottle: 7 });
  for (const [address, panel] of [["#edge/camera/recorder", "camera → recorder"], ["#service/camera", "camera"]] as const) {
    await page.goto(`./${address}`);
    const shot = page.getByRole("region", { name: panel, exact: true }).getByRole("img", { name: "frame.png" });
    await expect.poll(() => shot.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(688);
  }
  await page.getByRole("link", { name: "Show its flow" }).click();
  expect(page.url()).toContain(flow);
});

test("updates the status line but keeps the list still until the user refreshes it", async ({ page }) => {
  await page.goto("./#kanban");
  await expect(page.getByText(/^as of \d\d:\d\d:\d\d$/)).toBeVisible();
  const [headlineBefore, listed] = [await headline(page).textContent(), await rows(page).first().textContent()];
  await expect(headline(page)).toContainText("The newest kanban left");
  await expect(headline(page)).not.toHaveText(headlineBefore ?? "");
  expect(await rows(page).first().textContent()).toBe(listed);
  await page.getByRole("button", { name: "Newest" }).click();
  await expect(rows(page).first()).not.toHaveText(listed ?? "");
});

test("explains an empty result, an unknown flow, an invalid time and an unreachable log", async ({ page }) => {
  await page.goto("./#kanban?service=nobody");
  await expect(headline(page)).toContainText("No such kanban found.");
  await page.goto("./#flow/unknown");
  await expect(headline(page)).toContainText("The log has no such flow.");
  await page.goto("./#kanban?from=yesterday");
  await expect(page.getByRole("alert")).toContainText("from must be a time");
  await page.route("**/api/kanban**", (route) => route.abort());
  await page.goto("./#kanban?text=a");
  await expect(headline(page)).toContainText("The log can't be searched.");
  await page.unroute("**/api/kanban**");
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(rows(page).first()).toBeVisible();
});

let shown = "";
inEveryLook("is accessible", async (page, pictured) => {
  await signIn(page);
  shown ||= await takePicture({ bottle: 88213, line: "press-line-2" });
  await page.goto("./#kanban");
  await expect(page.locator(".found li").first()).toBeVisible();
  await accessible(page);
  await page.goto(`./#flow/${shown}`);
  await expect(page.locator(".picture img")).toBeVisible();
  await accessible(page);
  if (pictured) await picture(page, "flow");
  await page.goto("./#send");
  await expect(page.locator("textarea")).toBeVisible();
  await accessible(page);
});

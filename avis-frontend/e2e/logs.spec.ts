import { expect, test, type Page } from "@playwright/test";
import { accessible, box, inEveryLook, picture, send } from "./aion";

// Tests the log viewer against a running AION with the pipeline in e2e/services.yml. There, label-reader repeatedly
// logs "loading" and "no such file", and exits. `box` locates a service in the pipeline graph. `inEveryLook` runs a
// test in each colour scheme, language and width, and sets `pictured` for the docs' screenshot.

const log = (page: Page) => page.getByRole("region", { name: "Logs" });
const lines = (page: Page) => log(page).getByRole("listitem");
const headline = (page: Page) => page.getByRole("status").first();

/** Makes the camera log a line that names the bottle. */
const write = (bottle: string) => send("camera", 1, { bottle });

test("links from a microservice to its log, finds a line and shows its context", async ({ page }) => {
  await page.goto("./");
  await box(page, "label-reader").click();
  await page.getByRole("region", { name: "label-reader" }).getByRole("link", { name: "Search", exact: true }).click();
  await expect(lines(page).last()).toContainText("label-reader");
  await page.getByLabel("Text").fill("NO SUCH");
  await page.getByRole("button", { name: "Search" }).click();
  await expect(headline(page)).toContainText(/\d+ lines? found/);
  await expect(lines(page).filter({ hasText: "loading" })).toHaveCount(0);
  await expect(lines(page).last().locator("mark")).toHaveText("no such");
  // The URL contains the search, so that it can be shared.
  expect(page.url()).toMatch(/#logs\?text=NO\+SUCH&service=label-reader$/);
  await page.reload();
  await lines(page).last().getByRole("link").click();
  await expect(headline(page)).toContainText("Log of label-reader around");
  await expect(log(page).locator("[aria-current]")).toContainText("no such file");
  await expect(lines(page).filter({ hasText: "loading" }).first()).toBeVisible();
  await page.getByRole("link", { name: "Back to the search" }).click();
  await expect(headline(page)).toContainText("found");
});

test("works with only the keyboard", async ({ page }) => {
  await page.goto("./#logs/all");
  await expect(lines(page).first()).toBeVisible();
  await page.keyboard.press("/");
  await page.keyboard.type("no such file");
  await page.keyboard.press("Enter");
  await expect(headline(page)).toContainText("found");
  await log(page).focus();
  await page.keyboard.press("ArrowUp");
  await expect(lines(page).last().getByRole("link")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(headline(page)).toContainText("Log of label-reader around");
  await expect(log(page).locator("[aria-current] > a")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(headline(page)).toContainText("found");
});

test("shows new lines immediately as plain text, and keeps the scroll position", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 400 });
  await page.goto("./#logs?service=camera");
  const first = `${Date.now()}`;
  // Colour codes are removed, HTML stays text, and a control character is shown as its code.
  await write(`${first} \u001b[31m<b>red</b>\u001b[0m\u0000`);
  await expect(lines(page).last()).toContainText(`picture of ${first} <b>red</b><U+0000>`);
  // The view follows new lines while it is at the bottom.
  for (let bottle = 0; bottle < 20; bottle++) await write(`${first}.${bottle}`);
  await expect(lines(page).last()).toContainText(`${first}.19`);
  await expect(lines(page).last()).toBeInViewport();

  // After the user scrolls up, a new line only shows a button.
  await log(page).hover();
  await page.mouse.wheel(0, -200);
  await expect(lines(page).last()).not.toBeInViewport();
  const place = () => log(page).evaluate((element) => element.scrollTop);
  const before = await place();
  await write(`${first} last`);
  const button = page.getByRole("button", { name: "1 new line" });
  await expect(button).toBeVisible();
  expect(await place()).toBe(before);
  await button.click();
  await expect(lines(page).last()).toBeInViewport();
  await expect(button).toHaveCount(0);
});

test("explains an empty result, an invalid time, an expired line and unreachable logs", async ({ page }) => {
  await page.goto("./#logs?text=nobody%20writes%20this");
  await expect(headline(page)).toContainText("No such line found.");
  await page.goto("./#logs?from=yesterday");
  await expect(page.getByRole("alert")).toContainText("from must be a time");
  await page.goto("./#logs/unknown");
  await expect(headline(page)).toContainText("This line is no longer stored.");
  await page.route("**/api/logs**", (route) => route.abort());
  await page.goto("./#logs?service=camera");
  await expect(headline(page)).toContainText("The logs can't be read.");
  await page.unroute("**/api/logs**");
  await expect(lines(page).first()).toBeVisible();
});

inEveryLook("is accessible", async (page, pictured) => {
  await page.goto("./#logs/all");
  await expect(page.locator(".line").first()).toBeVisible();
  await accessible(page);
  if (pictured) {
    // Uses a search, because other lines would reveal the machine's network interfaces.
    for (const bottle of [88213, 88217, 88220]) await write(`bottle ${bottle}, no label`);
    await page.goto("./#logs?text=label");
    await expect(lines(page).last()).toContainText("88220");
    await picture(page, "logs");
  }
  await page.locator(".line > a").last().click();
  await expect(page.locator(".line[aria-current]")).toBeVisible();
  await accessible(page);
});

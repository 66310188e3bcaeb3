import { expect, test, type Locator, type Page } from "@playwright/test";
import { accessible, inEveryLook, picture, send, signIn, token } from "./aion";

// Tests the list of picks: log lines that AION selects as important, grouped by pattern. It uses a running AION with
// the pipeline in e2e/services.yml, where label-reader keeps exiting with an error, and the camera logs the `bottle` of
// each message sent to it. `picture` takes a screenshot for the docs. `inEveryLook` runs a test in each colour scheme,
// language and width.

const headline = (page: Page) => page.getByRole("status").first();
const pick = (page: Page, text: string) => page.locator("li.pick").filter({ hasText: text });
const crashPick = (page: Page) => pick(page, "no such file: /models/labels.onnx");
test("opens with the important lines and their reasons, and links to their context", async ({ page }) => {
  await page.goto("./");
  await page.getByRole("link", { name: "Logs" }).click();
  await expect(crashPick(page)).toContainText("The last line before the service exited");
  await expect(headline(page)).toContainText(/\d+ things? to read out of [\d,]+ lines? since/);
  // The column header is aligned with the messages.
  const left = (one: Locator) => one.evaluate((element) => Math.round(element.getBoundingClientRect().left));
  expect(await left(page.getByText("Message", { exact: true }))).toBe(await left(crashPick(page).getByRole("heading")));
  // A viewer can open a pick, but cannot change anything.
  await crashPick(page).getByRole("link", { name: "label-reader" }).click();
  await expect(crashPick(page)).toContainText("Exit code");
  await expect(page.locator("main").getByRole("button")).toHaveCount(0);
  await crashPick(page).getByRole("link", { name: /\d\d:\d\d:\d\d/ }).last().click();
  await expect(headline(page)).toContainText("Log of label-reader around");
  await page.getByRole("link", { name: "Back to the important lines" }).click();
  await expect(crashPick(page)).toContainText("Exit code");
  await crashPick(page).getByRole("link", { name: "All lines like this" }).click();
  await expect(headline(page)).toContainText("found");
  await page.goto("./#logs");
  await page.getByRole("link", { name: "Show all" }).click();
  await expect(page.getByRole("search", { name: "Logs" })).toBeVisible();
});

test("works with only the keyboard", async ({ page }) => {
  await page.goto("./#logs");
  await crashPick(page).getByRole("link").focus();
  await page.keyboard.press("Enter");
  await expect(crashPick(page)).toContainText("Exit code");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect(headline(page)).toContainText("Log of label-reader around");
  await page.keyboard.press("Escape");
  await expect(crashPick(page).getByRole("link").first()).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(crashPick(page)).not.toContainText("Exit code");
  await expect(crashPick(page).getByRole("link")).toBeFocused();
  await page.keyboard.press("/");
  await expect(page.getByLabel("Text")).toBeFocused();
});

test("mutes a pick, lists it as muted, and unmutes it", async ({ page }) => {
  await signIn(page);
  await page.goto("./#logs");
  const mute = async () => {
    await page.getByRole("button", { name: "for an hour" }).click();
    await expect(pick(page, "label-reader: muted for an hour.")).toBeVisible();
    await expect(crashPick(page)).toHaveCount(0);
  };
  await crashPick(page).getByRole("link", { name: "label-reader" }).click();
  await mute();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(crashPick(page)).toContainText("Exit code");
  await mute();
  await page.reload();
  await expect(page.getByRole("link", { name: "Muted" })).toBeVisible();
  await expect(crashPick(page)).toHaveCount(0);
  await page.getByRole("link", { name: "Muted" }).click();
  await expect(headline(page)).toContainText("1 entry is muted.");
  await expect(crashPick(page)).toContainText(/Muted until \w+ \d+ \d\d:\d\d\./);
  await accessible(page);
  await crashPick(page).getByRole("button", { name: "Unmute" }).click();
  await page.getByRole("link", { name: "Show it" }).click();
  await expect(crashPick(page)).toContainText("Exit code");
});

test("validates, tries and saves a rule, whose picks appear immediately and can be marked as read", async ({ page }) => {
  test.slow();
  const lens = "a dirty lens";
  await send("camera", 1, { bottle: lens });
  await signIn(page);
  // The camera starts only when its first kanban arrives.
  await page.goto(`./#logs?text=${lens}`);
  await expect(headline(page)).toContainText(/\d+ lines? found/, { timeout: 90_000 });
  await page.goto("./#logs/rules");
  const text = page.getByLabel("Rules", { exact: true });
  const rule = (key: string) => `rules:\n  - name: lens\n    pattern: ${lens}\n    ${key}: The lens needs cleaning\n`;
  await text.fill(rule("reson"));
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("1 error. Not saved yet.")).toBeVisible();
  await expect(page.locator(".faulty")).toContainText("did you mean reason?");
  await accessible(page);
  await text.fill(rule("reason"));
  await page.getByRole("button", { name: "Try on yesterday's lines" }).click();
  await expect(page.getByText(/These rules find 1 important entry in/)).toBeVisible();
  await expect(pick(page, "camera")).toContainText("The lens needs cleaning. Rule “lens”.");
  await picture(page, "rules");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Saved.")).toBeVisible();

  await page.getByRole("link", { name: "Back to the important lines" }).click();
  const dirty = pick(page, "The lens needs cleaning");
  await expect(crashPick(page)).toBeVisible();
  await send("camera", 1, { bottle: lens });
  await expect(dirty).toBeVisible();
  await dirty.getByRole("link").click();
  await dirty.getByRole("button", { name: "Mark as read" }).click();
  await expect(pick(page, "camera: marked as read")).toBeVisible();
  await expect(dirty).toHaveCount(0);
  // The pick returns when its line recurs.
  await send("camera", 1, { bottle: lens });
  await expect(dirty).toBeVisible();
});

test("merges and splits groups, labels them, and undoes both", async ({ page }) => {
  await signIn(page);
  const answer = await page.request.put("./api/picks/rules", {
    headers: { Authorization: `Bearer ${token()}`, "Content-Type": "application/yaml" },
    data: "rules: [{name: crack, pattern: crack, reason: The glass is broken}, {name: scratch, pattern: scratch, reason: The glass is dull}]",
  });
  expect(answer.status()).toBe(200);
  await page.goto("./#logs");
  for (const bottle of ["a crack", "a bottle with one more crack"]) await send("camera", 1, { bottle });
  let picks = pick(page, "The glass is broken");
  await expect(picks).toHaveCount(2);
  const regroup = async (label: string, choice: RegExp, button: string) => {
    await picks.first().getByRole("link").first().click();
    await page.getByText("Merge or split").click();
    const field = page.getByLabel(label);
    await field.selectOption(await field.locator("option").filter({ hasText: choice }).first().textContent());
    await page.getByRole("button", { name: button, exact: true }).click();
  };
  await regroup("This is the same as", /crack/, "Merge");
  await expect(picks).toHaveCount(1);
  const undoRegroup = async (expectedText: string, button: string) => {
    await picks.first().getByRole("link").first().click();
    await expect(picks.first()).toContainText(expectedText);
    await accessible(page);
    await page.getByRole("button", { name: button }).click();
  };
  await undoRegroup("Merged by hand from", "Undo merge");
  await expect(picks).toHaveCount(2);
  await page.goto("./#logs");
  await expect(page.locator("li.pick.open")).toHaveCount(0);
  await picture(page, "picks");

  picks = pick(page, "The glass is dull");
  const scratch = async () => {
    for (const number of [17, 18]) await send("camera", 1, { bottle: `scratch ${number}` });
  };
  await scratch();
  await expect(picks.locator(".times")).toContainText(["2"]);
  // Splits by the last word, because lines of other tests may have made AION treat "scratch" as variable too.
  await regroup("Split by", /\[<\*>]$/, "Split");
  await scratch();
  // The original pick remains beside one for each number. Undoing the split adds up all four lines.
  await expect(picks).toHaveCount(3);
  await undoRegroup("Split by hand", "Undo split");
  await expect(picks.locator(".times")).toContainText(["4"]);
});

test("says when the logs can't be read, and since when there have been no updates", async ({ page }) => {
  await page.route("**/api/picks**", (route) => route.abort());
  await page.goto("./#logs");
  await expect(headline(page)).toContainText("The logs can't be read.");
  await page.unroute("**/api/picks**");
  await expect(crashPick(page)).toBeVisible();
  await page.route("**/api/**", (route) => route.abort());
  await page.context().setOffline(true);
  await expect(headline(page)).toContainText(/No updates since \d\d:\d\d:\d\d/, { timeout: 60_000 });
  await expect(crashPick(page)).toBeVisible();
});

inEveryLook("is accessible", async (page) => {
  await signIn(page);
  await page.goto("./#logs");
  await expect(crashPick(page)).toBeVisible();
  await accessible(page);
  await crashPick(page).getByRole("link").click();
  await page.locator("summary").click();
  await accessible(page);
  await page.goto("./#logs/rules");
  await expect(page.locator("#rules")).toBeVisible();
  await accessible(page);
});

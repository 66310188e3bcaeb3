import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, type Page } from "@playwright/test";
import { trouble } from "../src/testing/samples";
import { accessible, inEveryLook, picture, signIn } from "./aion";

// Tests the disk page against a running AION. The service data-sweeper deletes old files by rules, and a sweep is one
// of its passes. `picture` takes a screenshot for the docs. `inEveryLook` runs a test in each colour scheme, language
// and width.

const home = process.env.AION_HOME ?? "";
const headline = (page: Page) => page.getByRole("status").first();
const section = (page: Page, name: string) => page.getByRole("region", { name });

// Creates two files of 5 kB, and a rule that matches them but runs too rarely to delete them by itself.
test.beforeAll(() => {
  const folder = join(home, "Data/disk-test_1");
  mkdirSync(folder, { recursive: true });
  for (const name of ["old.tmp", "accident.mp4"]) writeFileSync(join(folder, name), "x".repeat(5_000));
  writeFileSync(join(home, "config/data-sweeper.yml"), "rules:\n  - service: disk-test\n    olderThan: 1s\n    every: 30d\n");
});

test("shows how full the disk is, and which files are kept", async ({ page }) => {
  await page.goto("./");
  await page.getByRole("link", { name: "Device" }).click();
  await page.getByRole("link", { name: "Disk" }).click();
  await expect(headline(page)).toContainText(/The disk is \d+ % full\.|The disk stays \d+ % full\.|The disk will be full in/);
  await expect(page.getByText(/^[\d.]+ [GT]B of [\d.]+ [GT]B$/)).toBeVisible();
  await expect(section(page, "What stays, and why")).toContainText("No rule matches it");
  // A viewer cannot change anything.
  await expect(page.locator("main").getByRole("button")).toHaveCount(0);
});

test("keeps a file and releases it, without a mouse", async ({ page }) => {
  await signIn(page);
  await page.goto("./#disk");
  const field = page.getByLabel("File or folder to keep");
  await field.fill("Data/nowhere");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("alert")).toContainText("does not exist");
  await field.fill("Data/disk-test_1/accident.mp4");
  await page.keyboard.press("Enter");
  const kept = section(page, "Kept by hand").getByRole("listitem").filter({ hasText: "accident.mp4" });
  await expect(kept).toBeVisible();
  await expect(page.getByText("Data/disk-test_1/accident.mp4 is protected from deletion.")).toBeVisible();
  await kept.getByRole("button", { name: "Release" }).focus();
  await page.keyboard.press("Enter");
  await expect(kept).toHaveCount(0);
});

test("deletes the files that match the rules after confirmation", async ({ page }) => {
  // The sweeper deletes no file that is less than a minute old.
  test.setTimeout(240_000);
  await signIn(page);
  const deletionPlan = section(page, "What a sweep would delete now");
  await expect(async () => {
    await page.goto("about:blank");
    await page.goto("./#disk");
    await expect(deletionPlan).toContainText("Older than the rule allows", { timeout: 5_000 });
  }).toPass({ timeout: 180_000 });
  await picture(page, "disk");
  // The confirmation must show current figures, even if the page has been open for hours.
  await page.route("**/api/sweeps/plan", async (route) => {
    const answer = await route.fetch();
    const plan = (await answer.json()) as { files: { files: number }[] };
    await route.fulfill({ json: { ...plan, files: plan.files.map((line) => ({ ...line, files: 7 })) } });
  });
  await deletionPlan.getByRole("button", { name: "Delete now" }).click();
  await expect(deletionPlan).toContainText("Delete 7 files");
  await page.unroute("**/api/sweeps/plan");
  await deletionPlan.getByRole("button", { name: "Cancel" }).click();
  await deletionPlan.getByRole("button", { name: "Delete now" }).click();
  await expect(deletionPlan).toContainText(/Delete 2 files, 10 kB\?/);
  await deletionPlan.getByRole("button", { name: "Cancel" }).click();
  await deletionPlan.getByRole("button", { name: "Delete now" }).click();
  await deletionPlan.getByRole("button", { name: "Delete now" }).click();
  await expect(page.getByText("Deleted 2 files, 10 kB.")).toBeVisible();
  await expect(section(page, "Recently deleted")).toContainText("by hand");
});

test("refreshes the deletion plan, and shows its time", async ({ page }) => {
  // The live status carries the device's time, which would undo the jump of the page's clock.
  await page.route(/\/api\/board/, (route) => route.abort());
  await page.clock.install();
  await page.goto("./#disk");
  const deletionPlan = section(page, "What a sweep would delete now");
  await expect(deletionPlan).toContainText(/This list is as of \d\d:\d\d:\d\d\./);
  const before = await deletionPlan.getByText("This list is as of").textContent();
  const asked = page.waitForRequest("**/api/sweeps/plan");
  // Advances the page's clock by 11 minutes.
  await page.clock.fastForward("11:00");
  await asked;
  await expect(deletionPlan.getByText("This list is as of")).not.toHaveText(before ?? "");
});

test("warns on the pipeline page before the disk is full", async ({ page }) => {
  const disk = { folders: ["Data"], bytes: 64e9, freeBytes: 16e9, inodes: 0, freeInodes: 0, hoursUntilFull: 5.2, staysFull: false };
  await page.route("**/api/sweeps/disk", (route) => route.fulfill({ json: { fullPercent: 80, enoughPercent: 70, disks: [disk] } }));
  await page.route("**/api/health", (route) => route.fulfill({ json: { troubles: [trouble("disk-fills", "", { figures: { hours: 5.2 } })] } }));
  await page.goto("./");
  await expect(headline(page)).toContainText("The disk will be full in 5 h.");
  await page.goto("./#disk");
  // 16 of 64 GB are free.
  await expect(headline(page)).toContainText("The disk will be full in 5 h. The disk is 75 % full.");
});

test("says when the sweeper is not responding, and since when there are no updates", async ({ page }) => {
  await page.route("**/api/sweeps**", (route) => route.fulfill({ status: 503, json: { detail: "data-sweeper does not answer" } }));
  await page.goto("./#disk");
  await expect(headline(page)).toContainText("The data-sweeper is not responding.");
  await page.unroute("**/api/sweeps**");
  await expect(headline(page)).toContainText("full");
  await page.route("**/api/sweeps/disk", (route) => route.abort());
  await expect(headline(page)).toContainText(/No updates since \d\d:\d\d:\d\d/);
});

inEveryLook("is accessible", async (page) => {
  await signIn(page);
  await page.goto("./#disk");
  await expect(page.locator(".amounts li").first()).toBeVisible();
  await accessible(page);
});

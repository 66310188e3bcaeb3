import { expect, test, type Page } from "@playwright/test";
import { board, line, plant, service, worker } from "../src/testing/samples";
import { accessible, answerWith, box, inEveryLook, picture } from "./aion";

// Tests the fleet page, on which a master device shows the devices that it manages (its workers). A kanban is a
// message. `plant` creates 60 workers that are healthy except for the given ones, and `worker` takes a name, health and
// status. `inEveryLook` runs a test in each colour scheme, language and width, and sets `pictured` for the docs'
// screenshot.

const headline = (page: Page) => page.getByRole("status").first();
/** The cards of the unhealthy workers. */
const boxes = (page: Page) => page.locator(".worst > li");

/**
 * "away" means unreachable, and "gives-up" that a service dead-letters its input. `ageMs` is the age of the last
 * report.
 */
const TROUBLED = plant(
  worker("press-22", {}, { state: "away", ageMs: 240_000 }),
  worker("shop-03", {}, { state: "away", ageMs: 43_200_000 }),
  worker("gate-04", { trouble: "blocked", reason: "disk alarm: 48 MB are free", troubleMs: 900_000, waiting: 1_204 }, { ageMs: 5_000 }),
  worker("press-17", { trouble: "gives-up", service: "surface-inspection", reason: "got 640 x 640, want 320", troubleMs: 1_560_000, dead: 214, waiting: 3 }),
  worker("press-09", {}, { ageMs: 20_000 }),
);

/** Stubs a master that runs its own recorder, and the API of press-17 behind the master. */
async function stubMaster(page: Page, workers = TROUBLED) {
  const queued = (device: string, count: number) => ({ device, state: "waiting", why: "", queued: count, limit: null, rate: 0, transfers: [] });
  const answers: Record<string, unknown> = {
    workers,
    file: "deviceName: plant-north\n",
    services: [service("recorder")],
    board: board([line("recorder")]),
    transfers: [queued("shop-03", 18_220), queued("press-22", 38)],
    "workers/press-17/api/services": [service("surface-inspection", "recorder@plant-north")],
    "workers/press-17/api/board": board([line("surface-inspection")]),
  };
  await answerWith(page, answers);
  return answers;
}

test("shows the unhealthiest of sixty workers first, each with the age of its status", async ({ page }) => {
  await stubMaster(page);
  await page.goto("./");
  await headline(page).getByRole("link", { name: "press-17 fails to handle kanban, gate-04 accepts no kanban." }).click();
  await expect(headline(page)).toContainText("2 are unreachable, 56 are healthy.");
  await expect(boxes(page)).toHaveText([
    /214 failed.*press-17.*surface-inspection failed to handle some kanban.*got 640 x 640, want 320.*2 s ago/,
    /1,204 waiting.*gate-04.*disk alarm.*5 s ago/,
    /18,220 waiting.*shop-03.*12 h ago/,
    /38 waiting.*press-22.*4 min ago/,
  ]);
  await expect(page.locator(".cells a")).toHaveCount(60);
  // The grid of all workers shows an age only for the outdated reports: those of press-09, press-22 and shop-03.
  await expect(page.locator(".cells small:not(:empty)")).toHaveText(["20 s", "4 min", "12 h"]);
});

test("keeps each worker in place when alerts end, and says when updates stop", async ({ page }) => {
  const answers = await stubMaster(page);
  await page.goto("./#fleet");
  const place = async () => (await page.getByRole("link", { name: /^press-22, / }).boundingBox())?.x;
  const before = await place();
  answers.workers = plant();
  await expect(headline(page)).toHaveText("Everything is healthy. All 60 workers are connected.");
  expect(await place()).toBe(before);
  // The stubbed API stops returning the workers.
  delete answers.workers;
  await expect(headline(page)).toContainText("No updates since");
});

test("leads to a worker's pipeline and back, without a mouse", async ({ page }) => {
  await stubMaster(page);
  await page.goto("./#fleet");
  await expect(boxes(page)).toHaveCount(4);
  await page.keyboard.press("/");
  await page.keyboard.type("press-17");
  await page.keyboard.press("Enter");
  await expect(box(page, "surface-inspection")).toBeVisible();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("press-17");
  await accessible(page);
  await page.keyboard.press("Escape");
  await expect(boxes(page)).toHaveCount(4);
});

test("explains why an unreachable worker shows nothing", async ({ page }) => {
  await stubMaster(page);
  await page.route("**/api/workers/shop-03/**", (route) => route.fulfill({ status: 503, json: { detail: "shop-03 is not connected" } }));
  await page.goto("./?worker=shop-03");
  await expect(headline(page)).toContainText("shop-03 is not responding.");
  await expect(page.locator("main")).toContainText("shop-03 is not connected");
});

test("opens with the workers on a master that runs nothing itself", async ({ page }) => {
  const answers = await stubMaster(page, plant());
  answers.services = [];
  await page.goto("./");
  await expect(page.locator(".cells a")).toHaveCount(60);
  await expect(headline(page)).toContainText("Everything is healthy.");
});

test("shows all sixty workers on a wall screen, and returns to them automatically", async ({ browser }) => {
  const size = { width: 1920, height: 1080 };
  const page = await browser.newPage({ viewport: size, screen: size });
  await page.clock.install();
  await stubMaster(page);
  await page.goto("./");
  await expect(box(page, "recorder")).toBeVisible();
  // After a minute without input, a wall screen switches to the workers.
  await page.clock.runFor(61_000);
  await expect(boxes(page)).toHaveCount(4);
  await expect(page.locator(".cells a").last()).toBeInViewport({ ratio: 1 });
  await page.close();
});

inEveryLook("is accessible", async (page, pictured) => {
  const long = "the-gateway-of-the-second-press-in-hall-number-four";
  const more = [worker(long, { trouble: "stuck", service: "uploader", waiting: 12 }), ...["a-1", "a-2"].map((name) => worker(name, {}, { state: "held", why: "<b>line 4</b>" }))];
  await stubMaster(page, pictured ? TROUBLED : [...TROUBLED, ...more]);
  await page.goto("about:blank");
  await page.goto("./#fleet");
  await expect(boxes(page).nth(3)).toBeVisible();
  await expect(page.getByText("18,220")).toBeVisible();
  await accessible(page);
  if (pictured) await picture(page, "fleet");
});

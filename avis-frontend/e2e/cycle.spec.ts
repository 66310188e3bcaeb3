import { expect, test, type Page } from "@playwright/test";
import { board, cycle, line, service, trouble } from "../src/testing/samples";
import { accessible, answerWith, box, inEveryLook } from "./aion";

// Tests the page about a microservice's cycles, against a stubbed API. A cycle is the period, here 1 ms, within which
// the service must handle each message. `board` is the live status, with one `line` per instance, and a `trouble` is a
// health alert. `inEveryLook` runs a test in each colour scheme, language and width.

const headline = (page: Page) => page.getByRole("status").first();

/** Instance 2 was late in 540 of 60,000 cycles, mostly because it competed with ffmpeg (`rival`) for a CPU core. */
const LATE = cycle({
  number: 2,
  onTime: 99.1,
  belowGoal: true,
  late: 540,
  causes: [
    { cause: "core", late: 405 },
    { cause: "collector", late: 135 },
  ],
  rival: "ffmpeg",
  delays: { p50Ms: 0.2, p99Ms: 0.9, p999Ms: 4, longestMs: 12, longestAt: "2026-01-31T11:59:30Z", longestCause: "core", nearbyMs: [-1.8, -0.8, 12, 12.1, 12.2, 13.2] },
  stepSeconds: 1,
  lateByStep: Array.from({ length: 60 }, (_, step) => (step === 30 ? 500 : step % 15 === 1 ? 10 : 0)),
});

/** Stubs two instances of `control`, of which the second misses its goal. */
const stubCycles = (page: Page) =>
  answerWith(page, {
    services: [service("sensor", "control"), service("control", "", {}, { number: 2 })],
    board: { ...board([line("sensor"), line("control"), line("control", { number: 2 })]), cycles: [cycle({}), LATE] },
    health: { troubles: [trouble("cycle", "control", { figures: { onTime: 99.1, goal: 99.9 } })] },
    file: "microservices:\n  control:\n    cycle: 1ms\n",
  });

test("links from the status line to the worst instance's late cycles and their causes", async ({ page }) => {
  await stubCycles(page);
  await page.goto("./");
  await expect(box(page, "control")).toContainText("99.1 % on time");
  await headline(page).getByRole("link", { name: "control is on time in 99.1 % of its cycles." }).click();
  await expect(page.getByRole("heading", { name: /The longest delay: 12 ms/ })).toContainText("No free core");
  await expect(page.getByRole("row")).toHaveText([/No free core.*ffmpeg.*405.*75 %/, /Garbage collection.*135.*25 %/]);
  await expect(page.getByRole("region", { name: "control" })).toContainText("Give it a core of its own");

  await page.getByRole("combobox", { name: "control" }).selectOption("1");
  await expect(headline(page)).toContainText("control is on time in 100 % of its cycles.");
  await expect(page.getByRole("row")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(page).toHaveURL(/#service\/control$/);
});

inEveryLook("is accessible", async (page) => {
  await stubCycles(page);
  await page.goto("./#cycle/control");
  await expect(page.getByRole("row")).toHaveCount(2);
  await accessible(page);
});

import { expect, test, type Page } from "@playwright/test";
import { board, evidence, plant, rollout } from "../src/testing/samples";
import { accessible, answerWith, inEveryLook, signIn } from "./aion";

// Tests the page for a roll-out, the staged deployment of a change to 60 devices (1, then 6, then 53), against a
// stubbed API. `rollout` takes the overall state and the steps' states. `evidence` takes a metric and its values now,
// before the change, and on the other devices. "givenUp" is the share of kanban (messages) that were dead-lettered.
// `inEveryLook` runs a test in each colour scheme, language and width.

const headline = (page: Page) => page.getByRole("status").first();

const UNCHANGED_METRICS = [evidence("rate", 10, 10, 9.9), evidence("time", 61, 83, 84), evidence("restarts", 0, 0, 0.02), evidence("errors", 0, 0, null)];
const RUNNING = rollout("running", ["passed", "running"], { secondsLeft: 360, evidence: [evidence("givenUp", 0, 0, 0), ...UNCHANGED_METRICS], away: ["shop-03"] });
const STOPPED = rollout("stopped", ["stopped"], {
  endedAt: "2026-01-31T13:43:25Z",
  evidence: [
    evidence("givenUp", 0.1, 0, 0.0001, { worse: true, text: "surface-inspection failed on 41 of 410 kanban on press-01; before, 0 of 3000", reason: "got 640 x 640, want 320" }),
    ...UNCHANGED_METRICS,
  ],
  givenUp: { "press-01": 41 },
});

/** Stubs the API of the device that manages the others, and returns the responses, which a test may change. */
async function stubMaster(page: Page, state = RUNNING) {
  const answers: Record<string, unknown> = {
    rollout: state,
    workers: plant(),
    services: [],
    board: board([]),
    "file/revisions/43/changes": [
      { kind: "CHANGED", subject: "microservice", name: "surface-inspection", key: "env.MODEL", before: "die-7.onnx", after: "die-8.onnx" },
      { kind: "ADDED", subject: "device", name: "press-01", key: "part", before: "", after: "1 change" },
    ],
  };
  await answerWith(page, answers);
  return answers;
}

test("shows the progress and metrics of a roll-out, without buttons for a viewer", async ({ page }) => {
  await stubMaster(page);
  await page.goto("./#fleet");
  await page.locator("main").getByRole("link", { name: "The change has reached 7 of 60 devices." }).click();
  await expect(headline(page)).toContainText("This step takes at least 6 min more.");
  await expect(page.locator(".steps > li")).toHaveText([/One device.*passed.*press-01/, /A tenth.*6 devices.*being evaluated/, /All.*53 devices.*not started/]);
  await expect(page.getByRole("row", { name: /Time for a kanban/ }).getByRole("cell")).toHaveText(["61 ms", "83 ms", "84 ms"]);
  const panel = page.getByRole("region", { name: "What changes" });
  await expect(panel).toContainText("env.MODEL: die-7.onnx → die-8.onnx");
  // The change to a single device's generated file, its "part", is not listed.
  await expect(panel).not.toContainText("part:");
  await expect(panel).toContainText("Unreachable: shop-03.");
  await expect(page.locator("main").getByRole("button")).toHaveCount(0);
});

test("pauses, resumes, and rolls back after confirmation", async ({ page }) => {
  await signIn(page);
  const answers = await stubMaster(page);
  const after: Record<string, string> = { pause: "paused", resume: "running", undo: "undone" };
  await page.route("**/api/rollout/*", (route) => {
    answers.rollout = { ...RUNNING, state: after[route.request().url().split("/").at(-1) ?? ""] };
    return route.fulfill({ json: answers.rollout });
  });
  await page.goto("./#rollout");
  await page.getByRole("button", { name: "Pause" }).click();
  await expect(headline(page)).toContainText("The roll-out is paused at 7 of 60 devices.");
  await page.getByRole("button", { name: "Resume" }).click();
  await expect(headline(page)).toContainText("The change has reached");
  await page.getByRole("button", { name: "Roll back" }).click();
  await expect(page.getByText("Return all devices to the earlier file?")).toBeVisible();
  await page.getByRole("button", { name: "Roll back" }).click();
  await expect(headline(page)).toContainText("An operator rolled the change back. 53 devices never received the change.");
});

test("promotes an untested change after confirmation", async ({ page }) => {
  await signIn(page);
  // A "held" device is pinned to its revision.
  const answers = await stubMaster(page, rollout("running", ["running"], { untried: true, held: ["press-04"] }));
  await page.route("**/api/rollout/promote", (route) => {
    answers.rollout = rollout("done", ["skipped", "skipped", "skipped"]);
    return route.fulfill({ json: answers.rollout });
  });
  await page.goto("./#rollout");
  await expect(headline(page)).toContainText("Too few kanban have tested the change.");
  await expect(page.getByText("press-04: each keeps its current revision")).toBeVisible();
  await page.getByRole("button", { name: "Promote to all" }).click();
  await expect(page.getByText("Give all devices a change that no kanban has tested?")).toBeVisible();
  await page.getByRole("button", { name: "Promote to all" }).click();
  await expect(page.locator(".steps > li")).toHaveText([/not evaluated/, /not evaluated/, /not evaluated/]);
});

test("says why a roll-out stopped, marks only the worse metric, and links to the dead letters", async ({ page }) => {
  await stubMaster(page, STOPPED);
  await page.goto("./#rollout");
  await expect(headline(page)).toContainText("The change made kanban fail, and was rolled back. 59 devices never received the change.");
  await expect(page.getByRole("row", { name: /worse/ }).getByRole("cell")).toHaveText(["10 %", "0 %", "0.01 %"]);
  const panel = page.getByRole("region", { name: "Why it stopped" });
  await expect(panel).toContainText("got 640 x 640, want 320");
  await panel.getByRole("link", { name: "press-01", exact: true }).click();
  await expect(page).toHaveURL(/\?worker=press-01#parked$/);
});

inEveryLook("is accessible", async (page) => {
  await signIn(page);
  await stubMaster(page, STOPPED);
  await page.goto("./#rollout");
  await expect(page.getByText("die-8.onnx")).toBeVisible();
  await accessible(page);
});

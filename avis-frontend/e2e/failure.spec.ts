import { expect, test, type Page } from "@playwright/test";
import { accessible, answerWith, box, inEveryLook } from "./aion";

// Tests how the web UI shows dead letters and their stack traces. A kanban is a message, and `box` locates a service in
// the pipeline graph. `inEveryLook` runs a test in each colour scheme, language and width.

const TRACE = "java.lang.IllegalStateException: <b>no stock</b>\n\tat shop.Stock.reserve(Stock.java:31)";

/** Stubs an idle pipeline whose `stock` has two dead letters. Only the second has a stack trace in the log. */
async function failInStock(page: Page) {
  const at = new Date().toISOString();
  const instances = [{ number: 1, copy: 1, mode: "always", state: "running", reason: "", since: at, restarts: 0, failures: 0, waiting: 0 }];
  const deadLetter = (id: string, reason: string) => ({ id, reason, at, queue: "dead", service: "stock", number: 1, from: "", bytes: 2, text: "", trail: { id, flow: id } });
  await answerWith(page, {
    services: [
      { name: "order", instances, nextService: { placed: ["stock"] } },
      { name: "stock", instances, nextService: {} },
    ],
    board: { at, services: [], totals: { kanban: 2, lost: 0, waiting: 0, dead: 2, unrouted: 0 } },
    health: { troubles: [{ code: "dead", worker: "", subject: "stock", text: "", reason: "", figures: { count: 2 } }] },
    dead: [deadLetter("first", "no article"), deadLetter("second", "table locked")],
  });
  await page.route("**/api/logs?*", (route) => {
    const isLogged = new URL(route.request().url()).searchParams.get("text")?.includes("kanban second ");
    return route.fulfill({ json: { lines: isLogged ? [{ id: "1", text: JSON.stringify({ message: "the handler failed", stack_trace: TRACE }) }] : [] } });
  });
}

test("a marked node leads to its latest reason and stack trace", async ({ page }) => {
  await failInStock(page);
  await page.goto("./");
  await expect(page.getByRole("status").first()).toHaveText("2 kanban have failed. Check stock.");
  await expect(box(page, "order")).not.toContainText("dead letter");
  await box(page, "stock").getByText("2 dead letters").click();
  await expect(page.getByText("table locked")).toBeVisible();
  await page.getByText("Stack trace").click();
  await expect(page.getByRole("region", { name: "Stack trace" })).toContainText(TRACE);
});

test("a dead letter without a stack trace says so", async ({ page }) => {
  await failInStock(page);
  await page.goto("./#parked");
  await page.getByText("Stack trace").first().click();
  await expect(page.getByText("The log has no stack trace")).toBeVisible();
});

test("an idle edge shows its key, and points at its receiver", async ({ page }) => {
  await failInStock(page);
  await page.goto("./");
  await expect(page.getByText("placed")).toBeVisible();
  const [arrow, receiver] = [await page.locator(".arrow").boundingBox(), await box(page, "stock").boundingBox()];
  expect(arrow && arrow.x + arrow.width).toBeCloseTo(receiver?.x ?? NaN, 0);
});

inEveryLook("the panel of a service with dead letters is accessible", async (page) => {
  await failInStock(page);
  await page.goto("./#service/stock");
  await page.locator(".dead-letter details").evaluate((details: HTMLDetailsElement) => (details.open = true));
  await expect(page.locator(".stack-trace")).toBeVisible();
  await accessible(page);
});

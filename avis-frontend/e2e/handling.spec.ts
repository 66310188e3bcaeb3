import { readFile } from "node:fs/promises";
import { expect, test } from "@playwright/test";
import { box, send, signIn, token } from "./aion";

// Tests details of mouse, keyboard and display behaviour across the web UI, against a running AION with the pipeline in
// e2e/services.yml. A kanban is a message, and a pick is a log line that AION has selected as important. `send` takes a
// service, an instance number and the metadata, and returns the id of the flow (trace).

test("a click on the text of the rules editor places the cursor", async ({ page }) => {
  await signIn(page);
  await page.goto("./#logs/rules");
  const field = page.getByRole("textbox", { name: "Rules" });
  await field.fill("rules:\n  - name: one");
  await field.blur();
  // Clicks by position, as a user does, so that the click hits the topmost element.
  const line = await page.locator(".sheet li").nth(1).boundingBox();
  await page.mouse.click((line?.x ?? 0) + 400, (line?.y ?? 0) + 12);
  await page.keyboard.type(" more");
  await expect(field).toHaveValue("rules:\n  - name: one more");
});

test("Enter in the search opens the service of that name, and then the other hits", async ({ page }) => {
  await page.route("**/api/services", (route) => route.fulfill({ json: ["press-2", "compress", "press"].map((name) => ({ name, instances: [], nextService: {} })) }));
  await page.goto("./#service/press-2");
  const search = page.getByRole("textbox", { name: "Search" });
  await search.fill("press");
  await expect(page.getByText("3 found")).toBeVisible();
  for (const name of ["press", "press-2", "compress"]) {
    await search.press("Enter");
    await expect(page.getByRole("heading", { name, exact: true })).toBeFocused();
  }
});

test("a pick opens by a click anywhere on its row", async ({ page }) => {
  await page.goto("./#logs");
  const pick = page.locator("li.pick").filter({ hasText: "no such file: /models/labels.onnx" }).first();
  for (const part of [".reason", ".times", ".bars"]) {
    await pick.locator(part).click();
    await expect(pick).toContainText("Exit code");
    await page.keyboard.press("Escape");
    await expect(pick).not.toContainText("Exit code");
  }
});

test("a tab opened with Ctrl+click is also signed in", async ({ page, context }) => {
  await signIn(page);
  await page.goto("./");
  const opened = context.waitForEvent("page");
  await page.getByRole("link", { name: "Kanban", exact: true }).click({ modifiers: ["ControlOrMeta"] });
  const tab = await opened;
  await expect(tab.getByRole("link", { name: "Send a kanban" })).toBeVisible();
  expect(await tab.evaluate(() => sessionStorage.getItem("aion.token"))).toBe(token());
});

test("a right-to-left override in a kanban is shown as a code", async ({ page }) => {
  const flow = await send("recorder", 1, { "na\u202eme": "invoice\u202efdp.exe" });
  for (const address of [`#flow/${flow}`, "#kanban?text=fdp.exe"]) {
    await page.goto(`./${address}`);
    await expect(page.locator("main")).toContainText("invoice<U+202E>fdp.exe");
    expect(await page.locator("#page").textContent()).not.toContain("\u202e");
  }
});

test("saves what a search finds as a file", async ({ page }) => {
  const saved = async (address: string) => {
    await page.goto(`./${address}`);
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as file" }).click();
    return (await readFile(await (await download).path(), "utf8")).trimEnd().split("\n");
  };
  // Each line starts with its time, which the comparison removes.
  const lines = await saved("#logs?service=label-reader&level=error");
  expect(new Set(lines.map((line) => line.replace(/^\S+ /, "")))).toEqual(new Set(["label-reader 1 error ERROR no such file: /models/labels.onnx"]));
  const kanban = (await saved("#kanban?service=host-sensor")).map((line) => JSON.parse(line) as { service: string; at: string });
  expect(new Set(kanban.map(({ service }) => service))).toEqual(new Set(["host-sensor"]));
  expect(kanban.map(({ at }) => at)).toEqual(kanban.map(({ at }) => at).sort());
});

test.describe("on a wall screen", () => {
  test.use({ viewport: { width: 3840, height: 2160 }, contextOptions: { screen: { width: 3840, height: 2160 } } });

  test("the page fills the screen, and shows the whole pipeline", async ({ page }) => {
    await page.goto("./");
    await expect(box(page, "disk-report")).toBeInViewport({ ratio: 0.99 });
    // The layout for 1280 px is zoomed three times, and the heading is normally 36 px high.
    expect((await page.getByRole("heading", { level: 1 }).boundingBox())?.height).toBeCloseTo(3 * 36, 0);
    expect(await page.locator("#page").boundingBox()).toMatchObject({ width: 3840, height: 2160 });
  });
});

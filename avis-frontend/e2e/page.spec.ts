import { createServer, request as ask } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, test } from "@playwright/test";
import { accessible, box, picture, send, signIn } from "./aion";

// Tests the web UI's main page against a running AION. Its pipeline, e2e/services.yml, has 8 services: label-reader
// keeps exiting, and label-check fails on each kanban (message). An edge is a route between two services. `box` locates
// a service in the graph, `send` sends a kanban to an instance, and `picture` takes a screenshot for the docs.

test("shows the overall health and the live pipeline", async ({ page }) => {
  await page.goto("./");
  await expect(page.getByRole("status").first()).toContainText("label-reader is down");
  const pipeline = page.getByRole("list", { name: "The pipeline of press-line-2" });
  await expect(pipeline.getByRole("listitem")).toHaveCount(8);
  await expect(box(page, "host-sensor")).toContainText("running");
  await expect(page.locator(".rate").first()).toHaveText(/\d\/s/);
});

test("says why a service does not run, and what to do", async ({ page }) => {
  await page.goto("./");
  await box(page, "label-reader").click();
  const panel = page.getByRole("region", { name: "label-reader" });
  await expect(panel).toContainText("Exited 1");
  await expect(panel).toContainText("Fix the error in the program's last output lines.");
  await expect(panel.getByRole("region", { name: "Output" })).toContainText("no such file: /models/labels.onnx");
  await expect(panel.getByRole("region", { name: "services.yml" })).toContainText("MODEL: /models/labels.onnx");
});

test("shows the latest kanban of an edge", async ({ page }) => {
  await page.goto("./#edge/host-sensor/load-watch");
  const panel = page.getByRole("region", { name: "host-sensor → load-watch" });
  await expect(panel.getByText("Latest kanban")).toBeVisible();
  await expect(panel.locator(".content")).toContainText(/rates.*\d/);
});

test("works with only the keyboard", async ({ page }) => {
  await page.goto("./");
  const first = box(page, "host-sensor");
  await first.focus();
  await page.keyboard.press("Tab");
  await expect(box(page, "load-watch")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "load-watch" })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("heading", { name: "load-watch" })).toHaveCount(0);
  await expect(box(page, "load-watch")).toBeFocused();
  await page.keyboard.press("/");
  await page.keyboard.type("label");
  await expect(page.getByText("2 found")).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("region", { name: "label-reader" })).toBeVisible();
});

test("removes the sign-in code from the URL", async ({ page }) => {
  const asked = page.waitForRequest("**/api/page/sign-in");
  await page.goto("./#code=not-a-code");
  expect((await asked).postDataJSON()).toEqual({ code: "not-a-code" });
  expect(page.url()).not.toContain("code");
  // The code is invalid, so the page stays read-only.
  await expect(page.getByText("no longer allows changes")).toBeVisible();
});

test("works and stays live below a path prefix of a reverse proxy", async ({ page }) => {
  const proxy = createServer((request, response) => {
    const address = new URL((request.url ?? "").replace(/^\/device/, ""), process.env.AION_URL);
    const { method, headers } = request;
    const asked = ask(address, { method, headers }, (answer) => {
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.pipe(response);
    });
    // The browser has disconnected.
    asked.on("error", () => response.destroy());
    response.on("close", () => asked.destroy());
    request.pipe(asked);
  });
  await new Promise<void>((listens) => proxy.listen(0, "127.0.0.1", listens));
  try {
    const events = page.waitForResponse((response) => response.url().endsWith("/device/api/board/events"));
    await page.goto(`http://127.0.0.1:${(proxy.address() as AddressInfo).port}/device/`);
    expect((await events).status()).toBe(200);
    const time = page.getByText(/^live, /);
    const before = await time.textContent();
    await expect(time).not.toHaveText(before ?? "");
  } finally {
    proxy.closeAllConnections();
    proxy.close();
  }
});

test("says since when there have been no updates", async ({ page }) => {
  await page.goto("./");
  await expect(box(page, "recorder")).toBeVisible();
  await page.route("**/api/**", (route) => route.abort());
  await page.context().setOffline(true);
  await expect(page.getByRole("status").first()).toContainText(/No updates since \d\d:\d\d:\d\d/);
  await expect(box(page, "recorder")).toContainText("as of");
  await page.unroute("**/api/**");
  await page.context().setOffline(false);
  await expect(box(page, "recorder")).toContainText("running");
});

test("keeps the output still while the user has scrolled up", async ({ page }) => {
  let printed = 0;
  let isPrinting = false;
  await page.route("**/log?lines=100", (route) => {
    if (isPrinting) printed += 10;
    return route.fulfill({ contentType: "text/plain", body: Array.from({ length: 100 }, (_, index) => `line ${printed + index}.`).join("\n") });
  });
  await page.goto("./#service/recorder");
  const output = page.getByRole("region", { name: "Output" });
  await expect(output).toContainText("line 99.");
  await output.evaluate(
    (text) =>
      new Promise((seen) => {
        text.addEventListener("scroll", seen, { once: true });
        text.scrollTop = 100;
      }),
  );
  isPrinting = true;
  const read = await output.textContent();
  // By the third response, the second has been rendered.
  for (let i = 0; i < 3; i++) await page.waitForResponse(/log\?lines=100/);
  expect([await output.textContent(), await output.evaluate((text) => text.scrollTop)]).toEqual([read, 100]);
  await page.getByRole("button", { name: "Newest lines of recorder" }).click();
  await expect(output).toContainText(`line ${printed + 99}.`);
});

test("finds the latest kanban of an edge even far back in the log", async ({ page }) => {
  const kanban = { id: "rare", flow: "rare", service: "load-watch", number: 1, key: "alert", at: "2026-01-02T03:04:05Z", toDevice: "", fileList: [], metadata: { load: "high" }, size: 1, bad: "" };
  // Only a search by the edge's routing key finds the kanban, as if it were too old to be among the latest ones.
  await page.route("**/api/kanban?**", (route) => {
    const asked = new URL(route.request().url()).searchParams;
    return route.fulfill({ json: { kanban: asked.get("key") === "alert" ? [kanban] : [], next: null, reached: null } });
  });
  await page.goto("./#edge/load-watch/alert-report");
  await expect(page.getByRole("region", { name: "load-watch → alert-report" }).locator(".content")).toContainText("high");
});

test("stays on the selected pipeline when there are several", async ({ page }) => {
  const at = new Date().toISOString();
  const service = (name: string, next: string[]) => ({
    name,
    instances: [{ number: 1, copy: 1, mode: "always", state: "running", reason: "", since: at, restarts: 0, lastExit: null, nextTry: null, waiting: 0 }],
    nextService: next.length > 0 ? { default: next } : {},
  });
  const chain = (name: string, length: number) =>
    Array.from({ length }, (_, index) => service(`${name}-${index}`, index + 1 < length ? [`${name}-${index + 1}`] : []));
  await page.route("**/api/services", (route) => route.fulfill({ json: [...chain("large", 20), ...chain("small", 6)] }));
  await page.goto("./");
  // The page shows one pipeline at a time, and names it after its first service.
  await expect(page.locator(".group-name")).toHaveText("large-0");
  await page.keyboard.press("/");
  await page.keyboard.type("small-3");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "small-3" })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("heading", { name: "small-3" })).toHaveCount(0);
  await expect(page.locator(".group-name")).toHaveText("small-0");
  await expect(box(page, "small-3")).toBeFocused();
});

for (const colorScheme of ["light", "dark"] as const) {
  for (const locale of ["en", "ja"]) {
    test.describe(`${colorScheme}, ${locale}`, () => {
      test.use({ colorScheme, locale });

      test("is accessible, and looks as docs/images shows it", async ({ page }) => {
        await page.goto("./#service/label-reader");
        await expect(page.getByRole("region", { name: "services.yml" })).toBeVisible();
        await expect(page.getByText("/models/labels.onnx").first()).toBeVisible();
        await expect(page.locator(".rate").first()).toBeVisible();
        await accessible(page);
        if (locale === "en" || colorScheme === "light") {
          await picture(page, locale === "ja" ? locale : colorScheme);
        }
        await page.goto("./#parked");
        await expect(page.locator(".parked h2").first()).toBeVisible();
        await accessible(page);
      });

      test("shows the pipeline as a list on a phone", async ({ page }) => {
        await page.setViewportSize({ width: 390, height: 844 });
        await page.goto("./");
        await expect(page.locator(".list li")).toHaveCount(8);
        // Matches both "Exited" and "exited".
        await expect(page.locator(".trouble")).toContainText("xited 1");
        await accessible(page);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
        if (locale === "en" && colorScheme === "light") await picture(page, "phone");
      });
    });
  }
}

test("lists dead letters with their reason, and resends or drops them", async ({ page, browser }) => {
  for (const bottle of [1, 2]) await send("label-check", bottle, { bottle, "<b>text</b>": "<img src=x onerror=alert(1)>" });
  await page.goto("./#parked");
  const dead = page.getByRole("region", { name: "Dead" });
  await expect(dead.getByRole("listitem")).toHaveCount(2, { timeout: 80_000 });
  await expect(dead).toContainText("label-check");
  await dead.getByText("Content").first().click();
  await expect(dead.getByText("<img src=x onerror=alert(1)>").first()).toBeVisible();
  // A viewer has no buttons, and sees how to sign in.
  await expect(dead.getByRole("button")).toHaveCount(0);
  await expect(page.getByText("aionctl web")).toBeVisible();

  const operator = await browser.newPage();
  await signIn(operator);
  await operator.goto("./#parked");
  const theirs = operator.getByRole("region", { name: "Dead" });
  await theirs.getByRole("button", { name: "Drop", exact: true }).first().click();
  await expect(theirs.getByText("Delete this kanban permanently?")).toBeVisible();
  await accessible(operator);
  await picture(operator, "dead");
  await theirs.getByRole("button", { name: "Drop", exact: true }).first().click();
  await expect(theirs.getByRole("listitem")).toHaveCount(1);
  await theirs.getByRole("button", { name: "Send again" }).click();
  await expect(theirs.getByText("Sent again.")).toBeVisible();
  await operator.close();
});

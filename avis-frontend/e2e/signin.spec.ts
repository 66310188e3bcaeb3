import { expect, test, type Page } from "@playwright/test";
import { accessible, token } from "./aion";

// Tests password sign-in to the web UI against a running AION. A kanban is a message, and only an operator may
// send one.

const url = process.env.AION_URL ?? "http://127.0.0.1:11080";
const PASSWORD = "correct horse";

// A local reverse proxy adds these headers to requests from other machines.
test.use({ extraHTTPHeaders: { "X-Forwarded-For": "198.51.100.1", "X-Forwarded-Proto": "https" } });

const user = (name: string, method: "PUT" | "DELETE", role?: string) =>
  fetch(`${url}/api/users/${name}`, {
    method,
    headers: { Authorization: `Bearer ${token()}`, "Content-Type": "application/json" },
    ...(role && { body: JSON.stringify({ role, password: PASSWORD }) }),
  });

test.beforeAll(async () => {
  expect((await user("anna", "PUT", "viewer")).status).toBe(200);
  expect((await user("otto", "PUT", "operator")).status).toBe(200);
});
test.afterAll(() => Promise.all([user("anna", "DELETE"), user("otto", "DELETE")]));

async function signIn(page: Page, name: string, password = PASSWORD) {
  await expect(page.getByLabel("Name")).toBeFocused();
  await page.keyboard.type(name);
  await page.keyboard.press("Tab");
  await page.keyboard.type(password);
  await page.keyboard.press("Enter");
}

test("returns to the requested page after sign-in, and signs out, using only the keyboard", async ({ page }) => {
  await page.goto("./#kanban");
  await expect(page.getByRole("heading", { name: "Sign in" })).toBeVisible();
  await signIn(page, "anna");
  await expect(page.getByText("Signed in as anna, with read-only access.")).toBeVisible();
  await expect(page.getByRole("link", { name: "Kanban", exact: true })).toHaveAttribute("aria-current", "page");
  expect(page.url()).toContain("#kanban");
  await page.reload();
  const out = page.getByRole("button", { name: "Sign out" });
  await out.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Sign in" })).toBeVisible();
});

test("says when a password is wrong", async ({ page }) => {
  await page.goto("./");
  await signIn(page, "anna", "wrong");
  await expect(page.getByRole("alert")).toHaveText("Name or password is wrong.");
  await expect(page.getByLabel("Password")).toBeFocused();
});

test("lets an operator send a kanban, even after a sign-in in another tab", async ({ page, context }) => {
  await page.goto("./#send/host-sensor");
  await signIn(page, "otto");
  await expect(page.getByText("Signed in as otto.")).toBeVisible();
  // The second sign-in replaces the session, so the first tab's CSRF token is outdated.
  const other = await context.newPage();
  await other.goto("./");
  await other.evaluate(
    (body) => fetch("api/session", { method: "POST", headers: { "Content-Type": "application/json" }, body }),
    JSON.stringify({ name: "otto", password: PASSWORD }),
  );
  await page.locator("form.send button").last().click();
  await expect(page).toHaveURL(/#flow\//);
});

test("ends the session when the user is removed", async ({ page }) => {
  expect((await user("emil", "PUT", "viewer")).status).toBe(200);
  await page.goto("./");
  await signIn(page, "emil");
  await expect(page.getByText("Signed in as emil")).toBeVisible();
  await user("emil", "DELETE");
  await expect(page.getByRole("heading", { name: "Sign in" })).toBeVisible();
});

for (const colorScheme of ["light", "dark"] as const) {
  test(`is accessible on a phone in ${colorScheme} mode`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width: 390, height: 780 });
    await page.goto("./");
    await expect(page.getByLabel("Name")).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    await accessible(page);
    await page.getByRole("button", { name: "日本語" }).click();
    await expect(page.getByRole("heading", { name: "サインイン" })).toBeVisible();
    await accessible(page);
  });
}

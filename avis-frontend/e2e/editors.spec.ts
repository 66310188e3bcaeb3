import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, type APIRequestContext, type Browser, type Page } from "@playwright/test";
import { en } from "../src/words/en";
import { ja } from "../src/words/ja";
import { accessible, signIn, token } from "./aion";

// Tests that no edit is lost when two users, Anna and Ben, edit the same file of a running AION in their own browsers.

const FILES = [
  {
    name: "services.yml",
    address: "#file",
    call: "file",
    original: `${readFileSync("e2e/services.yml", "utf8")}# first: 1\n\n# second: 1\n\n# third: 1\n`,
    labels: (words: typeof en) => ({ field: words.file.title, save: words.file.apply, saved: words.file.applied("00:00").split("00:00").sort((a, b) => b.length - a.length)[0] ?? "" }),
  },
  {
    name: "avis-rules.yml",
    address: "#logs/rules",
    call: "picks/rules",
    original: `rules:\n${["first", "second", "third"].map((name) => `  - name: ${name}\n    pattern: "${name}: 1"\n`).join("")}`,
    labels: (words: typeof en) => ({ field: words.picks.rules, save: words.picks.save, saved: words.picks.saved }),
  },
];

async function put(request: APIRequestContext, call: string, data: string) {
  const answer = await request.put(`./api/${call}`, { headers: { Authorization: `Bearer ${token()}`, "Content-Type": "application/yaml" }, data });
  expect(answer.status(), await answer.text()).toBe(200);
}

test.afterAll(async ({ request }) => {
  await put(request, "file", readFileSync("e2e/services.yml", "utf8"));
  await put(request, "picks/rules", "");
});

for (const { name, address, call, original, labels } of FILES) {
  const onDevice = () => readFileSync(join(process.env.AION_HOME ?? "", "config", name), "utf8");
  const edited = (values: Record<string, number>) => original.replace(/(first|second|third): 1/g, (_line, key: string) => `${key}: ${values[key] ?? 1}`);

  /** Opens the editor in a browser of its own, and replaces the text. */
  const edit = async (browser: Browser, words: typeof en, values: Record<string, number>) => {
    const page = await browser.newPage({ locale: words === ja ? "ja" : "en", viewport: { width: words === ja ? 390 : 1280, height: 800 } });
    await signIn(page);
    await page.goto(`./${address}`);
    const field = page.getByRole("textbox", { name: labels(words).field, exact: true });
    await field.press("Control+a");
    await page.keyboard.insertText(edited(values));
    const button = (label: string) => page.getByRole("button", { name: label, exact: true });
    const text = () => field.evaluate((element: HTMLElement) => (element instanceof HTMLTextAreaElement ? element.value : element.innerText));
    return { page, text, button, save: button(labels(words).save), saved: page.getByRole("status").filter({ hasText: labels(words).saved.trim() }) };
  };
  const leaveAndReturn = async (page: Page) => {
    await page.locator('nav a[href="#kanban"]').click();
    await expect(page.locator("form.ask")).toBeVisible();
    await page.goBack();
  };

  test.describe(name, () => {
    test.beforeEach(({ request }) => put(request, call, original));
    test.afterEach(({ browser }) => Promise.all(browser.contexts().map((context) => context.close())));

    test("simultaneous saves of different lines are merged", async ({ browser }) => {
      const users = [await edit(browser, en, { first: 2 }), await edit(browser, en, { third: 3 })] as const;
      // Holds both requests back until both pages have sent theirs.
      const held: (() => Promise<void>)[] = [];
      for (const { page, save } of users) {
        await page.route(`**/api/${call}`, (route) => (route.request().method() === "PUT" && held.length < 2 ? void held.push(() => route.continue()) : route.continue()));
        await save.click();
      }
      await expect.poll(() => held.length).toBe(2);
      const answers = Promise.all(users.map(({ page }) => page.waitForResponse((response) => response.request().method() === "PUT")));
      await Promise.all(held.map((release) => release()));
      const statuses = (await answers).map((answer) => answer.status());
      expect([...statuses].sort()).toEqual([200, 412]);

      const [anna, ben] = statuses[0] === 200 ? users : [users[1], users[0]];
      await expect(anna.saved).toBeVisible();
      await expect(ben.page.getByRole("alert")).toHaveText(en.file.merged);
      await expect(ben.saved).toHaveCount(0);
      await leaveAndReturn(ben.page);
      await expect(ben.page.getByRole("alert")).toHaveText(en.file.merged);
      await ben.page.getByRole("textbox").last().press("Control+End");
      await expect.poll(ben.text).toMatch(/first: 2[^]*third: 3/);
      await ben.save.click();
      await expect(ben.saved).toBeVisible();
      expect(onDevice()).toBe(edited({ first: 2, third: 3 }));
      // Anna's page no longer calls her own text the one in effect.
      await expect(anna.saved).toHaveCount(0);
    });

    for (const words of [en, ja]) {
      test(`a conflict blocks saving until the user has chosen, in ${words === ja ? "Japanese" : "English"}`, async ({ browser }) => {
        const ben = await edit(browser, words, { first: 3, third: 3 });
        const anna = await edit(browser, en, { first: 2, second: 2, third: 2 });
        await anna.save.click();
        await expect(anna.saved).toBeVisible();
        // Ben has not saved: his page notices the change by itself.
        await expect(ben.page.getByRole("alert")).toContainText(/first: 3[^]*first: 2/);
        await expect(ben.save).toBeDisabled();
        await accessible(ben.page);

        // A choice for only one of the two conflicts, and a visit to another page, settle nothing.
        await ben.button(words.file.keepMine).click();
        await expect(ben.save).toBeDisabled();
        await leaveAndReturn(ben.page);
        await expect(ben.save).toBeDisabled();
        await ben.button(words.file.takeTheirs).click();
        await ben.button(words.file.keepMine).click();
        await ben.save.click();
        await expect(ben.saved).toBeVisible();
        expect(onDevice()).toBe(edited({ first: 2, second: 2, third: 3 }));
      });
    }
  });
}

test("Ctrl+Z undoes the user's own edits and a discard, but not a change that was merged in", async ({ page, request }) => {
  const original = FILES[0]?.original ?? "";
  await put(request, "file", original);
  await signIn(page);
  await page.goto("./#file");
  const field = page.getByRole("textbox", { name: en.file.title, exact: true });
  await field.press("Control+End");
  await page.keyboard.insertText("# typo");
  await page.getByRole("button", { name: en.file.discard }).click();
  await expect(field).not.toContainText("# typo");
  await field.press("Control+z");
  await expect(field).toContainText("# typo");

  await put(request, "file", original.replace("first: 1", "first: 2"));
  await expect(page.getByRole("alert")).toHaveText(en.file.merged);
  await field.press("Control+z");
  await expect(field).toContainText("first: 2");
  await expect(field).not.toContainText("# typo");
});

test("two rules that were added at the same place can both be kept", async ({ page, request }) => {
  const rule = (name: string) => `  - name: ${name}\n    pattern: ${name}\n`;
  await put(request, "picks/rules", `rules:\n${rule("old")}`);
  await signIn(page);
  await page.goto("./#logs/rules");
  await page.locator("#rules").fill(`rules:\n${rule("old")}${rule("ben")}`);
  await put(request, "picks/rules", `rules:\n${rule("old")}${rule("anna")}`);
  await page.getByRole("button", { name: "Keep both" }).click();
  await expect(page.locator("#rules")).toHaveValue(`rules:\n${rule("old")}${rule("anna")}${rule("ben")}`);
});

test("a device's permissions are saved again if another user has changed them during the save", async ({ page }) => {
  let device = { name: "edge-2", allowed: [] as string[], version: "1", connected: true, seen: null };
  await page.route("**/api/trust", (route) => route.fulfill({ json: [device] }));
  await page.route("**/api/trust/edge-2", (route) => {
    const isCurrent = route.request().headers()["if-match"] !== '"1"';
    device = { ...device, version: "2", allowed: isCurrent ? (route.request().postDataJSON() as { allow: string[] }).allow : ["recorder"] };
    return route.fulfill({ status: isCurrent ? 200 : 412, json: device });
  });
  await signIn(page);
  await page.goto("./#devices");
  await page.getByRole("button", { name: "Change" }).click();
  await page.locator(".change").getByLabel("camera").check();
  await page.getByRole("button", { name: "Save" }).click();
  await expect.poll(() => device.allowed).toEqual(["recorder", "camera"]);
});

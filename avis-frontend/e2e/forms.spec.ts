import { readdirSync, readFileSync } from "node:fs";
import { expect, test, type Locator, type Page, type Request } from "@playwright/test";
import { en } from "../src/words/en";
import { ja } from "../src/words/ja";
import { signIn } from "./aion";

// Fills in each form of the web page, submits it by Enter and by a tap, and compares the request with the fields. Searches go to a running
// AION. Changes are intercepted, so that other tests do not see them.

type Words = typeof en;

interface FormCase {
  /** The file in src/view that has the form. */
  source: string;
  name?: string;
  address: string;
  /** Responses to GET requests, by path below `api/`, for what a test machine does not have. */
  stubs?: Record<string, unknown>;
  /** Fills in the form. Returns the element in which to press `key`, and the button to tap. */
  fill: (page: Page, words: Words) => Promise<[Locator, Locator]>;
  key?: string;
  /** The method and the path below `api/`. */
  call: string;
  /** The query parameters and the body that the request must have. */
  expected: Record<string, unknown>;
}

const button = (scope: Page | Locator, name: string) => scope.getByRole("button", { name, exact: true });
const field = (scope: Page | Locator, label: string) => scope.locator("label").filter({ hasText: new RegExp(`^${label}`) }).locator("input, select, textarea");
const filled = (input: Locator, value: string) => input.fill(value).then(() => input);

/** The plant is in Tokyo, nine hours ahead of UTC, and the browser is not. */
const PLANT = { timeZone: "Asia/Tokyo", machines: [], pages: [] };
const NOW = new Date().toISOString();
const ORIGINAL = readFileSync("e2e/services.yml", "utf8");
const pick = (id: string) => ({
  ...{ id, group: id, service: "camera", number: 1, numbers: [1], severity: "error", count: 2, first: NOW, last: NOW, reason: { code: "error", values: {} } },
  ...{ pattern: `${id} <*>`, text: `${id} 7`, context: [], counts: [], acknowledged: false, muted: false, mutedUntil: null, merged: [], split: null },
});
const PICKS = { picks: { since: NOW, until: NOW, lines: 4, other: 0, picks: [pick("crack"), pick("scratch")] } };

/** Returns the cases of a search form: with a start time, and with a range that counts back from the end time. */
const searches = (source: string, address: string, call: string): FormCase[] =>
  ["from a time", "last 15 minutes"].map((name) => ({
    source,
    name,
    address,
    call,
    fill: async (page, words) => {
      const form = page.locator("form.ask");
      await form.locator("input[type=search]").fill("bottle");
      if (await form.locator("summary").count()) await form.locator("summary").click();
      await field(form, words.service).selectOption("camera");
      await expect(page).toHaveURL(/service=camera/);
      if (name === "from a time") await field(form, words.from).fill("2026-03-01T09:45");
      else await field(form, words.time).selectOption("15m").then(() => expect(page).toHaveURL(/from=15m/));
      await form.locator("input[type=search]").fill("bottle 7");
      return [await filled(field(form, words.until), "2026-03-01T10:00"), button(form, words.search)];
    },
    expected: { text: "bottle 7", service: "camera", from: "2026-03-01T00:45:00.000Z", to: "2026-03-01T01:00:00.000Z" },
  }));

const regrouping = (label: (words: Words) => [string, string], value: string) => async (page: Page, words: Words) => {
  const [select, submit] = label(words);
  await page.getByText(words.picks.grouping).click();
  await field(page, select).selectOption(value);
  // Enter opens a drop-down, so a form without a text field is submitted from its button.
  return [button(page, submit), button(page, submit)] satisfies [Locator, Locator];
};

const FORMS: FormCase[] = [
  ...searches("SearchForm", "#kanban", "GET kanban"),
  ...searches("LineForm", "#logs/all", "GET logs"),
  {
    source: "SendPage",
    address: "#send",
    fill: async (page, words) => {
      await field(page, words.sendTo).selectOption("label-check");
      await field(page, words.instanceNumber).selectOption("2");
      return [await filled(field(page, words.metadata), '{"bottle": 7}'), button(page, words.send)];
    },
    key: "Control+Enter",
    call: "POST services/label-check/2/kanban",
    expected: { metadata: { bottle: 7 } },
  },
  {
    source: "FileEditor",
    address: "#file",
    fill: async (page, words) => {
      const editor = page.getByRole("textbox", { name: "services.yml" });
      await editor.press("Control+End");
      await page.keyboard.type("# note");
      return [editor, button(page, words.file.apply)];
    },
    key: "Control+Enter",
    call: "PUT file",
    expected: { body: `${ORIGINAL}# note` },
  },
  {
    source: "RulesPage",
    address: "#logs/rules",
    fill: async (page, words) => [await filled(page.locator("#rules"), "rules: [] # note"), button(page, words.picks.tryRules)],
    key: "Control+Enter",
    call: "POST picks/rules/try",
    expected: { body: "rules: [] # note" },
  },
  {
    source: "KeptFiles",
    address: "#disk",
    fill: async (page, { disk }) => [await filled(field(page, disk.path), "Data/a b.mp4"), button(page.locator("form.call"), disk.protect)],
    call: "PUT sweeps/kept",
    expected: { path: "Data/a b.mp4" },
  },
  {
    source: "JoinDevice",
    name: "invite",
    address: "#devices",
    fill: async (page, { devices }) => {
      await page.locator("form.call").first().getByLabel("camera").check();
      return [await filled(page.getByLabel(devices.address), "press-2.example"), button(page, devices.makeCode)];
    },
    call: "POST trust/invitations",
    expected: { allow: ["camera"], address: "press-2.example" },
  },
  {
    source: "JoinDevice",
    name: "join",
    address: "#devices",
    fill: async (page, { devices }) => {
      const form = page.locator("form.call").last();
      await form.getByLabel("recorder").check();
      return [await filled(field(form, devices.code), "7K3M"), button(form, devices.joinNow)];
    },
    call: "POST trust",
    expected: { allow: ["recorder"], code: "7K3M" },
  },
  {
    source: "Device",
    address: "#devices",
    stubs: { trust: [{ name: "edge-2", allowed: ["recorder"], connected: true, seen: NOW }] },
    fill: async (page, { devices }) => {
      await button(page, devices.change).click();
      await page.locator(".change").getByLabel("camera").check();
      return [page.locator(".change").getByLabel("camera"), button(page, devices.save)];
    },
    call: "PUT trust/edge-2",
    expected: { allow: ["recorder", "camera"], only: true },
  },
  {
    source: "AlarmLine",
    address: "#alarms",
    stubs: { "board/alarms": [{ service: "limit", number: 1, state: "raised", text: "Too high", since: NOW, by: {} }] },
    fill: async (page, { alarms }) => {
      await button(page, alarms.shelve).click();
      const form = page.locator("form.call");
      await field(form, alarms.durationLabel).selectOption("480");
      return [await filled(field(form, alarms.reason), "new sensor"), button(form, alarms.shelve)];
    },
    call: "POST board/alarms/shelve",
    expected: { duration: "480m", reason: "new sensor" },
  },
  {
    source: "RegroupForms",
    name: "merge",
    address: "#logs/pick/crack",
    stubs: PICKS,
    fill: regrouping(({ picks }) => [picks.mergeWith, picks.merge], "scratch"),
    call: "POST picks/groups/merge",
    expected: { groups: ["crack", "scratch"] },
  },
  {
    source: "RegroupForms",
    name: "split",
    address: "#logs/pick/crack",
    stubs: PICKS,
    fill: regrouping(({ picks }) => [picks.splitBy, picks.split], "1"),
    call: "POST picks/groups/crack/split",
    expected: { position: 1 },
  },
  {
    source: "SignInPage",
    address: "#",
    stubs: { session: { here: false, name: "", role: "", csrf: "", obstacle: "", providers: [] } },
    fill: async (page, words) => {
      await field(page, words.signIn.name).fill("anna");
      return [await filled(field(page, words.signIn.password), "correct horse"), button(page, words.signIn.title)];
    },
    call: "POST session",
    expected: { name: "anna", password: "correct horse" },
  },
];

const pathOf = (request: Request) => new URL(request.url()).pathname.replace(/^.*?\/api\//, "");

function contentOf(request: Request): Record<string, unknown> {
  const isJson = request.headers()["content-type"] === "application/json";
  return { ...Object.fromEntries(new URL(request.url()).searchParams), ...(isJson ? (request.postDataJSON() as object) : { body: request.postData() }) };
}

async function open(page: Page, address: string, stubs: Record<string, unknown> = {}) {
  const answers: Record<string, unknown> = { "pages/plant": PLANT, ...stubs };
  await signIn(page);
  await page.route("**/api/**", (route) => {
    const path = pathOf(route.request());
    if (route.request().method() !== "GET") return path === "file/diff" ? route.continue() : route.abort();
    return path in answers ? route.fulfill({ json: answers[path] }) : route.continue();
  });
  await page.goto(`./${address}`);
}

for (const { way, words, options } of [
  { way: "Enter", words: en, options: {} },
  { way: "a tap", words: ja, options: { locale: "ja", hasTouch: true, isMobile: true, viewport: { width: 390, height: 800 } } },
]) {
  test.describe(`by ${way}`, () => {
    test.use({ timezoneId: "Europe/Berlin", ...options });

    for (const { source, name = "", address, stubs, fill, key = "Enter", call, expected } of FORMS) {
      test(`${source} ${name}`, async ({ page }) => {
        await open(page, address, stubs);
        const [lastField, submit] = await fill(page, words);
        let sent = {};
        page.on("request", (request) => {
          // The kanban page also polls for its newest kanban.
          if (`${request.method()} ${pathOf(request)}` === call && contentOf(request).limit !== "1") sent = contentOf(request);
        });
        // A phone's navigation bar covers the window's lower edge.
        if (way !== "Enter") await submit.evaluate((element) => element.scrollIntoView({ block: "center" }));
        // `force` does not wait until the button is enabled, and neither does a user.
        await (way === "Enter" ? lastField.press(key) : submit.tap({ force: true }));
        await expect.poll(() => sent).toMatchObject(expected);
      });
    }

    // These two forms only change the address.
    test("TimeBar", async ({ page }) => {
      await open(page, "#alarm-history/");
      await page.locator("button.range").click();
      await field(page, words.trend.from).fill("2026-03-01T09:45");
      const end = await filled(field(page, words.trend.to), "2026-03-01T10:00");
      await (way === "Enter" ? end.press("Enter") : button(page, words.trend.show).tap());
      await expect(page).toHaveURL(new RegExp(`from=${Date.parse("2026-03-01T00:45Z")}&to=${Date.parse("2026-03-01T01:00Z")}`));
    });

    test("Header, which has no button", async ({ page }) => {
      await open(page, "#");
      await expect(page.locator("main")).toContainText("camera");
      await (await filled(page.locator(".find input"), "came")).press("Enter");
      await expect(page).toHaveURL(/#service\/camera$/);
    });
  });
}

test("every form has a case", () => {
  const withForm = readdirSync("src/view").filter((file) => /<(Call)?form\b/i.test(readFileSync(`src/view/${file}`, "utf8")));
  const covered = [...FORMS.map(({ source }) => source), "TimeBar", "Header", "CallForm"];
  expect(withForm.filter((file) => !covered.includes(file.replace(".tsx", "")))).toEqual([]);
});

test("a time can be typed and corrected, and half a time is not left out in silence", async ({ page }) => {
  await open(page, "#logs/all");
  const until = field(page, "Until");
  await until.focus();
  await page.keyboard.type("0301");
  await page.keyboard.press("Enter");
  await field(page, "Service").selectOption("camera");
  // The browser points at the missing year instead of searching.
  await expect(until).toBeFocused();
  await expect(page).toHaveURL(/#logs\/all$/);
  await page.keyboard.type("20261000A");
  await page.keyboard.press("Backspace");
  await page.keyboard.type("P");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/service=camera&to=2026-03-01T13%3A00/);
  await expect(until).toHaveValue("2026-03-01T22:00");
  await field(page, "Time").selectOption("15m");
  await expect(page.getByRole("status").first()).toContainText("No such line found.");
});

test("Ctrl+Enter does not apply a text with an error, nor its correction", async ({ page }) => {
  await open(page, "#file");
  const changes: string[] = [];
  page.on("request", (request) => request.method() === "PUT" && changes.push(request.url()));
  await page.getByRole("textbox", { name: "services.yml" }).press("Control+End");
  await page.keyboard.insertText("wrong: [");
  await page.keyboard.press("Control+Enter");
  await expect(page.getByRole("status").first()).toContainText("The text has an error.");
  await page.keyboard.press("Home");
  await page.keyboard.insertText("# ");
  await expect(page.getByRole("status").first()).toContainText("Only the text differs.");
  expect(changes).toEqual([]);
});

import { expect, test, type Page } from "@playwright/test";
import { accessible, box, inEveryLook, send, signIn, token } from "./aion";

// Tests screens (dashboards generated from services.yml) that have one tile or row per "thing", such as a tank, against
// a running AION. "Seen" acknowledges an alarm, "Shelve" suppresses it for a time, and "Forget" removes a thing.
// `inEveryLook` runs a test in each colour scheme, language and width.

// The screens use three ports. The Actuator listens on the next one.
const port = Number(process.env.PAGE_PORT) + 2;
const [tiles, rows, many] = [`http://127.0.0.1:${port}/`, `http://127.0.0.1:${port + 1}/`, `http://127.0.0.1:${port + 2}/`];
const PASSWORD = "a long enough password";
const api = (method: string, path: string, body: string | null = null, type = "text/plain") =>
  fetch(`${process.env.AION_URL}/api/${path}`, { method, body, headers: { Authorization: `Bearer ${token()}`, "Content-Type": type } });

/** A pipeline whose tanks are identified by a nested field. Some ids are numbers. */
const YARD = `
  tanks:
    readyMade: {compute: {where: $exists(level)}}
    nextService: {default: [{name: low}]}
  low:
    readyMade: {alarm: {by: tank.id, when: level < 10, priority: high, text: "Only {level} % left"}}
  valve:
    readyMade: {compute: {set: {got: "$type(tank.id) & ' ' & litres"}}}
  meters:
    readyMade: {compute: {split: all, set: {meter: all.meter, watts: all.watts, amps: all.watts / 230}}}
pages:
  yard:
    port: ${port}
    access: open
    title: Yard
    show:
      - tiles: tank.id
        show: &tank [{alarms: [low]}, {curve: tanks.level, label: Level, unit: "%"}, {value: valve.got, label: Valve}, {input: valve.litres, label: Fill}]
  office: {port: ${port + 1}, title: Office, show: [{rows: tank.id, show: *tank}]}
  power:
    port: ${port + 2}
    access: open
    show: [{rows: meter, show: [{curve: meters.watts}, {value: meters.amps, decimals: 1}, {value: meters.amps, decimals: 2}, {value: meters.amps}]}]
`;
/** A tank id that needs escaping in HTML and in URLs. */
const ODD_ID = "<b>北 & #1</b>";

let original = "";
/** Reports a tank's level. A level below 10 raises an alarm. */
const measure = (id: string | number, level: number | string) => send("tanks", 1, { tank: { id }, level });
const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const thing = (page: Page, name: string) => page.locator(".thing", { has: page.getByRole("link", { name, exact: true }) });

async function enterOffice(page: Page, user = "yard-operator") {
  await page.goto(rows);
  await page.getByLabel(/Name|名前/).fill(user);
  await page.getByLabel(/Password|パスワード/).fill(PASSWORD);
  await page.getByRole("button", { name: /Sign in|サインイン/ }).click();
}

test.beforeAll(async () => {
  original = await (await api("GET", "file")).text();
  const applied = await api("PUT", "file", original + YARD);
  expect(applied.status, await applied.text()).toBe(200);
  await api("PUT", "users/yard-operator", JSON.stringify({ role: "operator", password: PASSWORD }), "application/json");
  await expect(async () => {
    await fetch(many);
    await Promise.all([measure(2, 50), measure(10, 70), measure(ODD_ID, 90)]);
  }).toPass();
});

test.afterAll(() => Promise.all([api("PUT", "file", original), api("DELETE", "users/yard-operator")]));

test("a tile opens with its own curve, and its control sends the tile's id", async ({ page }) => {
  await page.goto(tiles);
  await expect(page.getByRole("heading", { level: 2 })).toHaveText([ODD_ID, "2", "10"]);
  await thing(page, ODD_ID).click();
  await expect(page.getByRole("img", { name: "Level: between 90 and 90" })).toBeVisible();
  await page.getByRole("link", { name: "Yard" }).click();
  await thing(page, "10").click();
  const sent = page.waitForRequest("**/aion/show/0");
  await page.getByRole("textbox", { name: "Fill" }).pressSequentially("300\n");
  await expect(page.getByRole("status")).toContainText("Written at");
  // `valve` reports the type of the id, which must still be a number. The other tanks have no such value.
  await expect(page.getByRole("definition")).toContainText("number 300");
  await page.goBack();
  await expect(thing(page, "2").getByRole("definition")).toHaveText("–");

  // An unknown tank is rejected, and a page without sign-in may neither forget nor shelve.
  const data = (await sent).postDataJSON() as object;
  expect((await page.request.post(`${tiles}aion/show/0`, { data: { ...data, thing: "11" } })).status()).toBe(404);
  for (const call of ["forget/0", "shelve"]) expect((await page.request.post(`${tiles}aion/${call}`, { data })).status()).toBe(403);
});

test("each alarm has its own Seen button, and an alarm that clears unseen stays listed", async ({ page }) => {
  await page.goto(tiles);
  await Promise.all([measure(2, 5), measure(10, 6)]);
  await expect(headline(page)).toContainText("and 1 more alarm.");
  await thing(page, "2").getByRole("button", { name: "Seen" }).click();
  await expect(thing(page, "2")).toHaveClass("thing seen");
  await expect(thing(page, "10")).toHaveClass("thing raised");
  await Promise.all([measure(2, 50), measure(10, 70)]);
  await expect(thing(page, "10")).toContainText("Cleared, but not yet marked as seen.");
  await thing(page, "10").getByRole("button", { name: "Seen" }).click();
  await expect(headline(page)).toContainText("No alarm.");
});

test("one button marks all alarms of a screen as seen, including a cleared one", async ({ page }) => {
  await page.goto(tiles);
  await Promise.all([measure(2, 5), measure(10, 6)]);
  await expect(thing(page, "10")).toHaveClass("thing raised");
  await measure(10, 70);
  await expect(thing(page, "10")).toContainText("Cleared, but not yet marked as seen.");
  await page.getByRole("button", { name: "Mark all 2 as seen" }).click();
  await expect(thing(page, "2")).toHaveClass("thing seen");
  await expect(page.getByRole("button", { name: "seen" })).toHaveCount(0);
  await measure(2, 50);
  await expect(headline(page)).toContainText("No alarm.");
});

test("an operator shelves an alarm and forgets a thing, on a screen and on AION's page", async ({ page, context }) => {
  await measure("spare", 0);
  await enterOffice(page);
  // The tank with an alarm is listed first. The order of the others depends on which have fallen silent by now.
  await expect(page.getByRole("rowheader")).toHaveText(["spare", /./, /./, /./]);
  await page.getByRole("link", { name: "spare", exact: true }).click();
  await page.getByRole("button", { name: "Shelve" }).click();
  await page.getByLabel("Reason").pressSequentially("Cleaning\n");
  await expect(headline(page)).toContainText("No active alarm.");

  const own = await context.newPage();
  await signIn(own);
  await own.goto("./#alarms");
  await expect(own.getByText(/Shelved until .* by yard-operator: Cleaning/)).toBeVisible();
  await accessible(own);
  await own.getByRole("button", { name: "End shelving" }).click();
  await own.getByRole("link", { name: "Pipeline" }).click();
  await expect(box(own, "low")).toContainText("1 alarm");

  // The second click confirms.
  await page.getByRole("button", { name: "Forget" }).click();
  await page.getByRole("button", { name: "Forget" }).click();
  await expect.poll(async () => (await page.getByRole("rowheader").allTextContents()).sort()).toEqual([ODD_ID, "2", "10"].sort());

  // AION's own page can also forget a thing, which then disappears from the screen.
  await own.getByRole("link", { name: "Alarms" }).click();
  await measure("sold", 50);
  await expect(thing(page, "sold")).toBeVisible();
  await measure("sold", 50);
  const forget = own.getByRole("listitem").filter({ hasText: "sold" }).getByRole("button", { name: "Forget" });
  await forget.click();
  await forget.click();
  await expect(thing(page, "sold")).toBeHidden();
});

test("a user with the role screen can shelve an alarm, but can't forget a thing", async ({ page }) => {
  await api("PUT", "users/yard-shift", JSON.stringify({ role: "screen", password: PASSWORD }), "application/json");
  await measure(10, 1);
  await enterOffice(page, "yard-shift");
  await page.getByRole("link", { name: "10", exact: true }).click();
  await page.getByRole("button", { name: "Shelve" }).click();
  await page.getByLabel("Reason").pressSequentially("Cleaning\n");
  await expect(page.getByText(/Shelved until .* by yard-shift/)).toBeVisible();
  await expect(page.getByRole("button", { name: "Forget" })).toBeHidden();
  await page.getByRole("button", { name: "End shelving" }).click();
  await expect(headline(page)).toContainText("Only 1 % left");
  await page.getByRole("button", { name: "Seen", exact: true }).click();
  await measure(10, 70);
  await expect(headline(page)).toContainText("No alarm.");
  await api("DELETE", "users/yard-shift");
});

test("does not say 'No alarm' while the rule fails on all its input", async ({ page }) => {
  await page.goto(tiles);
  await expect(async () => {
    // The rule cannot compare a text with a number.
    await measure(2, "broken");
    await expect(page.getByText("low can't evaluate its input")).toBeVisible({ timeout: 1_000 });
  }).toPass();
  await expect(headline(page)).toContainText("AION can't tell whether an alarm is raised.");
  await measure(2, 50);
  await expect(headline(page)).toContainText("No alarm.");
  // Deletes the failed messages from the dead-letter queue, which other tests check.
  const dead = (await (await api("GET", "dead")).json()) as { id: string; service: string }[];
  for (const { id } of dead.filter(({ service }) => service === "low")) await api("DELETE", `dead/${id}`);
});

inEveryLook("tiles and rows are accessible", async (page) => {
  await measure(2, 5);
  if (page.url() !== tiles) await enterOffice(page);
  else await page.goto(rows);
  await expect(page.locator(".rows .raised")).toBeVisible();
  await accessible(page);
  await page.goto(tiles);
  await expect(page.locator(".tiles .raised")).toBeVisible();
  await accessible(page);
});

test("keeps up with 200 rows that change each second, and reports its limits", async ({ page }) => {
  const seconds = Number(process.env.AION_BENCH_SECONDS ?? 5);
  test.setTimeout(90_000 + 3_000 * seconds);
  const report = (length: number, round: number) => send("meters", 1, { all: Array.from({ length }, (_, meter) => ({ meter, watts: meter + round })) });
  await report(200, 0);
  await page.goto(many);
  await expect(page.locator(".thing")).toHaveCount(200);
  let round = 0;
  const source = setInterval(() => void report(200, ++round), 1_000);
  // Measures the longest time between two frames. It is printed, but not asserted.
  const longest = await page.evaluate(async (length) => {
    const frames = [await new Promise(requestAnimationFrame)];
    for (const end = performance.now() + length; performance.now() < end; ) frames.push(await new Promise(requestAnimationFrame));
    return Math.max(...frames.map((at, place) => at - (frames[place - 1] ?? at)));
  }, seconds * 1_000);
  clearInterval(source);
  console.log(`figure: the longest frame of 200 rows with 4 values each, in ${seconds} s: ${Math.round(longest)} ms`);
  await expect(page.locator(".thing").last().locator("td").first()).toHaveText(`${199 + round}`);

  await report(510, 0);
  await expect(page.getByText('A screen shows at most 500 values of "meter".')).toBeVisible();
  // Opens meter 499 of the screen's first item. It is beyond the 200 things that get a chart.
  await page.goto(`${many}#0=499`);
  await expect(page.getByText("No chart is available. AION keeps at most 200")).toBeVisible();
});

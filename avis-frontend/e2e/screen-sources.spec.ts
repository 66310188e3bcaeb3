import { execFileSync } from "node:child_process";
import { expect, test, type Page } from "@playwright/test";
import { accessible, send, token } from "./aion";
import { broker, camera, plc } from "./sources";

// Takes a screen of each layout and each kind of source through a broken value, an outage and the source's return. The
// connectors are real. The "tick" is the headline's icon for "No alarm."

const base = Number(process.env.PAGE_PORT) - 85;
const api = (method: string, path: string, body: string | null = null) => fetch(`${process.env.AION_URL}/api/${path}`, { method, body, headers: { Authorization: `Bearer ${token()}` } });

let [temp, isBroken] = [3, false];
const reading = () => (isBroken ? Number.NaN : temp);
const servers = [
  plc(base + 50, reading),
  // Healthy fridges send between the broken ones, so the alarm rule as a whole keeps working.
  broker(base + 51, () => [isBroken ? null : temp, isBroken ? "ERR" : temp, temp].map((value, index) => ({ fridge: `f${index + 1}`, temp: value }))),
  camera(base + 52, () => isBroken),
];
/** A second PLC, which is never unplugged. */
const neighbour = plc(base + 53, () => 5);
const HALL_PORT = base + 54;

const MODBUS = `host: 127.0.0.1, port: ${base + 50}, read: {temp: 40001 REAL}`;
/** `shown` is the microservice whose `temp` the screens show. */
const SOURCES = [
  { name: "polled", shown: "polled", by: "machine.name", connector: `modbus: {${MODBUS}, write: {speed: 40003 INT 0..100}}` },
  { name: "steady", shown: "steady", by: "machine.name", connector: `modbus: {${MODBUS}, onlyChanges: yes}` },
  { name: "sensors", shown: "sensors", by: "fridge", connector: `mqtt: {url: "mqtt://127.0.0.1:${base + 51}", subscribe: ["shop/#"]}` },
  { name: "eye", shown: "thermal", by: "camera", connector: `camera: {url: "http://127.0.0.1:${base + 52}/snapshot.png", every: 1s}` },
];
const SCREENS = SOURCES.flatMap((source) => ["values", "rows", "tiles"].map((layout) => ({ ...source, layout }))).map((screen, index) => ({ ...screen, port: base + 30 + index }));

const PLANT = [
  ...SOURCES.flatMap(({ name, shown, by, connector }) => [
    `  ${name}: {readyMade: {${connector}}, nextService: {default: [{name: ${name === shown ? `${name}-warm` : shown}}]}}`,
    `  ${name}-warm: {readyMade: {alarm: {by: ${by}, when: temp > 7, text: Too warm}}}`,
  ]),
  '  thermal: {readyMade: {compute: {set: {temp: "4"}}}, nextService: {default: [{name: eye-warm}]}}',
  `  presses: {readyMade: {modbus: {machines: {p1: {host: 127.0.0.1, port: ${base + 50}}, p2: {host: 127.0.0.1, port: ${neighbour.port}}}, read: {temp: 40001 REAL}, onlyChanges: yes}}, nextService: {default: [{name: doubled}]}}`,
  "  doubled: {readyMade: {compute: {set: {twice: temp * 2}}}}",
  "pages:",
  `  hall: {port: ${HALL_PORT}, access: open, show: [{rows: machine.name, show: [{value: doubled.twice}, {tags: doubled}]}]}`,
  ...SCREENS.map(({ name, shown, by, layout, port }) => {
    const items = `[{value: ${shown}.temp, unit: °C}, {alarms: [${name}-warm]}, {tags: ${shown}}]`;
    return `  ${name}-${layout}: {port: ${port}, access: open, show: ${layout === "values" ? items : `[{${layout}: ${by}, show: ${items}}]`}}`;
  }),
].join("\n");

const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const tick = (page: Page) => page.locator("h1.ok");
const value = (page: Page) => page.locator(".values dd, .rows td > span, .tiles .first > span").last();
const quality = (page: Page) => page.locator(".tags .thing", { has: page.getByRole("link", { name: "temp" }) }).locator("td").nth(2);
/** An outage is reported after 10 s, and a connector pauses for up to a minute between its attempts. */
const patiently = expect.configure({ timeout: 90_000 });

/** Starts to count how often the tick appears. Returns a function that reads the count. */
async function countTicks(page: Page) {
  const counter = await page.evaluateHandle(() => {
    const ticks = { count: 0 };
    new MutationObserver(() => (ticks.count += document.querySelectorAll("h1.ok").length)).observe(document.body, { subtree: true, attributeFilter: ["class"] });
    return ticks;
  });
  return () => counter.evaluate(({ count }) => count);
}

let original = "";

test.beforeAll(async () => {
  await Promise.all([...servers, neighbour].map((server) => server.plugIn()));
  original = await (await api("GET", "file")).text();
  const applied = await api("PUT", "file", `${original}\n${PLANT}\n`);
  expect(applied.status, await applied.text()).toBe(200);
});

test.afterAll(async () => {
  await api("PUT", "file", original);
  for (const server of [...servers, neighbour]) server.unplug();
  // Deletes the failed messages from the dead-letter queue, which other tests check.
  const dead = (await (await api("GET", "dead")).json()) as { id: string; service: string }[];
  for (const { id } of dead.filter(({ service }) => service === "doubled" || SOURCES.some(({ name }) => service.startsWith(name)))) await api("DELETE", `dead/${id}`);
});

test("no layout shows the tick during a broken value or an outage of any source, and the tick returns", async ({ context, browser }) => {
  // The first run installs the connectors' packages.
  test.setTimeout(900_000);
  const screens = await Promise.all(SCREENS.map(async (screen) => ({ ...screen, page: await context.newPage() })));
  const onEach = (step: string, check: (screen: (typeof screens)[number]) => Promise<unknown>) => Promise.all(screens.map((screen) => test.step(`${step}: ${screen.name}, ${screen.layout}`, () => check(screen))));
  const pageOf = (name: string, layout: string) => (screens.find((screen) => screen.name === name && screen.layout === layout) as { page: Page }).page;
  const allIsWell = (step: string) =>
    onEach(step, async ({ page }) => {
      await patiently(value(page)).toHaveText(/^4 °C\s*$/);
      await patiently(tick(page)).toHaveText("No alarm.");
      await patiently(page.locator("main :is(.stale, .old)")).toHaveCount(0);
    });
  const withoutTick = async (during: () => Promise<unknown>) => {
    const counters = await Promise.all(screens.map(({ page }) => countTicks(page)));
    await during();
    expect(await Promise.all(counters.map((count) => count()))).toEqual(screens.map(() => 0));
  };

  await onEach("open", async ({ page, port }) => {
    await expect(() => page.goto(`http://127.0.0.1:${port}/`)).toPass();
    await expect(value(page)).toContainText(/[34] °C/, { timeout: 400_000 });
  });
  temp = 4;
  await allIsWell("healthy");

  isBroken = true;
  await onEach("broken", async ({ page, name, layout }) => {
    await expect(headline(page)).toContainText(name === "eye" ? "A source is unreachable: eye." : /some limits are not checked|can't tell whether an alarm/, { timeout: name === "eye" ? 90_000 : 30_000 });
    if (name === "sensors" && layout !== "values") {
      await expect(page.locator(".thing", { hasText: "An alarm can't be checked" })).toContainText(["f1", "f2"]);
      await expect(page.locator(".thing", { hasText: "f3" })).not.toContainText("can't");
      await expect(headline(page)).toContainText("f1 and 1 more can't be checked.");
    }
  });
  await withoutTick(async () => {
    expect(execFileSync("../scripts/aionctl", ["get", "alarms"], { encoding: "utf8" })).toMatch(/^f1 .*no valid value\nf2 .*no valid value/m);
    await accessible(pageOf("sensors", "rows"));
  });
  isBroken = false;
  await allIsWell("repaired");

  await test.step("a value that is sent only on change stays current", async () => {
    await patiently(pageOf("steady", "values").locator(".tags .thing td").last()).toHaveText(/^(6[5-9]|[7-9]\d) s$/);
    await expect(quality(pageOf("steady", "values"))).toHaveText("good");
    await allIsWell("steady");
  });

  await test.step("a refused setpoint appears only on its machine's screens", async () => {
    await send("polled", 1, { speed: 999 });
    await expect.poll(async () => (await api("GET", "health")).text()).toContain("polled has dead or unrouted kanban");
    await expect(pageOf("polled", "rows").locator(".where")).toContainText("polled has dead or unrouted kanban");
    await expect(pageOf("sensors", "rows").locator(".where")).toContainText("sensors-warm has dead or unrouted kanban");
    await expect(pageOf("sensors", "rows").locator(".where")).not.toContainText("polled");
    await expect(pageOf("eye", "rows").locator(".where")).not.toContainText("dead");
  });

  const unpluggedAt = Date.now();
  for (const server of servers) server.unplug();
  await onEach("absent", async ({ page, name, layout }) => {
    await patiently(headline(page)).toContainText(`A source is unreachable: ${name}.`);
    await expect(value(page)).toContainText(layout === "values" ? /^\? °C\s+unknown, was 4 °C/ : "?");
    if (layout === "values") await expect(quality(page)).toContainText("unreachable");
  });
  await withoutTick(async () => {
    // A screen that opens during the outage shows no tick either.
    const phone = await browser.newPage({ locale: "ja", viewport: { width: 390, height: 800 } });
    await phone.goto(pageOf("steady", "values").url(), { waitUntil: "domcontentloaded" });
    const ticks = await countTicks(phone);
    await expect(headline(phone)).toHaveText("接続できないデータ元があります: steady");
    expect(await ticks()).toBe(0);
    await accessible(phone);
    await phone.close();
  });

  const hall = await context.newPage();
  const press = (name: string) => hall.locator(".thing", { hasText: name }).locator("td > span").first();
  await test.step("of two machines that send only changes, only the absent one is unknown", async () => {
    await hall.goto(`http://127.0.0.1:${HALL_PORT}/`);
    await patiently(headline(hall)).toContainText("A source is unreachable: presses.");
    await expect(press("p1")).toContainText("?");
    await expect(press("p2")).toHaveText(/^10\s*$/);
    await expect(hall.locator(".thing", { hasText: "p2" }).locator(".stale, .old")).toHaveCount(0);
  });

  await Promise.all(servers.map((server) => server.plugIn()));
  await allIsWell("back");
  await patiently(press("p1")).toHaveText(/^8\s*$/);

  await test.step("the log has both ends of each outage, and a trend shows the gap", async () => {
    for (const { name } of SOURCES) {
      const logged = async () => [...(await (await api("GET", `kanban?service=${name}&key=aion-outage`)).text()).matchAll(/"open":(\w+)/g)].map((match) => match[1]);
      // The black picture was an outage too.
      await patiently.poll(async () => (await logged()).sort().join()).toBe(name === "eye" ? "false,false,true,true" : "false,true");
    }
    for (const [thing, gaps] of [["p1", 1], ["p2", 0]] as const) {
      const trend = await hall.request.get(`http://127.0.0.1:${HALL_PORT}/aion/trend/doubled?field=twice&by=machine.name&thing=${thing}&from=${unpluggedAt - 1_000}`);
      expect(((await trend.json()) as { points: { gap: boolean }[] }).points.filter(({ gap }) => gap)).toHaveLength(gaps);
    }
  });
});

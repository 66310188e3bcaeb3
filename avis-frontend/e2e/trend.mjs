/** node e2e/trend.mjs SCREEN BEGIN SECONDS PLCS: times trends for benchmarks/trend, and compares their values with the plant's simulator. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chromium } from "@playwright/test";

const [screen, begin, seconds, plcs] = process.argv.slice(2);
const SPAN = 1_800;
const plcOf = (number) => ((number - 1) % plcs) + 1;

function simulated(plc, register, first) {
  const program = `import main, time\nmain.BEGAN = 0\nfor second in range(${first}, ${first + SPAN}):\n time.monotonic = lambda: second\n print(main.registers(${plc})[${register}] / 10)`;
  const cwd = new URL("../../examples/plant/simulator", import.meta.url);
  return execFileSync("python3", ["-Bc", program], { cwd, encoding: "utf8", env: { ...process.env, AION_SERVICES_DIR: ".." } }).trim().split("\n").map(Number);
}

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
const page = await browser.newPage({ locale: "en", viewport: { width: 1440, height: 900 } });
await page.goto(screen);
await page.getByText("live,").waitFor();
const parts = [];
page.on("response", (answer) => answer.url().includes("/aion/trend/") && parts.push(answer.json()));
const appears = (selector) => page.waitForFunction((wanted) => globalThis.document.querySelector(wanted), selector, { timeout: 300_000 });

/** Returns the milliseconds until the first part and the whole trend are drawn, and its points. */
async function draw(plc, field, first, span) {
  const from = (Number(begin) + first) * 1_000;
  const drawn = `[aria-label^="${field}: between"] .mean`;
  const began = performance.now();
  await page.goto(`${screen}#trend?service=plcs&thing=plc-${String(plc).padStart(2, "0")}&field=${field}&from=${from}&to=${from + span * 1_000}`);
  await appears(drawn);
  const part = Math.round(performance.now() - began);
  await appears(`[aria-busy=false] ${drawn}`);
  const whole = Math.round(performance.now() - began);
  const label = await page.locator(".curve").getAttribute("aria-label");
  await page.getByRole("link", { name: "←" }).first().click();
  await page.locator(".trend").waitFor({ state: "detached" });
  const all = (await Promise.all(parts.splice(0))).filter((one) => one.from === from).flatMap(({ points }) => points);
  return { part, whole, label, points: all.sort((one, other) => one.at - other.at) };
}

console.log(`| one tag, with ${seconds / 60} minutes of the plant stored | first part | completely drawn |\n|---|---|---|`);
const row = (what, runs) => console.log(`| ${what} | ${runs.map(({ part }) => part).join(", ")} ms | ${runs.map(({ whole }) => whole).join(", ")} ms |`);
const short = [];
for (const [round, register] of [0, 16, 10, 3, 0].entries()) {
  const first = Math.floor((seconds - SPAN) * (1 - round / 8));
  short.push(await draw(plcOf(11 + round), `temperature${register + 1}`, first, SPAN));
  assert.deepEqual(short[round].points.filter(({ count }) => count > 0).map(({ mean }) => mean), simulated(plcOf(11 + round), register, first));
}
row("30 minutes, the first one cold", short);
for (const hours of [8, 24, 168].filter((many) => many * 3_600 <= seconds)) {
  const runs = [];
  for (const plc of [21, 22, 23].map(plcOf)) runs.push(await draw(plc, "level11", seconds - hours * 3_600, hours * 3_600));
  for (const { points, label } of runs) {
    assert.equal(points.reduce((sum, { count }) => sum + count, 0), hours * 3_600, "each reading counts once");
    assert.equal(points.filter(({ max }) => max === 999).length, hours, "each hour has a peak of one second");
    assert.match(label, /and 999$/);
  }
  row(`${hours} hours`, runs);
}
await browser.close();

// node own-pages.cjs ORIGIN SECONDS: the table of benchmarks/own-pages, whose microservices are front -> back.
const { existsSync, readFileSync } = require("node:fs");
const { setTimeout: pause } = require("node:timers/promises");
const { gzipSync } = require("node:zlib");
const { chromium, expect } = require("@playwright/test");

const [origin, seconds] = [process.argv[2], Number(process.argv[3])];
const executablePath = process.env.CHROMIUM ?? "/usr/bin/chromium";
const PAGES = 50;
const ROUNDS = 5;
const RATE = 100; // kanban a second, as StampingService sends them

const percentile = (values, share) => [...values].sort((a, b) => a - b)[Math.ceil(values.length * share) - 1];
/** The median of the rounds, with the lowest and the highest. */
const spread = (values, digits = 1) => `${percentile(values, 0.5).toFixed(digits)} (${Math.min(...values).toFixed(digits)} to ${Math.max(...values).toFixed(digits)})`;

/** In the browser: the wall clock, finer than Date.now() has it. */
function defineNow() {
  const offsets = Array.from({ length: 41 }, () => {
    for (const last = Date.now(); Date.now() === last; );
    return Date.now() - performance.now();
  });
  const offset = offsets.sort((a, b) => a - b)[20];
  window.now = () => offset + performance.now();
}

/** In the browser: clicks 20 times a second at most. */
async function clicks(time) {
  const [page, button, times] = [window.aion.connect(), document.querySelector("button"), { handler: [], answer: [] }];
  await page.ask("back");
  let asked;
  button.onclick = () => (asked = page.ask("back"));
  for (const end = window.now() + time * 1000; window.now() < end; await new Promise((resolve) => setTimeout(resolve, 50))) {
    const began = window.now();
    button.click();
    const { metadata } = await asked;
    times.answer.push(window.now() - began);
    times.handler.push(metadata.handled / 1000 - began);
  }
  page.close();
  return times;
}

/** In the browser: so many connections follow back, each as a page does. */
async function follow(count) {
  window.pages?.forEach((page) => page.close());
  const seen = (window.seen = { shown: [], hops: [] });
  window.pages = [];
  // One after the other, because Chromium delays WebSockets by seconds if many open at once.
  while (window.pages.length < count) {
    const page = window.aion.connect();
    window.pages.push(page);
    page.follow("back", ({ metadata }) => seen.shown.push(window.now() - metadata.handled / 1000));
    await new Promise((resolve) => page.onStatus(({ online }) => online && resolve()));
  }
  window.pages[0].follow("back", ({ metadata }) => seen.hops.push((metadata.handled - metadata.sent) / 1000));
}

async function followed(tab, count, time) {
  await tab.evaluate(follow, count);
  const sent = time * RATE;
  await tab.evaluate((count) => window.pages[0].send("front", { count }), sent);
  await pause((time + 1) * 1000);
  return { sent, ...JSON.parse(await tab.evaluate(() => JSON.stringify(window.seen))) };
}

async function measure(tab) {
  await expect(() => tab.goto(origin)).toPass({ timeout: 60_000 });
  await expect(() => tab.evaluate(() => (window.first ??= window.aion.connect()).ask("back"))).toPass({ timeout: 60_000 });
  await tab.evaluate(() => window.first.close());
  await tab.evaluate(defineNow);
  // For the compilers of the JVMs and of the browser.
  await Promise.all([followed(tab, PAGES, 2 * seconds), tab.evaluate(clicks, 2 * seconds)]);

  const rounds = [];
  while (rounds.length < ROUNDS) {
    const many = await followed(tab, PAGES, seconds);
    const one = await followed(tab, 1, seconds);
    await tab.evaluate(() => window.pages.forEach((page) => page.close()));
    rounds.push({ one, many, ...(await tab.evaluate(clicks, seconds)) });
  }
  const sources = ["page.js", "useAion.js"].map((name) => readFileSync(`${__dirname}/../clients/web/src/${name}`));
  const times = (of) => [50, 99].map((p) => `p${p} ${spread(rounds.map((round) => percentile(of(round), p / 100)))} ms`).join(", ");
  const sum = (of) => rounds.reduce((all, { many }) => all + of(many), 0);
  const ratios = rounds.map(({ one, many }) => percentile(many.hops, 0.5) / percentile(one.hops, 0.5));

  console.log(`| pages of the user in Chromium, ${ROUNDS} rounds of ${seconds} s | measured | target |\n|---|---|---|`);
  console.log(`| from the click until the handler has the kanban | ${times(({ handler }) => handler)} | p50 10 ms |`);
  console.log(`| from the click until the page has the answer | ${times(({ answer }) => answer)} | p50 20 ms |`);
  console.log(`| ${PAGES} pages, as connections of one tab, follow ${RATE} kanban a second: from the handler to each | ${times(({ many }) => many.shown)} | p99 250 ms |`);
  console.log(`| kanban that these pages got | ${sum(({ shown }) => shown.length)} of ${sum(({ sent }) => sent * PAGES)} | all |`);
  console.log(`| a local hop meanwhile | ${times(({ many }) => many.hops)} | |`);
  console.log(`| its p50 beside that with one page | ${spread(ratios, 2)} x | 1.1 x |`);
  console.log(`| the package with its hooks, compressed | ${(gzipSync(Buffer.concat(sources)).length / 1000).toFixed(1)} KB | 8 KB |`);
}

(async () => {
  const browser = await chromium.launch(existsSync(executablePath) ? { executablePath } : {});
  try {
    await measure(await browser.newPage());
  } finally {
    await browser.close();
  }
})();

// node measure.cjs CAMERA_PORT LIVE_PORT AION_PORT SECONDS: the table of benchmarks/camera. Ages count from the request for a frame, before the browser takes it.
const { existsSync, readFileSync } = require("node:fs");
const { cpus } = require("node:os");
const { setTimeout: pause } = require("node:timers/promises");
const { chromium, expect } = require("@playwright/test");

const [cameraPort, livePort, aionPort, seconds] = process.argv.slice(2).map(Number);
const executablePath = process.env.CHROMIUM ?? "/usr/bin/chromium";
const FIRST_START = 180_000; // ms; it installs packages
const VIEWS = 5;

const percentile = (values, share) => Math.round([...values].sort((a, b) => a - b)[Math.ceil(values.length * share) - 1]);
const spread = (values) => `p50 ${percentile(values, 0.5)} ms, p95 ${percentile(values, 0.95)} ms`;
const busyMs = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);

async function open(context, url, state) {
  const page = await context.newPage();
  await expect(() => page.goto(url)).toPass({ timeout: FIRST_START });
  await page.waitForSelector(`[data-state=${state}]`, { timeout: FIRST_START });
  return page;
}

/** The cores that the whole machine and the browser use in that time. */
async function coresFor(browser, ms) {
  const session = await browser.newBrowserCDPSession();
  const processes = async () => new Map((await session.send("SystemInfo.getProcessInfo")).processInfo.map(({ id, cpuTime }) => [id, cpuTime * 1000]));
  const [before, began, busy] = [await processes(), Date.now(), busyMs()];
  await pause(ms);
  const [after, took] = [await processes(), Date.now() - began];
  return { machine: (busyMs() - busy) / took, browser: [...after].reduce((sum, [id, used]) => sum + used - (before.get(id) ?? 0), 0) / took };
}

/** In the browser: notes each picture that a page draws, with the time in the metadata before it. */
function notePictures() {
  window.shown = [];
  let at;
  const parse = JSON.parse;
  JSON.parse = (...given) => {
    const value = parse(...given);
    const metadata = value?.metadata ?? value;
    if (metadata?.clock) at = metadata.at;
    return value;
  };
  for (const [{ prototype }, name] of [[CanvasRenderingContext2D, "drawImage"], [ImageBitmapRenderingContext, "transferFromImageBitmap"]]) {
    const draw = prototype[name];
    prototype[name] = function (...given) {
      draw.apply(this, given);
      window.shown.push({ since: performance.now() - (window.opened ?? 0), behind: Date.now() - at * 1000 });
    };
  }
}

/** Watches several times. `begin` returns a page that shows live video. */
async function liveRows(where, begin) {
  const views = [];
  for (let view = 0; view < VIEWS; view++) {
    const page = await begin();
    await pause((seconds * 1000) / 2 / VIEWS);
    views.push(await page.evaluate(() => window.shown));
    await page.close();
  }
  // The first picture is one that was kept.
  const behind = views.flatMap((view) => view.slice(1)).map((picture) => picture.behind);
  return `| live video ${where}: until the first picture, slowest of ${VIEWS} | ${percentile(views.map(([first]) => first.since), 1)} ms | 1 s |
| the same: behind the camera | ${spread(behind)} | 300 ms |`;
}

async function openPanel(context) {
  const page = await context.newPage();
  await page.goto(`http://127.0.0.1:${aionPort}/`);
  await page.locator('a[href="#service/live"]').first().evaluate((link) => {
    window.opened = performance.now();
    link.click();
  });
  await page.waitForSelector(".video canvas");
  return page;
}

async function measure(browser) {
  const context = await browser.newContext({ permissions: ["camera"], viewport: { width: 640, height: 540 } });
  const live = `http://127.0.0.1:${livePort}/live`;
  const sender = await open(context, `http://127.0.0.1:${cameraPort}/`, "sending");
  await (await open(context, live, "live")).close();
  await pause(seconds * 1000); // the JVM compiles

  const began = Date.now();
  const cores = await coresFor(browser, seconds * 1000);
  const frames = readFileSync(`${process.env.AION_HOME}/frames`, "utf8").trim().split("\n").map((line) => line.split(" ").map(Number));
  const measured = frames.filter(([at]) => at >= began && at < began + seconds * 1000);
  const bytes = measured.reduce((sum, one) => sum + one[2], 0);

  await context.addInitScript(notePictures);
  const own = await liveRows("in a page of its own", () => open(context, live, "live"));
  const panel = await liveRows("in the panel of AION's page", () => openPanel(context));

  // The page goes on showing the camera, but sends nothing more.
  await sender.evaluate(() => (WebSocket.prototype.send = () => {}));
  const idle = await coresFor(browser, 4000);

  console.log(`| 640 x 480 at 15 frames/s from Chromium's fake camera, ${seconds} s | measured | target |\n|---|---|---|`);
  console.log(`| frames that a microservice gets | ${(measured.length / seconds).toFixed(1)} a second, of ${Math.round(bytes / measured.length / 1000)} KB | 15 |`);
  console.log(`| until it has the frame | ${spread(measured.map((one) => one[1]))} | p95 150 ms |`);
  console.log(`| the whole machine: browser, AION, servers and three microservices | ${cores.machine.toFixed(2)} cores | 1 |`);
  console.log(`| of that, the browser | ${cores.browser.toFixed(2)} cores | |`);
  console.log(`| of that, making and showing the fake camera's picture | ${idle.browser.toFixed(2)} cores | |`);
  console.log(`${own}\n${panel}`);
  console.log(`| bandwidth of the sender, and of each viewer | ${((bytes * 8) / seconds / 1e6).toFixed(1)} Mbit/s | |`);
}

(async () => {
  const browser = await chromium.launch({ args: ["--use-fake-device-for-media-stream"], ...(existsSync(executablePath) && { executablePath }) });
  try {
    await measure(browser);
  } finally {
    await browser.close();
  }
})();

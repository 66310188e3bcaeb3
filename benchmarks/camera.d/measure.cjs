// node measure.cjs SCENE CAMERA_PORT LIVE_PORT AION_PORT SECONDS [PART...]: the tables of benchmarks/camera.
// Each frame of the scene shows its number. So every age counts from when the camera took the frame, with all encoding and decoding.
/* global AionCamera, notes */
const { execFileSync } = require("node:child_process");
const { createSocket } = require("node:dgram");
const { once } = require("node:events");
const { existsSync, readFileSync, readdirSync } = require("node:fs");
const { cpus } = require("node:os");
const { setTimeout: pause } = require("node:timers/promises");
const { chromium, expect } = require("@playwright/test");

const scene = process.argv[2];
const [cameraPort, livePort, aionPort, seconds] = process.argv.slice(3, 7).map(Number);
const executablePath = process.env.CHROMIUM ?? "/usr/bin/chromium";
const PATIENCE = 180_000; // ms
const FRAMES = `${process.env.AION_HOME}/frames`;

const percentile = (values, share) => Math.round([...values].sort((a, b) => a - b)[Math.ceil(values.length * share) - 1]);
const spread = (values) => `p50 ${percentile(values, 0.5)} ms, p95 ${percentile(values, 0.95)} ms`;
const busyMs = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
const row = (...cells) => console.log(`| ${cells.join(" | ")} |`);
const arrivals = (since) => readdirSync(FRAMES).map(Number).filter((at) => at >= since).sort();
const until = (condition) => expect.poll(condition, { timeout: PATIENCE, intervals: [100] }).toBeTruthy();
const procFile = (port, name) => readFileSync(`/proc/${/pid=(\d+)/.exec(execFileSync("ss", ["-ltnpH", `sport = :${port}`]))[1]}/${name}`, "utf8");
const usedMs = (port) => procFile(port, "stat").split(") ")[1].split(" ").slice(11, 13).reduce((sum, ticks) => sum + 10 * ticks, 0);

async function open(context, port, query = "") {
  const page = await context.newPage();
  await expect(() => page.goto(`http://127.0.0.1:${port}/${query}`)).toPass({ timeout: PATIENCE });
  await page.waitForSelector("[data-state=sending], [data-state=live]", { timeout: PATIENCE });
  return page;
}

/** Waits until the page gets or sends its frames by WebRTC. */
async function onWebRtc(page) {
  const counted = () => page.evaluate(async () => [notes.socketBytes, await notes.bytes()]);
  await until(async () => {
    const [before, after] = [await counted(), await pause(1000).then(counted)];
    return after[1] - before[1] > 5000 && after[0] - before[0] < 5000;
  });
}

/** For one measurement: the cores that the machine, the browser and this port's microservice use, and this page's Mbit/s. */
async function costs(page, port) {
  const session = await page.context().browser().newBrowserCDPSession();
  const browserMs = async () => (await session.send("SystemInfo.getProcessInfo")).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
  const counters = async () => [Date.now(), busyMs(), await browserMs(), usedMs(port), (await page.evaluate(() => notes.bytes())) * 0.008];
  const [before, after] = [await counters(), await pause(seconds * 1000).then(counters)];
  const [machine, browser, service, megabits] = after.slice(1).map((value, at) => (value - before[at + 1]) / (after[0] - before[0]));
  return { machine, browser, service, megabits, covers: (at) => at >= before[0] && at < after[0], seconds: (after[0] - before[0]) / 1000 };
}

/** How old each of these sightings of a frame was. */
async function ages(sender, sightings) {
  const taken = await sender.evaluate(() => notes.taken);
  // The camera's clock, set by the frame that the page read soonest.
  const offset = Math.min(...taken.map(({ read, stamp }) => read - stamp));
  const latest = ({ at, number }) => taken.findLast((frame) => frame.number === number && frame.stamp + offset <= at);
  // A busy page misses some frames, and would find their number a whole scene earlier.
  return sightings.map((seen) => seen.at - latest(seen)?.stamp - offset).filter((age) => age < 7000);
}

async function numbered(page, at) {
  const number = async (text) => notes.numberOf(await createImageBitmap(new Blob([Uint8Array.from(atob(text), (one) => one.charCodeAt(0))])));
  return { at, number: await page.evaluate(number, readFileSync(`${FRAMES}/${at}`, "base64")) };
}

async function watched(sender, viewer, opened) {
  const cost = await costs(viewer, livePort);
  const shown = await viewer.evaluate(() => notes.shown);
  await viewer.close();
  const measured = shown.filter(({ at }) => cost.covers(at));
  return { ...cost, first: shown[0].at - opened, rate: measured.length / cost.seconds, behind: await ages(sender, measured) };
}

async function oneWay(context, byWebRtc) {
  const query = byWebRtc ? "" : "?socket";
  const sender = await open(context, cameraPort, query);
  if (byWebRtc) await onWebRtc(sender);
  await pause(seconds * 1000); // the JVM compiles, and the browser finds its bit rate
  const sending = await costs(sender, cameraPort);
  const frames = arrivals(0).filter(sending.covers);
  const kilobytes = frames.reduce((sum, at) => sum + readFileSync(`${FRAMES}/${at}`).length, 0) / frames.length / 1000;
  const age = await ages(sender, await Promise.all(frames.map((at) => numbered(sender, at))));

  const [opened, viewer] = [Date.now(), await open(context, livePort, query)];
  if (byWebRtc) await onWebRtc(viewer);
  const live = await watched(sender, viewer, opened);
  const panel = byWebRtc ? await watched(sender, ...(await openPanel(context))) : null;
  await sender.close();
  return { sending, rate: frames.length / sending.seconds, kilobytes, age, live, panel };
}

async function openPanel(context) {
  const page = await context.newPage();
  await page.goto(`http://127.0.0.1:${aionPort}/`);
  const opened = await page.locator('a[href="#service/live"]').first().evaluate((link) => (link.click(), Date.now()));
  await page.waitForSelector(".video canvas");
  return [page, opened];
}

async function frames(context) {
  const ways = [await oneWay(context, true), await oneWay(context, false)];
  const both = (what, value, target = "") => row(what, ...ways.map(value), target);
  const perFrame = ({ live }) => live.megabits / live.rate;
  row(`640 x 480 at 15 frames/s, ${seconds} s each`, "WebRTC", "WebSocket", "target");
  console.log("|---|---|---|---|");
  both("frames that a microservice gets", (way) => `${way.rate.toFixed(1)} a second, of ${Math.round(way.kilobytes)} KB`, 15);
  both("until it has the frame", (way) => spread(way.age), "p95 150 ms");
  both("the whole machine: browser, AION, servers and three microservices", (way) => `${way.sending.machine.toFixed(2)} cores`, 1);
  both("of that, the browser", (way) => `${way.sending.browser.toFixed(2)} cores`);
  both("of that, the ready-made", (way) => `${way.sending.service.toFixed(2)} cores`);
  both("bandwidth of the sender", (way) => `${way.sending.megabits.toFixed(2)} Mbit/s`);
  both("live video: until the first picture", ({ live }) => `${live.first} ms`, "1 s");
  both("the same: behind the camera", ({ live }) => spread(live.behind), "300 ms");
  both("the same: bandwidth", ({ live }) => `${live.megabits.toFixed(2)} Mbit/s for ${live.rate.toFixed(1)} frames/s`);
  both("the same: bytes for a frame, beside JPEG", (way) => `${(perFrame(way) / perFrame(ways[1])).toFixed(2)} x`, "0.33 x");
  both("the same: the ready-made", ({ live }) => `${live.service.toFixed(2)} cores`);
  row("the panel of AION's page: first picture; behind the camera", `${ways[0].panel.first} ms; ${spread(ways[0].panel.behind)}`, "", "1 s; 300 ms");
}

/** Relays UDP between pages and this port, unless it `blocks`. */
async function firewall(port, blocks) {
  const [outer, inner] = [createSocket("udp4"), new Map()];
  const wall = { blocks, close: () => [outer, ...inner.values()].forEach((socket) => socket.close()) };
  outer.on("message", (data, page) => {
    if (wall.blocks) return;
    const source = `${page.address}:${page.port}`;
    if (!inner.has(source)) {
      const back = (answer) => wall.blocks || outer.send(answer, page.port, page.address);
      inner.set(source, createSocket("udp4", back).bind(0, "127.0.0.1"));
    }
    inner.get(source).send(data, port, "127.0.0.1");
  });
  await once(outer.bind(0, "127.0.0.1"), "listening");
  return Object.assign(wall, { query: `?udp=${outer.address().port}` });
}

/** The longest time without a picture after `since`: at the microservice, or on the viewer's screen. */
async function longestPause(context, port, fromStart) {
  const wall = await firewall(port, fromStart);
  let since = Date.now();
  const page = await open(context, port, wall.query);
  if (!fromStart) {
    await onWebRtc(page);
    [since, wall.blocks] = [Date.now(), true];
  }
  const seen = async () => (port === cameraPort ? arrivals(since) : (await page.evaluate(() => notes.shown)).map(({ at }) => at).filter((at) => at >= since));
  await until(async () => (await seen()).length > 20);
  const times = [since, ...(await seen())];
  await page.close();
  wall.close();
  return `${Math.max(...times.slice(1).map((at, index) => at - times[index]))} ms`;
}

async function blocked(context) {
  const both = async (port) => [await longestPause(context, port, true), await longestPause(context, port, false)];
  row("longest time without a picture", "UDP blocked from the start, with loading the page", "UDP stops later", "target");
  console.log("|---|---|---|---|");
  row("at the microservice", ...(await both(cameraPort)), "3 s");
  const sender = await open(context, cameraPort);
  row("in live video", ...(await both(livePort)), "3 s");
  await sender.close();
}

/** In the browser: each viewer leaves when it has shown a frame by WebRTC. Four watch at a time. */
async function comeAndGo(count) {
  const view = (leave) => {
    const stop = AionCamera.watch(document.body.appendChild(document.createElement("canvas")), { onFrame: () => notes.shown.at(-1).byVideo && leave(stop()) });
  };
  await Promise.all([1, 2, 3, 4].map(async () => {
    while (count-- > 0) await new Promise(view);
  }));
  document.body.replaceChildren();
}

async function viewers(context) {
  const [sender, page] = [await open(context, cameraPort), await context.newPage()];
  await page.goto(`http://127.0.0.1:${livePort}/none`);
  await page.addScriptTag({ url: "/aion-camera.js" });
  const resident = () => Math.round(/VmRSS:\s*(\d+)/.exec(procFile(livePort, "status"))[1] / 1024);
  const memory = [resident()];
  for (let round = 0; round < 6; round++) memory.push(await page.evaluate(comeAndGo, 20).then(resident));
  row("viewers that have come and gone", ...memory.map((_, round) => 20 * round), "target");
  console.log(`|${"---|".repeat(memory.length + 2)}`);
  row("memory of the ready-made, MiB", ...memory, "flat");
  await Promise.all([sender.close(), page.close()]);
}

(async () => {
  const args = ["--use-fake-device-for-media-stream", `--use-file-for-fake-video-capture=${scene}`, "--disable-features=WebRtcHideLocalIpsWithMdns"];
  const browser = await chromium.launch({ args, ...(existsSync(executablePath) && { executablePath }) });
  const parts = { frames, blocked, viewers };
  try {
    const context = await browser.newContext({ permissions: ["camera"], viewport: { width: 640, height: 540 } });
    await context.addInitScript({ path: `${__dirname}/in-page.js` });
    // Until all three microservices run.
    for (const page of [await open(context, cameraPort), await open(context, livePort)]) await onWebRtc(page);
    await Promise.all(context.pages().map((page) => page.close()));
    for (const name of process.argv.length > 7 ? process.argv.slice(7) : Object.keys(parts)) await parts[name](context).then(() => console.log());
  } finally {
    await browser.close();
  }
})();

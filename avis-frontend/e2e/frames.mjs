/**
 * Usage: node e2e/frames.mjs [SECONDS]
 *
 * Measures the page's work per frame for a pipeline of 200 services and 400 edges, whose values all change twice a second. Prints the heap
 * size and the main thread's processor time, which other programs barely affect. Fails if a frame takes more than 100 ms, or if the heap
 * grows by a quarter.
 *
 * Needs `npm run build` and Chromium, but no AION.
 */
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname } from "node:path";
import { chromium } from "@playwright/test";

const SERVICES = 200;
const ROWS = 20;
const seconds = Number(process.argv[2] ?? 20);
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml" };

const name = (index) => `service-${index}`;
/** Returns a service's receivers. There are ten columns, and each service sends to two or three in the next column. */
const next = (index) => {
  const column = Math.floor(index / ROWS) + 1;
  const steps = index % 5 === 0 || index % 9 === 1 ? [0, 1, 3] : [0, 1];
  return column * ROWS < SERVICES ? steps.map((step) => name(column * ROWS + ((index + step) % ROWS))) : [];
};
const services = Array.from({ length: SERVICES }, (_, index) => ({
  name: name(index),
  instances: [{ number: 1, copy: 1, mode: "always", state: "running", reason: "", since: new Date(), restarts: 0, lastExit: null, nextTry: null, waiting: 0 }],
  nextService: { default: next(index) },
}));
let handled = 0;
const board = () => ({
  at: new Date(),
  services: services.map((service, index) => {
    const rate = 5 + (index % 20) + Math.random() * 5;
    return { service: service.name, number: 1, in: ++handled, out: handled, inRate: rate, outRate: rate, lastIn: null, lastOut: null, hopP50Ms: 1, waiting: Math.floor(Math.random() * 90), progress: null };
  }),
  totals: { kanban: 0, lost: 0, waiting: 0, dead: 0, unrouted: 0 },
});

const server = createServer((request, response) => {
  const { pathname } = new URL(request.url, "http://localhost");
  if (pathname === "/api/board/events") {
    response.writeHead(200, { "Content-Type": "text/event-stream" });
    const timer = setInterval(() => response.write(`data: ${JSON.stringify(board())}\n\n`), 500);
    response.on("close", () => clearInterval(timer));
  } else if (pathname.startsWith("/api/")) {
    const known = pathname === "/api/services";
    response.writeHead(known ? 200 : 404, { "Content-Type": "application/json" }).end(known ? JSON.stringify(services) : "{}");
  } else {
    const file = pathname === "/" ? "/index.html" : pathname;
    response.writeHead(200, { "Content-Type": TYPES[extname(file)] ?? "" }).end(readFileSync(new URL(`../dist${file}`, import.meta.url)));
  }
});
await new Promise((listening) => server.listen(0, "127.0.0.1", listening));

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
await page.goto(`http://127.0.0.1:${server.address().port}/`);
await page.locator(".rate").first().waitFor();
const session = await page.context().newCDPSession(page);
const heap = async () => {
  await session.send("HeapProfiler.collectGarbage");
  return ((await session.send("Runtime.getHeapUsage")).usedSize / 1e6).toFixed(1);
};

const VALUES = "ResponseBodyLoader::OnStateChange";
const DRAWING = "ProxyMain::BeginMainFrame";
const MAX_FRAME_MS = 100;
const MAX_HEAP_GROWTH = 1.25;

/** Measures a view from Chromium's trace, which has the processor time of each task of the main thread. */
async function measure(view) {
  const before = await heap();
  await browser.startTracing(page, { categories: ["toplevel", "devtools.timeline", "blink", "cc"] });
  await page.waitForTimeout(seconds * 1_000);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const main = traceEvents.find(({ name: event }) => event === DRAWING);
  const tasks = traceEvents
    .filter((one) => [VALUES, DRAWING].includes(one.name) && one.pid === main?.pid && one.tid === main.tid && one.tdur > 0)
    .sort((one, other) => one.ts - other.ts);
  const times = { [VALUES]: [], [DRAWING]: [], frame: [] };
  let frame = 0;
  for (const { name: event, tdur } of tasks) {
    frame += tdur / 1_000;
    if (tdur > 5_000) times[event].push(tdur / 1_000);
    if (event !== DRAWING) continue;
    if (frame > 5) times.frame.push(frame);
    frame = 0;
  }
  const summarize = (list) => {
    list.sort((one, other) => other - one);
    return `${(list[0] ?? 0).toFixed(0)} ms at most, ${(list[Math.floor(list.length / 2)] ?? 0).toFixed(0)} ms in the middle`;
  };
  const after = await heap();
  console.log(`${view}: a frame ${summarize(times.frame)}; of that values ${summarize(times[VALUES])}, layout and painting ${summarize(times[DRAWING])}; heap ${before} to ${after} MB`);
  if (!(times.frame[0] <= MAX_FRAME_MS) || after > MAX_HEAP_GROWTH * before) process.exitCode = 1;
}

await measure("at first");
await page.getByRole("button", { name: "All", exact: true }).click();
await page.waitForTimeout(2_000);
await measure("all in one view");
await browser.close();
server.closeAllConnections();
server.close();

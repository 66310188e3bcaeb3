/**
 * Usage: node e2e/opens.mjs TIMES COMMAND...
 *
 * Starts AION with a command such as scripts/run, and opens the web page as soon as AION prints its address. Then opens the page TIMES
 * times with an empty cache. Prints one line for each measurement:
 *
 * - graph SECONDS: from the terminal view's first line until the pipeline is drawn (negative if the page was first)
 * - flow SECONDS: from the same line until an edge shows a rate
 * - cold SECONDS: from opening the address until the pipeline is drawn, with an empty cache, 20 s later
 * - script BYTES: the JavaScript that this load transferred
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { chromium } from "@playwright/test";

const REST_MILLIS = 20_000;
const [times, command, ...options] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
const run = spawn(command, options, { stdio: ["ignore", "pipe", "pipe"] });
const ended = once(run, "exit");
process.once("SIGTERM", () => run.kill("SIGTERM"));

/** Resolves with the first matching line and its arrival time. */
function waitForLine(stream, pattern) {
  return new Promise((resolve, reject) => {
    createInterface(stream).on("line", (line) => {
      const [, found] = pattern.exec(line) ?? [];
      if (found) resolve({ found, at: performance.now() });
    });
    ended.then(() => reject(new Error(`it ended without ${pattern}`)));
  });
}

async function open(address) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  const begun = performance.now();
  await page.goto(address);
  await page.locator(".box").first().waitFor();
  return { page, begun, drawn: performance.now(), close: () => context.close() };
}

try {
  const terminal = waitForLine(run.stderr, /^([0-9:]{8}) +kanban /);
  const { found: address } = await waitForLine(run.stderr, /Web page: (http\S+)/);
  const { page, drawn, close } = await open(address);
  await page.locator(".rate").first().waitFor();
  const flows = performance.now();
  const { at } = await terminal;
  console.log(`graph ${((drawn - at) / 1_000).toFixed(2)}\nflow ${((flows - at) / 1_000).toFixed(2)}`);
  // After this pause, AION and the browser have finished starting.
  await page.waitForTimeout(REST_MILLIS);
  await close();
  for (let time = 0; time < Number(times); time++) {
    const { page: cold, begun, drawn: seen, close: end } = await open(address.replace(/#.*/, ""));
    const bytes = await cold.evaluate(() =>
      performance.getEntriesByType("resource").reduce((sum, { initiatorType, name, encodedBodySize }) => (initiatorType === "script" || name.endsWith(".js") ? sum + encodedBodySize : sum), 0),
    );
    console.log(`cold ${((seen - begun) / 1_000).toFixed(2)}\nscript ${bytes}`);
    await end();
  }
} finally {
  run.kill("SIGTERM");
  await ended;
  await browser.close();
}

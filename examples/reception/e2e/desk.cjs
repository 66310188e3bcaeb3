const { readFileSync } = require("node:fs");
const { expect } = require("@playwright/test");
const axe = require("axe-core");

const ports = Number(process.env.PORTS);
const DESK = `http://localhost:${ports}/`;
const PHONE = `http://localhost:${ports + 1}/phone.html`;
const FIRST_START = { timeout: 150_000 }; // the first start installs packages

function api(path, options) {
  const token = readFileSync(`${process.env.AION_HOME}/token`, "utf8").trim();
  return fetch(`http://127.0.0.1:${ports + 80}/api/${path}`, { headers: { Authorization: `Bearer ${token}`, "Content-Type": "application/json" }, ...options });
}

const says = (page, name) => expect(page.getByRole("heading", { name })).toBeVisible();

async function openDesk(page) {
  await expect(() => page.goto(DESK)).toPass(FIRST_START);
  await expect(page.locator(".person")).toHaveCount(4, FIRST_START);
}

/** Expects no axe violations in light and dark mode, and no horizontal overflow on a phone or a tablet. */
async function looksRight(page, name) {
  await page.evaluate(axe.source);
  for (const [colorScheme, width, height] of [["light", 1024, 768], ["dark", 1024, 768], ["light", 360, 700], ["dark", 360, 700]]) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height });
    const { violations } = await page.evaluate(() => window.axe.run());
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html)}`)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/${name}-${colorScheme}-${width}.png` });
  }
}

/** Disables the desk's idle timeout, which could fire during the checks on a slow machine. */
const neverIdle = (desk) =>
  desk.addInitScript(() => {
    const real = window.setTimeout;
    window.setTimeout = (then, ms, ...rest) => (ms === 30_000 ? 0 : real(then, ms, ...rest));
  });

/** Waits until `notice` has handled nine more frames. At most three are in the pipeline, so six have passed `guests` too. */
const framesPass = (desk) =>
  desk.evaluate(async () => {
    let frames = 0;
    const page = window.aion.connect();
    await new Promise((resolve) => page.follow("notice", ({ connectionKey }) => connectionKey === "frame" && ++frames === 9 && resolve()));
    page.close();
  });

module.exports = { FIRST_START, PHONE, api, framesPass, looksRight, neverIdle, openDesk, says };

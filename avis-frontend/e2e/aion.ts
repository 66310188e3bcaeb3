import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, type Page } from "@playwright/test";
import axe from "axe-core";

const url = process.env.AION_URL ?? "http://127.0.0.1:11080";

/** Returns the API token, which permits changes. A user gets it through `aionctl web`. */
export const token = () => readFileSync(join(process.env.AION_HOME ?? "", "token"), "utf8").trim();

/** Gives the page the API token, so that it may make changes. */
export async function signIn(page: Page) {
  await page.addInitScript((own) => sessionStorage.setItem("aion.token", own), token());
}

/** Sends a kanban to a microservice, and returns its flow id. */
export async function send(service: string, number: number, metadata: Record<string, unknown>): Promise<string> {
  const answer = await fetch(`${url}/api/services/${service}/${number}/kanban`, {
    method: "POST",
    headers: { Authorization: `Bearer ${token()}`, "Content-Type": "application/json" },
    body: JSON.stringify({ metadata }),
  });
  const text = await answer.text();
  expect(answer.status, text).toBeLessThan(300);
  return (JSON.parse(text) as { flow: string }).flow;
}

/** Stubs the API by path below `api/`, for states that a test machine cannot produce. A test may modify `answers` later. */
export async function answerWith(page: Page, answers: Record<string, unknown>) {
  await page.route("**/api/**", (route) => {
    const call = new URL(route.request().url()).pathname.replace(/^.*?\/api\//, "");
    if (call === "session") return route.fulfill({ json: { here: true, name: "", role: "", csrf: "", obstacle: "", providers: [] } });
    const answer = answers[call] ?? (call.endsWith("health") ? { troubles: [] } : undefined);
    if (answer === undefined) return route.fulfill({ status: 404, json: { detail: `nothing at ${call}` } });
    return route.fulfill(typeof answer === "string" ? { body: answer } : { json: answer });
  });
}

/** Locates a service's box in the graph. */
export const box = (page: Page, service: string) => page.locator(`#box-${service}`);

/** Takes a screenshot for docs/images if PICTURES=yes. */
export async function picture(page: Page, name: string) {
  if (process.env.PICTURES !== "yes") return;
  // Moves the mouse away, so that no element shows its hover style.
  await page.mouse.move(0, 0);
  await page.screenshot({ path: `../docs/images/avis-${name}.png` });
}

/** Asserts that axe finds no accessibility violations, and that the page does not scroll horizontally. */
export async function accessible(page: Page) {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() => (window as unknown as { axe: typeof axe }).axe.run());
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(page.viewportSize()?.width ?? 0);
}

/**
 * Defines a test that runs in light and dark mode, in English and Japanese, and at desktop, tablet and phone width.
 *
 * @param look the test body. Its `pictured` is true only for the variant that docs/images shows.
 */
export function inEveryLook(title: string, look: (page: Page, pictured: boolean) => Promise<void>) {
  for (const colorScheme of ["light", "dark"] as const) {
    for (const locale of ["en", "ja"]) {
      test.describe(`${colorScheme}, ${locale}`, () => {
        test.use({ colorScheme, locale });
        test(title, async ({ page }) => {
          test.slow();
          for (const width of [1280, 768, 390]) {
            await page.setViewportSize({ width, height: 800 });
            await look(page, width === 1280 && locale === "en" && colorScheme === "light");
          }
        });
      });
    }
  }
}

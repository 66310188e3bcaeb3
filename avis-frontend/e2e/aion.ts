import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, type Page } from "@playwright/test";
import axe from "axe-core";

const url = process.env.AION_URL ?? "http://127.0.0.1:11080";

/** What `aionctl web` buys for a person: the right to change something. */
export const token = () => readFileSync(join(process.env.AION_HOME ?? "", "token"), "utf8").trim();

/** Opens the page as one who may change something. */
export async function signIn(page: Page) {
  await page.addInitScript((own) => sessionStorage.setItem("aion.token", own), token());
}

/** Hands a kanban to a microservice, and returns its flow. */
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

/** Answers each call in AION's place, by its path below `api/`, for states that no machine for tests has. A test may change `answers` meanwhile. */
export async function answerWith(page: Page, answers: Record<string, unknown>) {
  await page.route("**/api/**", (route) => {
    const call = new URL(route.request().url()).pathname.replace(/^.*?\/api\//, "");
    if (call === "session") return route.fulfill({ json: { here: true, name: "", role: "", csrf: "", obstacle: "", providers: [] } });
    const answer = answers[call] ?? (call.endsWith("health") ? { troubles: [] } : undefined);
    if (answer === undefined) return route.fulfill({ status: 404, json: { detail: `nothing at ${call}` } });
    return route.fulfill(typeof answer === "string" ? { body: answer } : { json: answer });
  });
}

/** The box of a service in the graph. */
export const box = (page: Page, service: string) => page.locator(`#box-${service}`);

/** Takes a picture for docs/images, where that is wanted. */
export async function picture(page: Page, name: string) {
  if (process.env.PICTURES !== "yes") return;
  // Nothing looks as if somebody pointed at it.
  await page.mouse.move(0, 0);
  await page.screenshot({ path: `../docs/images/avis-${name}.png` });
}

/** Nothing on the page keeps anybody out, as far as a program can tell, and nothing reaches beyond the sides of the screen. */
export async function accessible(page: Page) {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() => (window as unknown as { axe: typeof axe }).axe.run());
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(page.viewportSize()?.width ?? 0);
}

/**
 * A test that looks at a page in light and dark, in English and Japanese, each on a desk, a tablet and a phone.
 *
 * @param look `pictured` once: as docs/images shows the page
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

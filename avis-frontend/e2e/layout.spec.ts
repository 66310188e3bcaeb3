import { readFileSync } from "node:fs";
import { expect, test, type APIRequestContext, type Page } from "@playwright/test";
import { parseRoute } from "../src/view/route";
import { en } from "../src/words/en";
import { ja } from "../src/words/ja";
import { signIn, token } from "./aion";

// Visits the views of a running AION at phone and desktop width, in both languages, with long names and reasons. Fails if a page is wider
// than its window, or if text overlaps. The failures are stubbed, so that other tests do not see them.

const NAME = "surface-inspection-of-the-second-press-line";
const REASON = `its handler failed 5 times; last error: ${"com.example.inspection.".repeat(4)}SurfaceException: division by zero at ratio (checker.py:5), from handle (checker.py:15)`;
const TRACE = `${REASON}\n\tat ${"com.example.inspection.".repeat(6)}Checker.handle(Checker.java:15)`;
const FLOW = "019a0b1c-2d3e-7f40-8a51-b62c73d84e95";
const ENDING_FLOW = "019a0b1c-2d3e-7f40-8a51-b62c73d84e96";
const WINDOW = `${NAME}-sum`;
const ORIGINAL = readFileSync("e2e/services.yml", "utf8");
const WITH_LONG_NAMES = `${ORIGINAL}
  ${NAME}:
    startup: yes
    command: [sh, -c, 'echo ${"com.example.inspection.".repeat(8)}; exec sleep 600']
    nextService: {rejected-by-the-inspection: [{name: recorder}]}
  ${WINDOW}:
    readyMade: {window: {every: 1h, fields: {kn: [sum]}}}
`;

/** The views, each with an element that shows that it has loaded. */
const VIEWS = {
  "#": `main >> text=${NAME.slice(0, 7)}`,
  [`#service/${NAME}`]: ".panel details",
  [`#edge/${NAME}/recorder`]: ".panel",
  [`#queue/${NAME}`]: ".with-panel",
  [`#cycle/${NAME}`]: "main",
  "#alarms": ".alarm-line",
  "#alarm-history/": ".past-alarms",
  // A new AION has no history yet.
  "#history": "main",
  "#kanban": ".found li",
  [`#flow/${FLOW}`]: ".stuck",
  [`#send/${NAME}`]: "textarea",
  "#parked": ".by-reason",
  "#logs": "li.pick",
  "#logs/muted": "main",
  [`#logs?service=${NAME}`]: ".line",
  "#logs/rules": "#rules",
  "#devices": "form.call",
  "#disk": "form.call",
  "#health": "main li",
  "#fleet": "main",
  "#rollout": "main",
  "#file": ".cm-line",
  [`#machine/${NAME}/${NAME}?machine`]: ".tags",
  [`#trend?service=${NAME}&field=${NAME}&thing=${NAME}&by=machine`]: ".trend[aria-busy=false]",
  [`#flow/${ENDING_FLOW}`]: ".flow-end a",
};

/** The views that have no fixed address: the page to start from, the elements to click, and an element of the view. */
const OPENED_VIEWS = (words: typeof en): [string, string[], string][] => [
  ["#logs", ["li.pick a.what"], "li.pick.open"],
  ["#logs", ["li.pick a.what", ".pick.open .context a"], "main.logs .line"],
  ["#file", [".revisions li:nth-child(2) a"], `text=${words.file.revisionHelp}`],
  ["#service/recorder", [`.panel button:text-is("${words.restart}")`], ".panel .sure"],
];

async function put(request: APIRequestContext, data: string) {
  const answer = await request.put("./api/file", { headers: { Authorization: `Bearer ${token()}`, "Content-Type": "application/yaml" }, data });
  expect(answer.status(), await answer.text()).toBe(200);
}

test.beforeAll(({ request }) => put(request, WITH_LONG_NAMES));
test.afterEach(({ page }) => page.unrouteAll({ behavior: "ignoreErrors" }));
test.afterAll(({ request }) => put(request, ORIGINAL));

async function stubFailures(page: Page) {
  const at = new Date().toISOString();
  // Nine of the dead letters belong to the flow.
  const dead = Array.from({ length: 1_000 }, (_, index) => ({
    ...{ id: `${index}`, queue: "dead", reason: REASON, cause: "late", at, service: NAME, number: 1, from: "", bytes: 2, text: "" },
    trail: { id: `${index}`, flow: index < 9 ? FLOW : "other" },
  }));
  await page.route("**/api/dead?*", (route) => route.fulfill({ json: route.request().url().endsWith("queue=unrouted") ? [] : dead }));
  await page.route("**/api/logs?text=the+handler+failed*", (route) => route.fulfill({ json: { lines: [{ id: "1", text: JSON.stringify({ message: "failed", stack_trace: TRACE }) }] } }));
  await page.route("**/api/health", async (route) => {
    const health = (await (await route.fetch()).json()) as { troubles: unknown[] };
    await route.fulfill({ json: { ...health, troubles: [...health.troubles, { code: "dead", worker: "", subject: NAME, text: REASON, reason: REASON, since: at, figures: { count: 1_000 } }] } });
  });
  const hop = { flow: ENDING_FLOW, number: 1, toDevice: "", sent: at, entered: null, left: null, hopMs: null, workMs: null, metadata: {}, files: 0 };
  const hops = [{ ...hop, id: "a", parents: [], service: "(by hand)", key: "default" }, { ...hop, id: "b", parents: ["a"], service: WINDOW, key: "" }];
  await page.route(`**/api/trace/${ENDING_FLOW}`, (route) => route.fulfill({ json: { flow: ENDING_FLOW, complete: true, hops } }));
  const difference = { subject: REASON, earlier: NAME, count: 1_000, first: at, example: TRACE };
  const tried = { name: NAME, finished: 1_000, wouldFinish: 2_000, gaveUpBefore: 0, notCompared: 0, tookMicros: 0, wouldTakeMicros: 0, timeline: [] };
  const ran = [{ ...tried, differences: [{ ...difference, type: "KEY", subject: NAME }], givenUp: [{ ...difference, type: "GIVEN_UP" }] }];
  const result = { kanban: 1_000, leftOut: 0, from: at, to: at, tookMillis: 1, differs: true, ran, watched: [], untried: [{ name: NAME, reason: "SHORT_SPAN" }] };
  await page.route("**/api/file/trial?*", (route) => route.fulfill({ body: `${JSON.stringify({ result })}\n` }));
  await page.route("**/api/picks", async (route) => route.fulfill({ body: (await (await route.fetch()).text()).replaceAll("label-reader", NAME).replaceAll("no such file", REASON) }));
  await page.route("**/api/board/alarms?*", (route) => route.fulfill({ json: [{ service: NAME, number: 1, state: "raised", text: REASON, since: at, by: { machine: NAME } }] }));
}

/** Runs in the browser. Describes each area that is too wide, and each pair of visible texts that overlap. */
function layoutProblems(): string[] {
  const problems = [document.documentElement, ...document.querySelectorAll("main")].filter((area) => area.scrollWidth > area.clientWidth).map((area) => `${area.tagName} is ${area.scrollWidth} px wide`);
  const lines: { text: string; node: Node; left: number; right: number; top: number; bottom: number }[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const text = node.textContent?.trim() ?? "";
    // A phone's navigation is an opaque bar, below which the page scrolls.
    const isInBar = innerWidth <= 720 && node.parentElement?.closest("nav");
    if (!text || isInBar || !node.parentElement?.checkVisibility({ visibilityProperty: true, contentVisibilityAuto: true })) continue;
    const clips: DOMRect[] = [];
    for (let parent: Element | null = node.parentElement; parent; parent = parent.parentElement) {
      const { overflow, position } = getComputedStyle(parent);
      if (overflow !== "visible") clips.push(parent.getBoundingClientRect());
      if (position === "fixed") break;
    }
    const range = document.createRange();
    range.selectNode(node);
    for (const line of range.getClientRects()) {
      // A line's box is taller than its letters.
      const boxes = [new DOMRect(line.x, line.y + line.height / 5, line.width, line.height * 0.6), ...clips];
      const edge = (side: "left" | "right" | "top" | "bottom") => boxes.map((box) => box[side]);
      lines.push({ text: text.slice(0, 30), node, left: Math.max(...edge("left")), right: Math.min(...edge("right")), top: Math.max(...edge("top")), bottom: Math.min(...edge("bottom")) });
    }
  }
  for (const [index, a] of lines.entries()) {
    for (const b of lines.slice(index + 1)) {
      const overlaps = Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
      if (overlaps && a.node !== b.node) problems.push(`"${a.text}" overlaps "${b.text}"`);
    }
  }
  return [...new Set(problems)];
}

for (const locale of ["en", "ja"]) {
  for (const width of [390, 1280]) {
    test.describe(`${locale}, ${width} px`, () => {
      test.use({ locale, viewport: { width, height: 800 } });
      test("every view fits its window, and no text overlaps", async ({ page }) => {
        test.slow();
        await signIn(page);
        await stubFailures(page);
        for (const [address, loaded] of Object.entries(VIEWS)) {
          await page.goto(`./${address}`);
          await expect.soft(page.locator(loaded).first(), address).toBeVisible();
          await expect.soft(page.locator("main"), address).not.toContainText((locale === "ja" ? ja : en).loading);
          const stackTrace = page.locator(".parked details, .dead-letter details").first();
          if (await stackTrace.count()) {
            await stackTrace.locator("summary").click();
            await expect(page.locator(".stack-trace")).toBeVisible();
          }
          expect.soft(await page.evaluate(layoutProblems), address).toEqual([]);
        }
      });

      test("so does every view that opens from another", async ({ page }) => {
        const words = locale === "ja" ? ja : en;
        const check = async (loaded: string) => {
          await expect(page.locator(loaded).first()).toBeVisible();
          expect.soft(await page.evaluate(layoutProblems), loaded).toEqual([]);
        };
        await signIn(page);
        await stubFailures(page);
        for (const [address, clicks, loaded] of OPENED_VIEWS(words)) {
          await page.goto(`./${address}`);
          for (const target of clicks) await page.locator(target).first().click();
          await check(loaded);
        }
        await page.goto("./#file");
        await page.getByRole("textbox", { name: "services.yml" }).press("ControlOrMeta+a");
        await page.keyboard.insertText("microservices: {recorder: {always: yes, command: [sleep, '600']}}");
        await page.getByRole("button", { name: words.trial.tryIt, exact: true }).click();
        await check("table.tried");
        await page.route("**/api/session", (route) => route.fulfill({ json: { here: false, name: "", role: "", csrf: "", obstacle: "", providers: [] } }));
        await page.reload();
        await check("main.sign-in");
      });
    });
  }
}

test("every page has a view here", () => {
  const routes = /type Route =[^]*?\n\n/.exec(readFileSync("src/view/route.ts", "utf8"))?.[0] ?? "";
  const pages = [...routes.matchAll(/page: "([a-z-]+)"/g)].map(([, name]) => name);
  expect(new Set(Object.keys(VIEWS).map((address) => parseRoute(address).page))).toEqual(new Set(pages));
});

test("a count stays on one line, and the zoom buttons stay below the graph", async ({ page }) => {
  await stubFailures(page);
  await page.goto("./#parked");
  const count = page.locator(".by-reason b").first();
  await expect(count).toHaveText("1,000");
  expect((await count.boundingBox())?.height).toBeLessThan(36);
  await page.goto("./#service/recorder");
  await expect(page.locator(".zoom")).toBeVisible();
  const [graph, zoom] = [await page.locator(".graph").boundingBox(), await page.locator(".zoom").boundingBox()];
  expect(zoom?.y).toBeGreaterThanOrEqual((graph?.y ?? NaN) + (graph?.height ?? NaN));
});

test("a flow shows its whole id, and a viewer learns why there is no form for sending", async ({ page }) => {
  await page.goto(`./#flow/${FLOW}`);
  await expect(page.locator(".where")).toContainText(FLOW);
  await page.goto("./#send");
  await expect(page.locator("main")).toContainText("You have read-only access.");
});

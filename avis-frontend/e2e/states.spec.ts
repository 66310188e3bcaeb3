import { expect, test, type Page } from "@playwright/test";
import { accessible, signIn } from "./aion";

// Tests the states that all pages of the web UI share: empty, loading, disconnected, and showing untrusted text. A
// kanban is a message.

const headline = (page: Page) => page.getByRole("status").first();

/** Each page that has its own status text, with the text that it shows when it is empty. */
const PAGES = {
  "#": "No services are running yet.",
  "#kanban": "No kanban has been sent yet.",
  "#flow/unknown": "The log has no such flow.",
  "#send": "No service on this device accepts kanban.",
  "#parked": "None.",
  "#history": "No kanban was finished or waited",
  "#queue/recorder": "There is no recorder here any more.",
  "#logs": "There are no log lines yet.",
  "#logs/muted": "Nothing is muted.",
  "#logs/all": "There are no log lines yet.",
  "#logs/rules": "Try on yesterday's lines",
  "#fleet": "This device has no workers.",
  "#rollout": "No roll-out is under way.",
  "#cycle/recorder": "recorder has no cycle in services.yml.",
  "#devices": "No other device has joined.",
  "#disk": "Nothing.",
  "#file": "There is no services.yml yet.",
};

/** Stubs the API of an AION on which nothing has run. */
async function stubEmptyAion(page: Page) {
  const now = new Date().toISOString();
  const answers: Record<string, unknown> = {
    services: [],
    health: { troubles: [] },
    board: { at: now, services: [], totals: { kanban: 0, lost: 0, waiting: 0, dead: 0, unrouted: 0 } },
    kanban: { kanban: [], next: null, reached: null },
    dead: [],
    "board/history": { from: now, periodSeconds: 300, watched: [], services: [] },
    logs: { lines: [], next: null, reached: null },
    "logs/services": [],
    picks: { since: now, until: now, lines: 0, other: 0, picks: [] },
    "picks/rules": { text: "", faults: [] },
    workers: [],
    rollout: { state: "none", steps: [], evidence: [], givenUp: {}, away: [] },
    devices: [],
    trust: [],
    transfers: [],
    sweeps: [],
    "sweeps/plan": { files: [], faults: [], troubles: [], note: "" },
    "sweeps/kept": [],
    "file/faults": [],
    "file/revisions": [],
  };
  await page.route("**/api/**", (route) => {
    const call = new URL(route.request().url()).pathname.replace(/^.*\/api\//, "");
    if (call === "session" || call === "sweeps/disk") return route.continue();
    if (call === "file") return route.fulfill({ body: "", headers: { etag: '"0"' } });
    return call in answers ? route.fulfill({ json: answers[call] }) : route.fulfill({ status: 404, json: { detail: `nothing at ${call}` } });
  });
}

test("each page shows its empty state", async ({ page }) => {
  test.slow();
  await signIn(page);
  await stubEmptyAion(page);
  for (const [address, says] of Object.entries(PAGES)) {
    await page.goto(`./${address}`);
    await expect(page.locator("#page")).toContainText(says);
    await accessible(page);
  }
});

test("each page shows that it is loading, and reports when AION does not respond", async ({ page }) => {
  test.setTimeout(300_000);
  for (const address of Object.keys(PAGES)) {
    await page.route("**/api/**", () => {});
    await page.goto("about:blank");
    await page.goto(`./${address}`);
    await expect(headline(page)).toContainText(/^(Connecting|Searching|Loading|Checking)/);
    await page.unrouteAll();
    await page.route("**/api/**", (route) => route.abort());
    await page.reload();
    await expect(headline(page)).toContainText("AION is not responding.");
    await expect(page.locator("main")).toContainText(/No response from|Send a kanban/);
    await page.unrouteAll();
  }
});

test("each page says since when there have been no updates", async ({ browser }) => {
  test.setTimeout(300_000);
  // Tests four pages at a time, because each takes a while to detect the outage.
  const addresses = Object.keys(PAGES);
  for (let first = 0; first < addresses.length; first += 4) {
    await Promise.all(
      addresses.slice(first, first + 4).map(async (address) => {
        const context = await browser.newContext();
        const page = await context.newPage();
        await Promise.all([page.waitForResponse(/api\/services$/), page.waitForResponse(/api\/board/), page.goto(`./${address}`)]);
        await expect(headline(page), address).not.toContainText(/^(Connecting|Searching|Loading|Checking|AION is not responding)/);
        await page.route("**/api/**", (route) => route.abort());
        await context.setOffline(true);
        await expect(headline(page), address).toContainText(/No (updates|new lines) since \d\d:\d\d:\d\d/, { timeout: 60_000 });
        await context.close();
      }),
    );
  }
});

test("each page shows HTML in untrusted text as plain text", async ({ page }) => {
  test.slow();
  const bad = `<img src="x" onerror="document.title='hurt'"><b>bold</b>`;
  /** Returns the response with HTML appended to each text that users or programs control. */
  const injectHtml = (value: unknown, key = ""): unknown => {
    if (Array.isArray(value)) return value.map((one) => injectHtml(one, key));
    if (typeof value === "object" && value !== null) return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, injectHtml(one, name)]));
    return typeof value === "string" && UNTRUSTED_KEYS.has(key) ? `${value}${bad}` : value;
  };
  const UNTRUSTED_KEYS = new Set(["name", "service", "reason", "text", "pattern", "key", "default", "alert", "bottle", "fileList", "what", "todo", "why", "detail", "example", "rule"]);
  await page.route("**/api/**", async (route) => {
    const path = new URL(route.request().url()).pathname;
    if (path.endsWith("/events")) return route.fulfill({ status: 503 });
    const answered = await route.fetch();
    const json = (answered.headers()["content-type"] ?? "").includes("json");
    await route.fulfill(json ? { response: answered, json: injectHtml(await answered.json()) } : { response: answered });
  });
  for (const address of Object.keys(PAGES)) {
    await page.goto("about:blank");
    await page.goto(`./${address}`);
    await expect(headline(page)).not.toContainText(/^(Connecting|Searching|Loading|Checking)/);
    // These pages are certain to show such text, which proves that the injection works.
    if (["#", "#kanban", "#logs", "#logs/all"].includes(address)) await expect(page.locator("main").getByText("<b>bold</b>").first()).toBeAttached();
    await expect(page.locator('#page img[src="x"], #page b:text-is("bold")')).toHaveCount(0);
    expect(await page.title()).not.toBe("hurt");
  }
  await page.unrouteAll({ behavior: "ignoreErrors" });
});

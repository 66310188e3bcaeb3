import { expect, test, type Page } from "@playwright/test";
import { trouble } from "../src/testing/samples";
import { accessible, box, signIn } from "./aion";

// Tests how the web UI reports health alerts ("troubles") and resends dead letters ("parked"), against a stubbed API. A
// kanban is a message, and `box` locates a service in the pipeline graph.

const headline = (page: Page) => page.getByRole("status").first();

/** The state that the stubbed API reports. Tests modify it while the page is open. */
interface StubState {
  state: string;
  /** The queue length of `label-reader`. */
  waiting: number;
  totals: { lost: number; dead: number | null; unrouted: number | null };
  /** Whether `label-reader` runs but handles no kanban. */
  stuck: boolean;
}

/** Stubs a chain of four services, of which only `label-reader` can be unhealthy, and returns the mutable state. */
async function stubPipeline(page: Page, of: Partial<StubState> = {}): Promise<StubState> {
  const stub: StubState = { state: "running", waiting: 0, totals: { lost: 0, dead: 0, unrouted: 0 }, stuck: false, ...of };
  const began = Date.now();
  let now = began;
  const names = ["camera", "detector", "label-reader", "recorder"];
  const since = new Date(began - 3_600_000).toISOString();
  const ended = { code: 1, at: since, how: "exited 1" };
  await page.route("**/api/services", (route) =>
    route.fulfill({
      json: names.map((name, index) => {
        const fails = name === "label-reader" && stub.state !== "running";
        const nextTry = fails ? new Date(now + 60_000).toISOString() : null;
        const stuck = name === "label-reader" && stub.stuck ? { since, flow: "k" } : null;
        const instance = { number: 1, copy: 1, mode: "always", state: fails ? stub.state : "running", reason: "", since, restarts: 0, failures: 0, stuck, lastExit: fails ? ended : null, nextTry, waiting: 0 };
        return { name, instances: [instance], nextService: names[index + 1] ? { default: [names[index + 1]] } : {} };
      }),
    }),
  );
  await page.route("**/api/health", (route) => {
    const holds = { lost: stub.totals.lost > 0, down: stub.state !== "running", stuck: stub.stuck, unknown: stub.totals.dead === null };
    const troubles = Object.entries(holds).flatMap(([code, is]) => (is ? [trouble(code, code === "unknown" ? "RabbitMQ" : "label-reader")] : []));
    return route.fulfill({ json: { troubles } });
  });
  await page.route("**/api/board/events", (route) => route.fulfill({ status: 503 }));
  await page.route("**/api/board", (route) => {
    now += 1_000;
    const last = { id: "k", flow: "k", key: "", toDevice: "", at: since };
    const line = (service: string) => ({ service, number: 1, in: 90, out: 90, inRate: 0, outRate: 0, lastIn: last, lastOut: last, hopP50Ms: 1, waiting: service === "label-reader" ? stub.waiting : 0, growth: 0, growingSince: null, progress: null });
    return route.fulfill({ json: { at: new Date(now).toISOString(), services: names.map(line), totals: { kanban: 9, waiting: 0, uncountedSince: since, ...stub.totals } } });
  });
  return stub;
}

test("the headline keeps its size and the graph its position when an alert starts", async ({ page }) => {
  test.slow();
  const stub = await stubPipeline(page);
  const graphTop = () => box(page, "camera").evaluate((element) => element.getBoundingClientRect().top);
  for (const width of [1280, 1440, 1600, 1920]) {
    Object.assign(stub, { state: "running", waiting: 0 });
    await page.setViewportSize({ width, height: 800 });
    await page.goto("about:blank");
    await page.goto("./");
    await expect(headline(page)).toContainText("Everything is healthy.");
    const before = await graphTop();
    Object.assign(stub, { state: "backing-off", waiting: 1_920 });
    await expect(headline(page)).toHaveText("label-reader is down, 1,920 kanban waiting. Everything else is healthy.", { timeout: 40_000 });
    expect(await graphTop()).toBe(before);
    await expect(page.getByRole("heading", { level: 1 })).toHaveCSS("font-size", "28px");
    expect(await headline(page).evaluate((text) => text.scrollWidth <= text.clientWidth)).toBe(true);
  }
});

test("says that kanban are lost, and what to do", async ({ page }) => {
  await stubPipeline(page, { totals: { lost: 3, dead: 0, unrouted: 0 } });
  await page.goto("./");
  await expect(headline(page)).toHaveText("3 kanban are lost. See what to do.");
  await page.getByRole("link", { name: "See what to do." }).click();
  await expect(page.getByRole("region", { name: "Lost" })).toContainText("resend its kanban");
  await accessible(page);
});

test("does not report a healthy state while the queue lengths are unknown", async ({ page }) => {
  await stubPipeline(page, { totals: { lost: 0, dead: null, unrouted: null } });
  await page.goto("./#service/label-reader");
  await expect(headline(page)).toHaveText("RabbitMQ is not responding. The queue lengths are unknown.");
  // The label "Waiting" is directly followed by its value.
  await expect(page.getByRole("region", { name: "label-reader" })).toContainText("Waitingnot known");
});

test("names a microservice that runs and handles nothing", async ({ page }) => {
  await stubPipeline(page, { waiting: 4, stuck: true });
  await page.goto("./");
  await expect(headline(page)).toHaveText("label-reader is stuck, 4 kanban waiting. Everything else is healthy.");
  await expect(page.getByText("4 waiting", { exact: true })).toBeVisible();
  await headline(page).getByRole("link").click();
  await expect(page.getByRole("region", { name: "label-reader" })).toContainText("handles nothing");
  await expect(page.getByRole("link", { name: "Show the kanban being handled" })).toHaveAttribute("href", "#flow/k");
  await accessible(page);
});

test("offers Try now only to an operator, and restarts only the instance that is backing off", async ({ page }) => {
  await stubPipeline(page, { state: "backing-off" });
  const causes = [{ code: "crash-loop", what: "exited 1", todo: "Correct it." }];
  const instances = [{ number: 1, copy: 1, state: "running", causes: [] }, { number: 2, copy: 1, state: "backing-off", causes }];
  await page.route("**/api/services/label-reader/explain", (route) => route.fulfill({ json: { name: "label-reader", instances } }));
  const asked: string[] = [];
  await page.route("**/api/services/label-reader/restart?*", (route) => {
    asked.push(new URL(route.request().url()).search);
    return route.fulfill({ json: {} });
  });
  const button = page.getByRole("button", { name: "Try now" });
  await page.goto("./#service/label-reader");
  await expect(page.getByText("Correct it.")).toBeVisible();
  await expect(button).toHaveCount(0);

  await page.goto("about:blank");
  await signIn(page);
  await page.goto("./#service/label-reader");
  await button.click();
  await expect.poll(() => asked).toEqual(["?number=2"]);
  await accessible(page);
});

const deadLetters = (service: string, count: number) =>
  Array.from({ length: count }, (_, index) => {
    const id = `${service}-${index}`;
    return { id, queue: "dead", reason: "it was full", from: "", service, number: 1, at: null, bytes: 9, trail: { id, flow: id }, kanban: null, text: "" };
  });

/** Stubs the list, which shows at most `limit` dead letters, and the counts, which cover them all. */
async function stubDeadLetters(page: Page, all: () => ReturnType<typeof deadLetters>, limit = 1_000) {
  await page.route(/\/api\/dead(\/by\/service)?\?/, (route) => {
    const { pathname, searchParams } = new URL(route.request().url());
    const selected = all().filter(({ queue, service }) => queue === searchParams.get("queue") && service === (searchParams.get("service") ?? service));
    const counts: Record<string, { count: number }> = {};
    for (const { service } of selected) (counts[service] ??= { count: 0 }).count++;
    return route.fulfill({ json: pathname.endsWith("/service") ? counts : selected.slice(0, limit) });
  });
}

test("resends and drops dead letters that wait behind the listed ones", async ({ page }) => {
  let parked = [...deadLetters("uploader", 30), ...deadLetters("recorder", 12), ...deadLetters("checker", 3)];
  await stubDeadLetters(page, () => parked, 5);
  await page.route("**/api/dead/*/resend", (route) => {
    parked = parked.filter(({ id }) => !route.request().url().includes(`/${id}/`));
    return route.fulfill({ json: {} });
  });
  await page.route(/\/api\/dead\/by\/service\?.*count=/, (route) => {
    const query = new URL(route.request().url()).searchParams;
    const dropped = parked.filter(({ service }) => service === query.get("service")).slice(0, Number(query.get("count")));
    parked = parked.filter((one) => !dropped.includes(one));
    return route.fulfill({ json: { count: dropped.length } });
  });
  await signIn(page);
  await page.goto("./#parked");
  const list = page.getByRole("region", { name: "Dead" });
  await list.getByLabel("Service").selectOption({ label: "recorder: 12" });
  await expect(list.getByRole("listitem").first()).toContainText("recorder");
  await list.getByRole("button", { name: "Send all again" }).click();
  await expect(list.getByText("Send 12 kanban again? recorder: 12")).toBeVisible();
  await list.getByRole("button", { name: "Send all again" }).click();
  await expect(list.getByRole("status")).toHaveText("12 of 12 sent again.");

  await expect(list.getByRole("heading")).toHaveText("Dead 33");
  await list.getByRole("button", { name: "Drop all" }).click();
  await expect(list.getByText("Drop 33 kanban permanently? uploader: 30, checker: 3")).toBeVisible();
  // A dead letter that arrives after the question stays.
  parked.push(...deadLetters("late", 1));
  await list.getByRole("button", { name: "Drop all" }).click();
  await expect(list.getByRole("status")).toHaveText("33 of 33 dropped.");
  expect(parked.map(({ id }) => id)).toEqual(["late-0"]);
});

test("resends all dead letters of a microservice after confirmation", async ({ page }) => {
  test.slow();
  let parked = [...deadLetters("uploader", 300), ...deadLetters("recorder", 2)];
  await stubDeadLetters(page, () => parked);
  await page.route("**/api/dead/*/resend", (route) => {
    const id = new URL(route.request().url()).pathname.split("/").at(-2);
    // One resend is refused, so that dead letter remains.
    if (id === "uploader-7") return route.fulfill({ status: 409, json: { detail: "before.uploader.001 is full; try again when it has room" } });
    parked = parked.filter((one) => one.id !== id);
    return route.fulfill({ json: { id, to: "before.uploader.001" } });
  });
  await page.goto("./#parked");
  const list = page.getByRole("region", { name: "Dead" });
  // The list shows 100 of the 302.
  await expect(list.getByText("And 202 more.")).toBeVisible();
  // A viewer has no button to resend.
  await expect(list.getByRole("button")).toHaveCount(0);

  await page.goto("about:blank");
  await signIn(page);
  await page.goto("./#parked");
  await list.getByLabel("Service").selectOption("uploader");
  await list.getByRole("button", { name: "Send all again" }).click();
  await expect(list.getByText("Send 300 kanban again?")).toBeVisible();
  await list.getByRole("button", { name: "Cancel" }).click();
  expect(parked).toHaveLength(302);
  await list.getByRole("button", { name: "Send all again" }).click();
  await list.getByRole("button", { name: "Send all again" }).click();
  await expect(list.getByRole("status")).toHaveText("299 of 300 sent again. before.uploader.001 is full; try again when it has room", { timeout: 90_000 });
  await expect(list.getByRole("listitem")).toHaveCount(1);
  await list.getByLabel("Service").selectOption("Any");
  await expect(list.getByRole("listitem")).toHaveCount(3);
});

test("stops resending when the user cancels, and shows the error that stopped it", async ({ page }) => {
  let parked = [...deadLetters("uploader", 5), ...deadLetters("recorder", 2)];
  let answered = Promise.resolve();
  // The fifth resend fails.
  let left = 4;
  await stubDeadLetters(page, () => parked);
  await page.route("**/api/dead/*/resend", async (route) => {
    await answered;
    if (left-- === 0) return route.fulfill({ status: 503, json: { detail: "RabbitMQ does not answer" } });
    const id = new URL(route.request().url()).pathname.split("/").at(-2);
    parked = parked.filter((one) => one.id !== id);
    return route.fulfill({ json: { id, to: "before.uploader.001" } });
  });
  await signIn(page);
  await page.goto("./#parked");
  const list = page.getByRole("region", { name: "Dead" });
  const all = list.getByRole("button", { name: "Send all again" });
  await list.getByLabel("Service").selectOption("uploader");
  // Holds back the first response until the user has cancelled. That resend still completes.
  let answer = () => {};
  answered = new Promise((resolve) => (answer = resolve));
  await all.click();
  await all.click();
  await expect(list.getByText("0 of 5 sent again.")).toBeVisible();
  await expect(list.getByLabel("Service")).toBeDisabled();
  await list.getByRole("button", { name: "Cancel" }).click();
  await expect(all).toBeDisabled();
  answer();
  await expect(list.getByRole("status")).toHaveText("1 of 5 sent again.");
  expect(parked).toHaveLength(6);

  await all.click();
  await all.click();
  await expect(list.getByRole("status")).toHaveText("3 of 4 sent again. RabbitMQ does not answer");
  await expect(list.getByRole("listitem")).toHaveCount(1);
});

import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import type { DeviceHealth } from "../src/api/health";
import { token } from "./aion";
import { address, base, SecondDevice } from "./second";

// Provokes health alerts ("troubles") on a second AION, a worker that the first one manages. Then checks that the API,
// the command line, the Actuator, the web pages and the master all report the same text. An alert's `cure` is its
// suggested fix.

/** `on-call` receives each alert as a message. The other services and the page `wall` are set up to fail. */
const SERVICES = `
deviceName: hall
trouble: {to: on-call}
microservices:
  on-call: {readyMade: {compute: {set: {call: "trouble.code & ':' & trouble.subject & ':' & alarm.since"}}}}
  press: {startup: yes, always: yes, command: [sh, -c, exit 3]}
  report: {interval: 15000, withoutKanban: yes, command: [sh, -c, exit 1]}
  sleeper: {startup: yes, always: yes, command: [sleep, "900"]}
  limit: {readyMade: {alarm: {when: bar * 2 > 180, text: Too high}}}
  double: {readyMade: {compute: {set: {twice: bar * 2}}}}
pages:
  wall: {folder: missing, port: ${base + 87}}
  floor: {port: ${base + 86}, access: open, show: [{alarms: [limit]}]}
`;

/** The code, subject and expected headline of each health alert. */
const KINDS = [
  ["down", "press", "press is down"],
  ["cant-judge", "limit", "limit can't evaluate its input"],
  ["crashing", "report", "report keeps exiting"],
  ["stuck", "sleeper", "sleeper is stuck"],
  ["refused-file", "", "services.yml was refused"],
  ["page", "page wall", "The page wall can't be served"],
  ["dead", "double", "have failed"],
  ["backup-failed", "", "The last backup has failed"],
  ["restarted", "redis", "redis was restarted"],
  ["other", "fan", "Fan needs attention"],
] as const;

test("ten kinds of health alert have the same text everywhere", async ({ page, context, request }) => {
  test.setTimeout(900_000);
  const url = `http://127.0.0.1:${base + 80}`;
  const actuator = `http://127.0.0.1:${base + 90}/actuator/health`;
  const master = { Authorization: `Bearer ${token()}` };
  const text = async (at: string) => (await request.get(at)).text();
  const device = await SecondDevice.start("hall");
  const home = join(device.state, "home");
  const run = (command: string, ...words: string[]) => spawnSync(command, words, { encoding: "utf8", env: { ...process.env, AION_URL: url, AION_HOME: home } });
  try {
    const headers = { Authorization: `Bearer ${readFileSync(join(home, "token"), "utf8").trim()}` };
    // Pairs the devices. `true` lets the first one manage the second.
    const invited = await request.post("./api/trust/invitations", { headers: master, data: { allow: [], address } });
    await device.join(((await invited.json()) as { code: string }).code, [], true);
    await expect(await request.put(`${url}/api/file`, { headers, data: SERVICES })).toBeOK();
    // "sleeper" never takes its message, and the two rules can't multiply a text.
    for (const service of ["sleeper", "limit", "double"]) {
      await expect(async () => expect(await request.post(`${url}/api/services/${service}/1/kanban`, { headers, data: { metadata: { bar: "text" } } })).toBeOK()).toPass();
    }
    // Each file in this folder becomes an alert.
    mkdirSync(join(home, "notices"), { recursive: true });
    for (const notice of ["backup-failed", "restarted.redis", "fan"]) writeFileSync(join(home, "notices", notice), 'it says "no"');
    // Invalid YAML, for the alert "refused-file".
    writeFileSync(join(home, "config/services.yml"), "microservices: [");

    // Waits for the slowest alert before it reads any of the reports.
    const calls = () => text(`${url}/api/kanban?service=on-call`);
    await expect.poll(calls, { timeout: 300_000 }).toContain("stuck:sleeper");
    const list = await text(`${url}/api/health`);
    const status = run("bash", "-c", '. ../scripts/kubernetes/status.sh && troubles_in "$0"', list);
    const listed = run("../scripts/aionctl", "get", "health").stdout;
    const screen = await context.newPage();
    await screen.goto(`http://127.0.0.1:${base + 86}/`);
    for (const [code, subject, headline] of KINDS) {
      const trouble = (JSON.parse(list) as DeviceHealth).troubles.find((one) => one.code === code && one.subject === subject);
      if (!trouble) throw new Error(`no ${code} in ${list}`);
      for (const printed of [listed, status.stdout]) for (const part of [trouble.text, trouble.cure]) expect(printed).toContain(part);
      // `aionctl explain` takes a service, and also shows the alerts that have no subject.
      if (!subject || SERVICES.includes(`  ${subject}:`)) expect(run("../scripts/aionctl", "explain", subject || "on-call").stdout).toContain(trouble.text);
      await expect.poll(calls).toContain(`${code}:${subject}:${trouble.since}`);
      // Picks are the log lines that AION selects as important.
      await expect.poll(() => text(`${url}/api/picks`)).toContain(`"trouble":"${code}"`);
      await expect.poll(() => text(`${actuator}/pipeline`)).toContain(trouble.text);
      await expect.poll(() => text("./api/workers"), "the master's report on its workers").toContain(trouble.text);
      // The screen shows only `limit`, and so omits the alerts about other microservices and pages.
      const line = expect(screen.locator(".troubles"));
      await (["press", "report", "sleeper", "double", "page wall"].includes(subject) ? line.not : line).toContainText(trouble.text);
      // The headline names only the worst alert, so the page gets the alerts one at a time.
      await page.route("**/api/health", (route) => route.fulfill({ json: { troubles: [trouble] } }));
      await page.goto(url);
      await expect(page.getByRole("status").first()).toContainText(headline);
    }
    // Alerts fail the status script and the health group "pipeline", but not the overall health or the probes.
    expect(status.status).toBe(1);
    const statuses = ["/pipeline", "", "/readiness", "/liveness"].map(async (group) => ((await (await request.get(actuator + group)).json()) as { status: string }).status);
    expect(await Promise.all(statuses)).toEqual(["TROUBLE", "UP", "UP", "UP"]);
    expect((await request.get(`${actuator}/pipeline`)).status()).toBe(503);
  } finally {
    await device.end();
    await request.delete("./api/trust/hall", { headers: master });
  }
});

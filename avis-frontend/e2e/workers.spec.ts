import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test, type Page } from "@playwright/test";
import { box, send, signIn, token } from "./aion";
import { address, SecondDevice } from "./second";

// Tests the web UI of a master device with a real worker: a second AION that gets its configuration from the master. A
// kanban is a message, a flow is its trace, and a roll-out is the staged deployment of a change to the workers.

const headline = (page: Page) => page.getByRole("status").first();

const original = readFileSync("e2e/services.yml", "utf8");
/** The camera also sends its pictures to a microservice on the worker, which fails on each. */
const withWorker = `${original.replace(/(camera:.*\n.*nextService:\n.*default:\n)/, "$1        - name: stamp\n")}
  stamp:
    targetNode: packing-line
    scale: \${value:copies}
    command: [sh, -c, 'echo "ERROR out of ink" >&2; exit 1']
devices:
  packing-line: {values: {copies: 1}}
`;

test("shows a real worker through its master: plan, flow, dead kanban, logs and roll-out", async ({ page, request }) => {
  test.setTimeout(400_000);
  const headers = { Authorization: `Bearer ${token()}` };
  const put = (data: string) => request.put("./api/file", { headers: { ...headers, "Content-Type": "application/yaml" }, data });
  // The camera lists this file without writing it, and a kanban with a missing file does not leave its device.
  const raw = join(process.env.AION_HOME ?? "", "Data/camera_1/raw.bin");
  mkdirSync(dirname(raw), { recursive: true });
  writeFileSync(raw, "raw");
  const second = await SecondDevice.start("packing-line");
  try {
    // Pairs the devices. `true` makes the second one a worker of the first, which is called press-line-2.
    const invited = await request.post("./api/trust/invitations", { headers, data: { allow: [], address } });
    await second.join(((await invited.json()) as { code: string }).code, [], true);
    await signIn(page);
    await page.goto("./#fleet");
    await expect(page.getByRole("link", { name: "packing-line, healthy" })).toBeVisible();

    // Before the change is applied, the editor shows a plan for each device.
    await page.goto("./#file");
    await page.getByRole("textbox", { name: "services.yml" }).focus();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText(withWorker);
    await expect(page.locator(".device-plan").filter({ hasText: /^On packing-line/ })).toContainText("stamp");
    await page.getByRole("button", { name: "Apply", exact: true }).click();
    await expect(page.getByText("In effect since")).toBeVisible();
    // AION binds a new queue after a delay. Until then, the camera's kanban take the old route, which bypasses the worker.
    await expect.poll(async () => (await request.get("./api/topology")).json()).toMatchObject({ inPlace: true });

    await page.goto(`./#flow/${await send("camera", 1, { bottle: 1 })}`);
    await expect(page.locator(".timeline li").filter({ hasText: "camera" }).first()).toContainText("press-line-2");
    await page.locator(".timeline .stuck a").filter({ hasText: "packing-line" }).click({ timeout: 120_000 });
    await expect(page.getByRole("region", { name: "Dead" })).toContainText("stamp");

    await page.getByRole("link", { name: "Logs" }).click();
    await expect(page.locator("main")).toContainText("out of ink");
    await page.getByRole("link", { name: "Pipeline" }).click();
    await box(page, "stamp").click();
    await expect(page.getByRole("region", { name: "Output" })).toContainText("out of ink");
    await page.getByRole("link", { name: "Workers" }).click();
    await expect(page.locator(".worst")).toContainText("stamp failed to handle some kanban.");

    // A worker's first configuration needs no roll-out, but a change to it does.
    await put(withWorker.replace("out of ink", "out of paper"));
    await page.getByRole("link", { name: "Roll-out", exact: true }).click();
    await expect(page.locator(".steps")).toContainText("packing-line");
    // The second click confirms.
    await page.getByRole("button", { name: "Roll back" }).click();
    await page.getByRole("button", { name: "Roll back" }).click();
    await expect(headline(page)).toContainText("An operator rolled the change back.");
  } finally {
    rmSync(raw, { force: true });
    await second.end();
    await request.delete("./api/trust/packing-line", { headers });
    await put(original);
  }
});

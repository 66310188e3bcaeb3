import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";

/** The base port of the first AION. The second AION's ports are 100 higher. */
const first = Number(process.env.PAGE_PORT ?? "12485") - 85;
export const base = first + 100;

/** The address at which the second device reaches the first. */
export const address = `127.0.0.1:${first + 12}`;

/** A second device on this machine, with its own AION. */
export class SecondDevice {
  private constructor(
    private readonly run: ChildProcess,
    readonly state: string,
  ) {}

  static async start(name: string): Promise<SecondDevice> {
    const state = mkdtempSync(join(tmpdir(), "aion-second."));
    const services = join(state, "services.yml");
    writeFileSync(
      services,
      `deviceName: ${name}\ndevices:\n  press-line-2: {addr: 127.0.0.1, aionPort: ${first + 12}}\nmicroservices:\n  label-printer: {command: ["true"]}\n`,
    );
    const options = ["--ports", `${base}`, "--state", state, "--services", services];
    // The command exits after 15 minutes, in case the test does not stop it.
    // The AION_ variables are removed, because they refer to the first AION.
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("AION_")));
    const run = spawn(resolve("../scripts/run"), [...options, "--", "sh", "-c", "echo ready; exec sleep 900"], {
      env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    for await (const line of createInterface(run.stdout)) if (line === "ready") return new SecondDevice(run, state);
    throw new Error(`the second AION did not start; its logs are in ${state}`);
  }

  async join(code: string, allow: string[], manage = false) {
    const answer = await fetch(`http://127.0.0.1:${base + 80}/api/trust`, {
      method: "POST",
      headers: { Authorization: `Bearer ${readFileSync(join(this.state, "home/token"), "utf8").trim()}`, "Content-Type": "application/json" },
      body: JSON.stringify({ code, allow, manage }),
    });
    if (!answer.ok) throw new Error(await answer.text());
  }

  async end() {
    const ended = once(this.run, "exit");
    this.run.kill("SIGTERM");
    await ended;
    rmSync(this.state, { recursive: true, force: true });
  }
}

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { optionsAt, type Schema } from "./completion";

// Tests the editor's autocompletion for services.yml, the pipeline's configuration, which is based on its JSON schema.

const schema = JSON.parse(
  readFileSync(new URL("../../../common-pipeline/src/main/resources/io/aion/services/services.schema.json", import.meta.url), "utf8"),
) as Schema;

/** Returns the completions at the cursor, which `|` marks. */
function offered(text: string) {
  const before = text.slice(0, text.indexOf("|")).split("\n");
  const found = optionsAt(text.replace("|", "").split("\n"), before.length - 1, before.at(-1)?.length ?? 0, schema);
  return found?.options.map(({ label }) => label) ?? [];
}

const FILE = `devices:
  far: {addr: 10.0.0.2}
microservices:
  camera:
    startup: yes
    |
    nextService:
      default:
        - name: counter
  counter:
    always: yes
`;
/** Returns FILE with its cursor line, inside `camera`, replaced by the given lines. */
const fileWith = (place: string) => FILE.replace("    |\n", place);

describe("completion", () => {
  it("offers the valid keys that are not yet present", () => {
    expect(offered(FILE)).toEqual(expect.arrayContaining(["always", "command", "scale", "env"]));
    expect(offered(FILE)).not.toEqual(expect.arrayContaining(["startup"]));
    expect(offered(FILE)).not.toEqual(expect.arrayContaining(["nextService"]));
    expect(offered(`${FILE.replace("    |\n", "")}|`)).toEqual(["deviceName", "debug", "timeZone", "aionArchives", "pages", "trouble"]);
    expect(offered(fileWith("    resources:\n      |\n"))).toEqual(expect.arrayContaining(["limits", "requests"]));
    expect(offered(fileWith("").replace("- name: counter", "- name: counter\n          |"))).toEqual(expect.arrayContaining(["device", "pattern"]));
    expect(offered(fileWith("").replace("- name: counter", "- |"))).toEqual(expect.arrayContaining(["name", "device"]));
    expect(offered(fileWith("    readyMade:\n      |\n"))).toEqual(expect.arrayContaining(["mqtt", "sql"]));
    expect(offered(fileWith("    readyMade:\n      mqtt:\n        |\n"))).toEqual(expect.arrayContaining(["url", "subscribe"]));
    // A list may have the same indentation as its key.
    expect(offered(fileWith("    ports:\n    - |\n"))).toEqual(expect.arrayContaining(["port", "protocol"]));
  });

  it("describes a key, and inserts the start of its value", () => {
    // The cursor is in line 2, column 6 (from 0), and the word starts in column 4.
    const found = optionsAt(["microservices:", "  a:", "    sc"], 2, 6, schema);
    expect(found?.from).toBe(4);
    expect(found?.options.find(({ label }) => label === "scale")).toMatchObject({ insert: "scale: ", info: expect.stringContaining("instances") as string });
    expect(found?.options.find(({ label }) => label === "env")?.insert).toBe("env:\n      ");
    expect(found?.options.find(({ label }) => label === "command")?.insert).toBe("command:\n      - ");
  });

  it("offers values in the form that users write", () => {
    expect(offered(fileWith("    always: |\n"))).toEqual(["yes", "no"]);
    expect(offered(fileWith("    position: Ru|\n"))).toEqual(["Runtime", "BackendService", "UI"]);
    // For a number, the only suggestion is its default.
    expect(offered(fileWith("    scale: |\n"))).toEqual(["1"]);
  });

  it("offers the names defined in the file", () => {
    expect(offered(fileWith("").replace("name: counter", "name: |"))).toEqual(["camera", "counter"]);
    expect(offered(fileWith("").replace("name: counter", "name: counter\n          device: |"))).toEqual(["far"]);
    expect(offered(fileWith("    nextService: {default: [{name: c|}]}\n"))).toEqual(["camera", "counter"]);
  });

  it("offers nothing in a comment or for a user-defined name", () => {
    expect(offered("microservices: # al|")).toEqual([]);
    expect(offered("microservices:\n  |")).toEqual([]);
    expect(offered("microservices:\n  a:\n    env:\n      |")).toEqual([]);
  });
});

import { describe, expect, it } from "vitest";
import { deviceNameOf, definitionOf } from "./file";

// Tests extracting a service's definition and the device name from the text of services.yml. Lines count from 1.

const FILE = `# Watches a line.
deviceName: press-line-2   # as on the door

microservices:
  camera:
    startup: yes
    env:
      label-reader: 1

  # Reads labels.
  "label-reader":
    always: yes
    command: [sh, -c, 'while :; do
      date; done']

  alert: {}
`;

describe("services.yml", () => {
  it("is shown one service at a time, with its line", () => {
    expect(definitionOf(FILE, "camera")).toEqual({ line: 5, text: "camera:\n  startup: yes\n  env:\n    label-reader: 1" });
    expect(definitionOf(FILE, "label-reader")?.line).toBe(11);
    expect(definitionOf(FILE, "alert")).toEqual({ line: 16, text: "alert: {}" });
  });

  it("has no definition for an unknown service or one in flow style", () => {
    expect(definitionOf(FILE, "startup")).toBeNull();
    expect(definitionOf("microservices: {camera: {}}", "camera")).toBeNull();
    expect(definitionOf("", "camera")).toBeNull();
  });

  it("names the device", () => {
    expect(deviceNameOf(FILE)).toBe("press-line-2");
    expect(deviceNameOf("deviceName: 'a b'")).toBe("a b");
    expect(deviceNameOf("microservices: {}")).toBe("");
  });
});

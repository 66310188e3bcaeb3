import { describe, expect, it } from "vitest";
import type { Traffic, Transfer, TrustedDevice } from "../api/devices";
import { en } from "../words/en";
import { applyToggles, devicesHeadline, progressOf, peersOf, stateOfPeer, withToggles, type Toggles } from "./devices";

// Tests the status of the other devices with which this one exchanges kanban (messages). "trusted" means paired,
// "strange" not paired, "away" unreachable, and "crossing" transferring. A transfer's `left` is in seconds.

const traffic = (device: string, overrides: Partial<Traffic> = {}): Traffic => ({
  device,
  state: "idle",
  why: "",
  queued: 0,
  limit: null,
  rate: 0,
  transfers: [],
  ...overrides,
});
const trusted = (name: string, connected = true): TrustedDevice => ({ name, allowed: [], connected, seen: null });
const transfer = (overrides: Partial<Transfer> = {}): Transfer => ({
  kanban: "k",
  flow: "f",
  service: "recorder",
  number: 1,
  direction: "out",
  files: 1,
  bytes: 100,
  done: 25,
  rate: 1,
  left: 75,
  since: "",
  why: "",
  ...overrides,
});
/**
 * Returns "tone: text" for the traffic, paired devices and configured devices. The tone "rest" is neutral, and "note"
 * asks for attention.
 */
const headlineText = (...peers: Parameters<typeof peersOf>) => {
  const { tone, title, detail } = devicesHeadline(peersOf(...peers), en);
  return `${tone}: ${title} ${detail}`.trim();
};

describe("other devices", () => {
  it("include the configured devices, the paired devices, and those with traffic", () => {
    const peers = peersOf([traffic("c"), traffic("a")], [trusted("b"), trusted("a", false)], [{ name: "d", addr: "x" }]);
    expect(peers.map((peer) => [peer.name, stateOfPeer(peer)])).toEqual([
      ["a", "away"],
      ["b", "connected"],
      ["c", "strange"],
      ["d", "strange"],
    ]);
  });

  it("are summarized by the worst state", () => {
    expect(headlineText([], [], [])).toBe("rest: No other device has joined.");
    expect(headlineText([traffic("a")], [trusted("a"), trusted("b", false)], [])).toBe("ok: No kanban is waiting for another device. 1 of 2 are connected.");
    const away = traffic("a", { state: "waiting", queued: 1204, why: "a is away" });
    expect(headlineText([away], [], [])).toBe("note: 1,204 kanban wait for a.");
    expect(headlineText([away, traffic("b")], [], [])).toBe("note: 1,204 kanban wait for a. The other devices are healthy.");
    expect(headlineText([{ ...away, queued: null }], [], [])).toBe("note: Kanban wait for a.");
    expect(headlineText([traffic("a", { state: "paused", queued: 1 })], [], [])).toBe("rest: a is paused. 1 kanban waits for a.");
  });

  it("show when the last transfer ends, if every transfer has an estimate", () => {
    const crossing = (...transfers: Transfer[]) => headlineText([traffic("a", { state: "crossing", transfers })], [], []);
    expect(crossing(transfer(), transfer({ left: 600 }))).toBe("ok: 2 transfers are under way. Done in 10 min.");
    expect(crossing(transfer({ left: null }))).toBe("ok: 1 transfer is under way.");
    // Progress is `done` divided by `bytes`, from 0 to 1.
    expect([progressOf(transfer()), progressOf(transfer({ bytes: 0 })), progressOf(transfer({ done: 200 }))]).toEqual([0.25, 0, 1]);
  });
});

it("applies only the toggled checkboxes to a device's permissions", () => {
  // The permissions are the services to which a device may send. `withToggles` records a change from one list to the next: here
  // the user unticks the camera, and then ticks the printer.
  const before = ["camera", "recorder"];
  const none: Toggles = new Map();
  const off = withToggles(none, before, ["recorder"]);
  const both = withToggles(off, ["recorder"], ["recorder", "printer"]);
  expect(applyToggles(before, none)).toEqual(before);
  // Another user has meanwhile removed the recorder and added the scale.
  expect(applyToggles(["camera", "scale"], both)).toEqual(["scale", "printer"]);
  // Unticking the printer again takes its toggle back.
  expect(applyToggles(["scale"], withToggles(both, ["scale", "printer"], ["scale"]))).toEqual(["scale"]);
});

import { describe, expect, it } from "vitest";
import type { WorkerStatus } from "../api/workers";
import { en } from "../words/en";
import { ja } from "../words/ja";
import type { Headline } from "./headline";
import { masterHeadline, mergeFleetServices, troubleOf, groupByTrouble, workerGroupsOf } from "./fleet";
import { plant, service, worker } from "../testing/samples";
import { timelineOf } from "./timeline";

// Tests how a master device summarizes the devices that it manages, its workers. `worker` takes a name, health and
// status, and `plant` creates 60 workers that are healthy except for the given ones. A "trouble" is a health problem:
// "away" means unreachable, and "gives-up" that a service dead-letters its kanban (messages). `ageMs` is the age of the
// last report.

const away = (name: string) => worker(name, {}, { state: "away", ageMs: 240_000 });
const givesUp = (name: string, of = "inspect") => worker(name, { trouble: "gives-up", service: of });
const HEALTHY: Headline = { tone: "ok", title: en.allHealthy, detail: "9 kanban a second, none waiting.", link: null };
const DOWN: Headline = { tone: "bad", title: "recorder is down.", detail: en.restHealthy, link: { service: "recorder" } };
/** Returns "tone: text" for the master's own headline combined with the state of its workers. */
const headlineText = (own: Headline, workers: WorkerStatus[], words = en) => {
  const { tone, title, detail } = masterHeadline(own, workers, words);
  return `${tone}: ${title} ${detail}`;
};

describe("a worker", () => {
  it("is healthy only with a recent report", () => {
    expect(troubleOf(worker("a"))).toBeNull();
    // A report is too old after a minute. A problem that this page does not know is "unknown" too.
    expect(troubleOf(worker("a", {}, { ageMs: 61_000 }))).toBe("unknown");
    expect(troubleOf(worker("a", {}, { ageMs: null, health: null }))).toBe("unknown");
    expect(troubleOf(worker("a", { trouble: "of-a-newer-aion" }))).toBe("unknown");
  });

  it("counts as unreachable, not failed, regardless of its last report", () => {
    expect(troubleOf({ ...givesUp("a"), state: "away" })).toBe("away");
  });

  it("is unhealthy while it can't get its configuration, but not while it waits for its turn", () => {
    // The first three states are problems, and are reported under their own name. The other three are healthy.
    expect(["refused", "held", "removed", "pending", "waiting", "unused"].map((state) => troubleOf(worker("a", {}, { state })))).toEqual([
      ...["refused", "held", "removed"],
      ...[null, null, null],
    ]);
  });
});

describe("unhealthy workers", () => {
  // Returns the names of the workers in each box on the page.
  const boxes = (workers: WorkerStatus[]) => groupByTrouble(workers).map((shared) => shared.workers.map(({ name }) => name).join(" "));

  it("are listed worst first, and share a box if they have the same reason", () => {
    const workers = plant(away("gate-01"), worker("gate-04", { trouble: "blocked" }), givesUp("press-17"), givesUp("press-03"), givesUp("shop-02", "till"));
    expect(boxes(workers)).toEqual(["press-03 press-17", "shop-02", "gate-04", "gate-01"]);
  });

  it("share one box once many are unreachable", () => {
    // Up to three get a box each, with the longest outage first.
    expect(boxes([away("a"), { ...away("b"), ageMs: 3_600_000 }, away("c")])).toEqual(["b", "a", "c"]);
    expect(boxes(["a", "b", "c", "d"].map(away))).toEqual(["a b c d"]);
  });
});

describe("worker groups", () => {
  it("contain workers whose names differ only in their last number, in numeric order", () => {
    const groups = workerGroupsOf(["press-10", "office", "press-9", "line2-cam1", "line2-cam2", "gate-1", "7"].map((name) => worker(name)));
    // Each row has a group's name and its members' labels. Workers without a sibling share the last, unnamed group.
    expect(groups.map(({ name, members }) => [name, ...members.map(({ label }) => label)])).toEqual([
      ["line2-cam", "1", "2"],
      ["press", "9", "10"],
      ["", "7", "gate-1", "office"],
    ]);
  });
});

describe("the headline of a master", () => {
  it("is the device's own headline if there are no workers", () => {
    expect(masterHeadline(HEALTHY, [], en)).toBe(HEALTHY);
  });

  it("reports a healthy state only if the master and all workers are healthy", () => {
    expect(headlineText(HEALTHY, plant())).toBe("ok: Everything is healthy. All 60 workers are connected.");
    expect(headlineText(HEALTHY, plant(away("shop-03")))).toBe("stale: shop-03 is unreachable. 59 are healthy.");
    expect(masterHeadline(DOWN, plant(), en)).toBe(DOWN);
  });

  it("names the two worst problems, and counts the rest", () => {
    const workers = plant(givesUp("press-17"), worker("gate-04", { trouble: "disk" }), away("shop-03"), away("press-22"));
    expect(headlineText(HEALTHY, workers)).toBe("bad: press-17 fails to handle kanban, gate-04 has a full disk. 2 are unreachable, 56 are healthy.");
    expect(headlineText(HEALTHY, workers, ja)).toBe("bad: press-17 は処理に失敗、gate-04 はディスク満杯 未接続 2 台、正常 56 台");
    expect(headlineText(HEALTHY, [givesUp("a"), givesUp("b"), worker("c", { trouble: "down" }), worker("d", { trouble: "behind" })])).toBe(
      "bad: a and 1 more fail to handle kanban, c has a service down. 1 is also unhealthy.",
    );
  });

  it("begins with the worse of master and workers, and names the other", () => {
    expect(headlineText(DOWN, plant(away("shop-03")))).toBe("bad: recorder is down. shop-03 is unreachable.");
    expect(headlineText({ ...DOWN, tone: "warn" }, plant(givesUp("press-17")))).toBe("bad: press-17 fails to handle kanban. recorder is down.");
  });
});

describe("a flow across devices", () => {
  it("is in progress until it reaches the next known device, and does not wait for unknown devices", () => {
    // A flow is a message's trace. "press" sends to two receivers, written as service@device, and "elsewhere" is
    // unknown.
    const services = mergeFleetServices([
      { device: "office", status: 200, body: [service("recorder")] },
      { device: "press-1", status: 200, body: [service("press", "recorder@office archive@elsewhere")] },
      { device: "press-2", status: 503, body: null },
    ]);
    const times = { sent: "2026-01-31T12:00:00Z", entered: null, left: null, hopMs: null, workMs: null };
    const first = { id: "a", flow: "a", parents: [], service: "press", number: 1, key: "default", toDevice: "", metadata: {}, files: 0, device: "press-1", ...times };
    const second = { ...first, id: "b", parents: ["a"], service: "recorder", key: "", device: "office" };
    const open = (...hops: (typeof second)[]) => timelineOf({ flow: "a", hops, complete: true }, services, [], 0).unhandled.map((one) => one.service);
    expect(open(first)).toEqual(["recorder"]);
    expect(open(first, second)).toEqual([]);
  });
});

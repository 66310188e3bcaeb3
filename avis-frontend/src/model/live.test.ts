import { describe, expect, it } from "vitest";
import { en } from "../words/en";
import { answerOf, gistOf } from "./answer";
import { graphOf } from "./graph";
import { liveOf } from "./live";
import { countsOf, edgeRates, gapOf, queueLevel } from "./rates";
import { board, instance, line, service } from "./samples";
import { stateOf, stateOfService } from "./state";

const NOON = Date.parse("2026-01-31T12:00:00Z");
const ago = (seconds: number) => new Date(NOON - seconds * 1_000).toISOString();
const exit = (seconds: number) => ({ code: 1, at: ago(seconds), how: "exited 1" });

describe("the state of an instance", () => {
  it.each([
    ["runs", instance(), "running"],
    ["sleeps until a kanban comes", instance({ state: "waiting", mode: "on-demand" }), "asleep"],
    ["waits for its next run", instance({ state: "waiting", mode: "interval", nextTry: ago(-60) }), "waiting"],
    ["failed for the first time", instance({ state: "backing-off", lastExit: exit(1), nextTry: ago(0) }), "retry"],
    ["fails again and again", instance({ state: "backing-off", lastExit: exit(1), nextTry: ago(-7) }), "failed"],
    ["has no program", instance({ state: "no-command", since: null }), "failed"],
    ["was just tried again", instance({ restarts: 5, since: ago(1), lastExit: exit(9) }), "failed"],
    ["has lived for a while since", instance({ restarts: 5, since: ago(30), lastExit: exit(38) }), "running"],
    ["has crashed for the fourth time, minutes ago", instance({ restarts: 4, failures: 4, since: ago(200), lastExit: exit(201) }), "failed"],
    ["is a job whose runs fail", instance({ state: "waiting", mode: "interval", failures: 3, nextTry: ago(-60) }), "failed"],
  ])("%s", (_, of, kind) => expect(stateOf(of, NOON).kind).toBe(kind));

  it("is that of the worst one for the service", () => {
    const state = stateOfService(service("a", "", {}, { number: 2, state: "failed" }, { number: 3 }), NOON);
    expect(state).toMatchObject({ kind: "failed", instances: 3, alike: 1 });
  });
});

describe("the rate of an edge", () => {
  const rates = (services: Parameters<typeof graphOf>[0], lines: Parameters<typeof board>[0], grows: Record<string, number> = {}) =>
    Object.fromEntries(edgeRates(graphOf(services), countsOf(board(lines)), (name) => grows[name] ?? 0));

  it("is what its sender finishes where there is one key", () => {
    const services = [service("a", "b c"), service("b"), service("c")];
    expect(rates(services, [line("a", { outRate: 10, out: 99 })])).toEqual({ "a b": 10, "a c": 10 });
  });

  it("follows from what arrives where there are several keys", () => {
    const services = [service("a", { default: ["b"], alert: ["c"] }), service("b"), service("c")];
    const lines = [line("a", { outRate: 20, out: 99 }), line("b", { inRate: 18, in: 90 }), line("c", { inRate: 2, in: 9 })];
    expect(rates(services, lines)).toEqual({ "a b": 18, "a c": 2 });
  });

  it("counts what piles up before a service that does not run", () => {
    const services = [service("a", { default: ["b"], alert: ["c"] }), service("b"), service("c")];
    const lines = [line("a", { outRate: 20, out: 99 }), line("b", { inRate: 15, in: 90 }), line("c", { in: 3, waiting: 50 })];
    expect(rates(services, lines, { c: 5 })).toEqual({ "a b": 15, "a c": 5 });
  });

  it("is 0 without flow, and takes the difference of two clocks for none", () => {
    const services = [service("a", { default: ["b"], other: ["far@office"] }), service("b")];
    expect(rates(services, [line("a"), line("b")])).toEqual({ "a b": 0, "a far@office": 0 });
    const lines = [line("a", { outRate: 20.2, out: 99 }), line("b", { inRate: 20, in: 90 })];
    expect(rates(services, lines)).toEqual({ "a b": 20, "a far@office": 0 });
  });
});

describe("the cards on a line", () => {
  it("are closer with a higher rate", () => {
    const gaps = [0.2, 1, 2, 5, 10, 30, 500].map((rate) => gapOf(rate));
    expect(gaps).toEqual([...gaps].sort((one, other) => other - one));
    expect(gapOf(0)).toBe(0);
  });

  it("do not jump while a rate wavers", () => {
    const before = gapOf(6.5);
    expect(gapOf(7.4, before)).toBe(before);
    expect(gapOf(12, before)).not.toBe(before);
  });
});

describe("a queue", () => {
  it("is none while a service works off what it has in its hands", () => {
    expect(queueLevel(15, 10, true, false)).toBe("none");
    expect(queueLevel(1, 0, false, false)).toBe("blocked");
    expect(queueLevel(200, 10, true, true)).toBe("growing");
  });
});

describe("the sentence at the top", () => {
  const said = (services: Parameters<typeof liveOf>[1], lines: Parameters<typeof board>[0], totals = {}) => {
    const now = board(lines);
    Object.assign(now.totals, totals);
    const { strong, quiet } = answerOf(liveOf(graphOf(services), services, now, null).facts, en);
    return `${strong} ${quiet}`.trim();
  };
  const failed = { state: "backing-off", lastExit: exit(1), nextTry: ago(-40) } as const;

  it("says that all is well", () => {
    expect(said([service("a")], [line("a", { outRate: 94.2 })])).toBe("All is well. 94 kanban a second, none waits.");
  });
  it("names what is down, and counts what waits", () => {
    expect(said([service("a", "b"), service("b", "", failed)], [line("b", { waiting: 1920 })])).toBe(
      "b is down, 1,920 kanban wait. Everything else is well.",
    );
  });
  it("says how many of several are down", () => {
    expect(said([service("a"), service("b", "", failed, { number: 2 })], [])).toBe("1 of 2 b is down. Everything else is well.");
  });
  it("does not call the rest well when nothing else is there", () => {
    expect(said([service("a", "", failed), service("b", "", failed)], [])).toBe("a and 1 more are down.");
  });
  it("tells of kanban that were given up", () => {
    expect(said([service("a")], [], { dead: 3 })).toBe("All services are well. 3 kanban were given up.");
  });
  it("never calls the rest well while kanban are dead or unrouted", () => {
    expect(said([service("a"), service("b", "", failed)], [], { dead: 397, unrouted: 1 })).toBe(
      "b is down. 397 kanban were given up. 1 kanban found no next service.",
    );
  });
  it("knows with its first board what the device knows", () => {
    expect(said([service("a")], [line("a", { waiting: 800, growingSince: ago(300) })])).toBe("a falls behind, 800 kanban wait.");
    const stuck = { stuck: { since: ago(300), flow: "f" } };
    expect(said([service("a", "", stuck)], [line("a", { waiting: 2 })])).toBe("a handles nothing, 2 kanban wait.");
    expect(said([service("a", "", stuck, { number: 2 })], [line("a", { waiting: 4 })])).toBe("1 of 2 a handles nothing, 4 kanban wait.");
    const outage = { stuck: { since: ago(300), flow: "", outage: "the PLC can't be reached" } };
    expect(said([service("a", "", outage)], [line("a", { waiting: 0 })])).toBe("a waits for its counterpart.");
    expect(said([service("a", "", outage)], [line("a", { waiting: 2 })])).toBe("a waits for its counterpart, 2 kanban wait.");
    const blind = { stuck: { ...outage.stuck, outage: "can't judge: it gives up each kanban" } };
    expect(said([service("a", "", blind)], [line("a")])).toBe("a can't judge.");
    expect(said([service("a", "", { failures: 4 })], [])).toBe("a keeps ending.");
    expect(said([service("a")], [], { dead: null, uncountedSince: ago(300) })).toContain("RabbitMQ does not answer");
  });
  it("names trouble that the board does not show", () => {
    const headline = (code: string, failures: number, worker = "") => {
      const all = [service("a", "", { failures })];
      const { facts } = liveOf(graphOf(all), all, board([line("a")]), null);
      return answerOf({ ...facts, troubles: [{ code, worker, subject: "", text: "", reason: "", at: "" }] }, en).strong;
    };
    expect(headline("wear", 0)).toBe("The flash wears out fast.");
    expect(headline("wear", 0, "press-1")).toBe(en.well);
    expect(headline("backup-failed", 4)).toBe("a keeps ending.");
    expect(headline("read-only", 4)).toBe("The disk is read-only.");
  });
  it("counts the kanban of what was removed", () => {
    const left = { state: "draining", since: null, waiting: 245 } as const;
    expect(said([service("a"), { ...service("b", "", left), removed: true }], [])).toBe("b was removed, 245 kanban still wait. Everything else is well.");
    expect(said([service("b", "", {}, { ...left, number: 2 })], [line("b", { number: 2, waiting: 245 })])).toBe(
      "Instances of b were removed, 245 kanban still wait.",
    );
  });
  it("says that the log is behind", () => {
    const { facts } = liveOf(graphOf([service("a")]), [service("a")], board([]), null);
    expect(answerOf({ ...facts, logLag: 480_000 }, en)).toMatchObject({ tone: "note", strong: "The log is 8 min behind." });
  });
  it("puts a raised alarm first, and calls nothing well beside a page that is not served", () => {
    const factsOf = (...services: Parameters<typeof liveOf>[1]) => liveOf(graphOf(services), services, board([]), null).facts;
    const [well, down] = [factsOf(service("a")), factsOf(service("a"), service("b", "", failed))];
    const raised = [9, 5].map((seconds) => ({ service: "hot", text: "Too hot", since: ago(seconds), by: { oven: seconds } }));
    const pages = [{ name: "hall", problem: "" }, { name: "wall", problem: "its port is taken" }];
    expect(answerOf({ ...down, raised }, en)).toEqual({ tone: "bad", strong: "Too hot (5), and 1 more alarm.", quiet: "b is down.", about: "alarms" });
    expect(answerOf({ ...well, pages }, en)).toMatchObject({ tone: "note", strong: "The page wall can't be served.", quiet: "Its port is taken." });
    expect(answerOf({ ...down, pages }, en)).toMatchObject({ strong: "b is down.", quiet: "The page wall can't be served. Its port is taken." });
  });
  it("says that kanban are lost, also beside what is down", () => {
    expect(said([service("a")], [], { lost: 3, dead: 1 })).toBe("3 kanban are lost. See what to do.");
    expect(said([service("a"), service("b", "", failed)], [], { lost: 1 })).toBe("b is down. 1 kanban is lost.");
  });
  it("says for an hour that kanban are lost, and then what is news", () => {
    const lost = (seconds: number) => ({ lost: 3, dead: 1, lostAt: ago(seconds) });
    expect(said([service("a")], [], lost(3_500))).toBe("3 kanban are lost. See what to do.");
    expect(said([service("a")], [], lost(3_700))).toBe("All services are well. 3 kanban are lost. 1 kanban was given up.");
    expect(said([service("a"), service("b", "", { state: "backing-off", lastExit: exit(1), nextTry: ago(0) })], [], lost(3_700))).toBe(
      "b ended and will start again. 3 kanban are lost. 1 kanban was given up.",
    );
  });

  /** What it says after so many seconds without a count, where it had counts before. */
  const silent = (seconds: number, outRate: number, ...of: Parameters<typeof liveOf>[1][number][]) => {
    const services = [service("a"), ...of];
    const first = board([line("a", { outRate: 5, waiting: 20 })], ago(seconds + 5));
    first.totals.dead = 3;
    let live = liveOf(graphOf(services), services, first, null);
    for (let second = seconds; second >= 0; second -= 5) {
      const next = board([line("a", { outRate, waiting: null })], ago(second));
      Object.assign(next.totals, { dead: null, unrouted: null, uncountedSince: ago(seconds) });
      live = liveOf(graphOf(services), services, next, live);
    }
    const { tone, strong, quiet } = answerOf(live.facts, en);
    return `${tone}: ${strong} ${quiet}`.trim();
  };
  it("says nothing of a single answer that RabbitMQ leaves out", () => {
    expect(silent(5, 0)).toBe("ok: All services are well. 3 kanban were given up.");
  });
  it("warns where RabbitMQ does not answer and nothing flows", () => {
    expect(silent(15, 0)).toBe("warn: RabbitMQ does not answer, and may be down. What waits is not known.");
    expect(silent(15, 0, service("b", "", failed))).toBe("bad: b is down. RabbitMQ does not answer, and may be down.");
  });
  it("calls nothing well while nobody knows what waits", () => {
    expect(silent(15, 9)).toBe("stale: What waits is not known. RabbitMQ's management does not answer.");
    expect(silent(15, 9, service("b", "", failed))).toBe("bad: b is down. What waits is not known.");
    expect(said([service("a")], [line("a", { waiting: null })], { dead: null, unrouted: null })).toContain("What waits is not known.");
  });
  it("puts a full disk first", () => {
    const reason = "RabbitMQ takes no kanban: its disk has 10 MB free, and it needs 50 MB";
    expect(said([service("a", "", { reason })], [])).toBe("RabbitMQ takes no kanban. Its disk has 10 MB free, and it needs 50 MB.");
  });
  it("is said aloud again only where more than its numbers has changed", () => {
    const gist = (strong: string, changing = false) => gistOf({ tone: "ok", strong, quiet: "", about: null, changing });
    expect(gist("b-2 is down, 1,920 kanban wait.")).toBe(gist("b-2 is down, 7 kanban wait."));
    expect(gist("b-2 is down, 7 kanban wait.")).not.toBe(gist("b-3 is down, 7 kanban wait."));
    expect(gist("The newest kanban left a at 12:00:01.", true)).toBe(gist("The newest kanban left b at 12:00:06.", true));
  });
  it("knows an AION without services", () => {
    expect(said([], [])).toBe("Nothing runs yet. One command starts it.");
  });
});

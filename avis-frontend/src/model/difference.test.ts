import { describe, expect, it } from "vitest";
import type { Difference, FileChange, PipelineEntry } from "../api/file";
import { toFileText, toEditorText } from "./lineEndings";
import { changedGraph, groupBySubject, plansOf } from "./difference";

// Tests the preview of a change to services.yml, the pipeline's configuration. Workers are devices that this one
// manages, and a worker's "part" is its share of the file. An edge's id is "sender receiver".

const change = (kind: FileChange["kind"], subject: FileChange["subject"], name: string, key = "", before = "", after = ""): FileChange => ({
  kind,
  subject,
  name,
  key,
  before,
  after,
});
const service = (name: string, ...next: string[]): PipelineEntry => ({ name, nextService: next.length > 0 ? { default: next } : {} });

describe("the difference of a file with workers", () => {
  const [model, address] = [change("CHANGED", "microservice", "press", "env.MODEL", "7", "8"), change("CHANGED", "microservice", "press", "env.PLC", "a", "b")];
  const workers = [
    { name: "press-1", changes: [model] },
    { name: "press-2", changes: [model, address] },
    { name: "press-3", changes: [model] },
  ];
  const parts = workers.map(({ name }) => change("ADDED", "device", name, "part", "", "1 change"));

  it("lists the changes on each device, and groups devices with the same changes", () => {
    // The master's own changes come first, with an empty list of workers.
    const own = change("ADDED", "microservice", "recorder");
    expect(plansOf({ changes: [own, ...parts], workers })).toEqual([
      { workers: [], changes: [own] },
      { workers: ["press-1", "press-3"], changes: [model] },
      { workers: ["press-2"], changes: [model, address] },
    ]);
  });

  it("marks a microservice that changes only on workers", () => {
    const pipeline = [service("press")];
    const { marks } = changedGraph({ changed: true, faults: [], changes: parts, workers, pipelineBefore: pipeline, pipelineAfter: pipeline });
    expect(marks.get("press")).toBe("changed");
  });
});

describe("the difference as a graph", () => {
  const difference: Difference = {
    changed: true,
    faults: [],
    changes: [
      change("RENAMED", "microservice", "lens", "", "camera", "lens"),
      change("REMOVED", "microservice", "old"),
      change("ADDED", "microservice", "report"),
      change("CHANGED", "microservice", "alone", "scale", "1", "2"),
    ],
    pipelineBefore: [service("camera", "check"), service("check", "old"), service("old"), service("x", "y"), service("y"), service("alone"), service("rest")],
    pipelineAfter: [service("lens", "check"), service("check", "report"), service("report"), service("x", "y"), service("y"), service("alone"), service("rest")],
  };

  it("includes removed microservices, and omits pipelines without changes", () => {
    const graph = changedGraph(difference);
    expect(graph.nodes.map(({ id }) => [id, graph.marks.get(id)])).toEqual([
      ["lens", "changed"],
      ["check", "same"],
      ["report", "added"],
      ["old", "removed"],
      ["alone", "changed"],
    ]);
    expect(graph.edges.map(({ id }) => [id, graph.marks.get(id)])).toEqual([
      ["lens check", "same"],
      ["check report", "added"],
      ["check old", "removed"],
    ]);
  });

  it("marks an edge as changed if its routing key changes", () => {
    const other = { name: "x", nextService: { alert: ["y"] } };
    const graph = changedGraph({ ...difference, changes: [], pipelineBefore: [service("x", "y"), service("y")], pipelineAfter: [other, service("y")] });
    expect(graph.marks.get("x y")).toBe("changed");
  });
});

describe("the difference in words", () => {
  it("groups changes by microservice, with their effects on running instances", () => {
    const parts = groupBySubject([
      change("CHANGED", "microservice", "a", "command", "[x]", "[y]"),
      change("CHANGED", "microservice", "a", "tag", "1", "2"),
      change("ADDED", "edge", "a", "alert", "", "b"),
      change("CHANGED", "microservice", "b", "scale", "3", "1"),
      change("CHANGED", "microservice", "c", "scale", "1", "3"),
      change("REMOVED", "microservice", "d"),
      change("ADDED", "device", "far"),
      change("CHANGED", "file", "", "debug", "no", "yes"),
    ]);
    // The effects: the service restarts, loses instances ("endsNumbers") or stops ("ends"), or all services restart.
    expect(parts.map(({ name, mark, lines, effects }) => [name, mark, lines.length, effects])).toEqual([
      ["a", "changed", 3, ["restarts"]],
      ["b", "changed", 1, ["endsNumbers"]],
      ["c", "changed", 1, []],
      ["d", "removed", 0, ["ends"]],
      ["far", "added", 0, []],
      ["", "changed", 1, ["restartsAll"]],
    ]);
  });
});

describe("the line endings and byte order mark of a file", () => {
  it.each(["a\nb\n", "a\r\nb\r\n", "\uFEFFa\r\nb", "", "a"])("survive a round trip: %j", (stored) => {
    const { text, format } = toEditorText(stored);
    expect(text).not.toMatch(/[\r\uFEFF]/);
    expect(toFileText(text, format)).toBe(stored);
  });

  it("follow the more frequent line ending if the file mixes both", () => {
    expect(toEditorText("a\r\nb\nc\n")).toEqual({ text: "a\nb\nc\n", format: { hasBom: false, usesCrlf: false } });
  });
});

import { describe, expect, it } from "vitest";
import { graphOf, type Graph } from "./graph";
import { layOut } from "./layout";
import { listOf } from "./list";
import { pressLine, service } from "../testing/samples";
import { BOX_HEIGHT_PX } from "./slots";

// Tests the layout of the pipeline graph. `service("a", "b c")` sends to b and c, and an edge's id is "sender
// receiver". `pressLine` has camera → detector → counter → uploader with a branch over label-reader to recorder,
// vibration → smoother → wear-watch → alert and recorder, and the unconnected clean-up.

const laidOut = (graph: Graph) => {
  const layout = layOut(graph);
  const boxOf = (id: string) => layout.boxes.get(id) ?? { column: -1, y: -1 };
  return { layout, boxOf };
};

it("draws an edge for a queue that two microservices name", () => {
  const graph = graphOf([{ name: "a", nextService: {}, nextByQueue: { orders: ["b"] } }]);
  expect(graph.edges).toEqual([{ id: "a b", from: "a", to: "b", keys: ["orders"] }]);
});

/** Generates a random graph, which is the same for the same seed. */
function randomGraph(seed: number, services: number, edges: number): Graph {
  let state = seed;
  const next = (below: number) => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
    return Math.floor((state / 2_147_483_648) * below);
  };
  const receivers = Array.from({ length: services }, () => new Set<string>());
  for (let made = 0; made < edges; ) {
    const before = receivers[next(services)] as Set<string>;
    const size = before.size;
    before.add(`s${next(services)}`);
    made += before.size - size;
  }
  return graphOf(receivers.map((to, index) => service(`s${index}`, [...to].join(" "))));
}

describe("the layout", () => {
  it("draws the first path through a pipeline as a straight line", () => {
    const { boxOf } = laidOut(graphOf(pressLine));
    expect(["camera", "detector", "counter", "uploader"].map((id) => boxOf(id).column)).toEqual([0, 1, 2, 3]);
    expect(new Set(["camera", "detector", "counter", "uploader"].map((id) => boxOf(id).y)).size).toBe(1);
    expect(boxOf("label-reader").y).toBe(boxOf("recorder").y);
    expect(new Set(["vibration", "smoother", "wear-watch"].map((id) => boxOf(id).y)).size).toBe(1);
  });

  it("puts unconnected services below the pipelines", () => {
    const { boxOf } = laidOut(graphOf([service("clean-up"), service("a", "b"), service("b")]));
    expect(boxOf("clean-up").y).toBeGreaterThan(boxOf("a").y);
  });

  it("routes a long edge around the boxes in between", () => {
    const { layout, boxOf } = laidOut(graphOf([service("a", "b c"), service("b", "c"), service("c")]));
    // The edge from a to c passes b's column, more than half a box away from b's centre.
    const passing = layout.routes.get("a c")?.points[1];
    expect(passing?.column).toBe(1);
    expect(Math.abs((passing?.y ?? 0) - (boxOf("b").y + BOX_HEIGHT_PX / 2))).toBeGreaterThan(BOX_HEIGHT_PX / 2);
  });

  it("handles pipelines with cycles", () => {
    const { layout, boxOf } = laidOut(graphOf([service("a", "b"), service("b", "c"), service("c", "a c")]));
    expect(["a", "b", "c"].map((id) => boxOf(id).column)).toEqual([0, 1, 2]);
    expect(layout.routes.get("c a")?.isBackward).toBe(true);
    // An edge from a service to itself has only a start and an end.
    expect(layout.routes.get("c c")?.points).toHaveLength(2);
  });

  it.each([1, 2, 3, 4, 5])("never overlaps boxes in a random graph (seed %i)", (seed) => {
    const graph = randomGraph(seed, 40, 70);
    const { layout } = laidOut(graph);
    expect(layout.boxes.size).toBe(40);
    expect([...layout.order].sort()).toEqual(graph.nodes.map(({ id }) => id).sort());
    const boxes = [...layout.boxes.values()];
    for (const one of boxes) {
      const near = boxes.filter((other) => other !== one && other.column === one.column && Math.abs(other.y - one.y) < BOX_HEIGHT_PX);
      expect(near).toEqual([]);
    }
  });

  it("lays out 200 services with 400 edges in under 2 s", () => {
    const graph = randomGraph(7, 200, 400);
    // Measures processor time, which does not grow on a busy machine.
    const began = process.cpuUsage();
    layOut(graph);
    const { user, system } = process.cpuUsage(began);
    expect((user + system) / 1_000).toBeLessThan(2_000);
  });
});

describe("the list", () => {
  it("shows the first path as its main line, and the others as branches", () => {
    const rows = listOf(graphOf(pressLine));
    expect(rows.filter(({ isBranch }) => !isBranch).map(({ node }) => node.id)).toEqual([
      "camera",
      "detector",
      "counter",
      "uploader",
      "vibration",
      "smoother",
      "wear-watch",
      "clean-up",
    ]);
    // "vibration" starts a second pipeline, so no line connects it to the row above.
    expect(rows.find(({ node }) => node.id === "vibration")).toMatchObject({ connectsUp: false, connectsDown: true });
  });
});

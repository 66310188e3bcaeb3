import { describe, expect, it } from "vitest";
import { graphOf, type Graph } from "./graph";
import { layOut } from "./layout";
import { listOf } from "./list";
import { pressLine, service } from "../testing/samples";
import { BOX_HEIGHT_PX } from "./slots";

const laidOut = (graph: Graph) => {
  const layout = layOut(graph);
  const at = (id: string) => layout.boxes.get(id) ?? { column: -1, y: -1 };
  return { layout, at };
};

it("draws an edge for a queue that two microservices name", () => {
  const graph = graphOf([{ name: "a", nextService: {}, nextByQueue: { orders: ["b"] } }]);
  expect(graph.edges).toEqual([{ id: "a b", from: "a", to: "b", keys: ["orders"] }]);
});

/** A graph that is the same with each run. */
function random(seed: number, services: number, edges: number): Graph {
  let state = seed;
  const next = (below: number) => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
    return Math.floor((state / 2_147_483_648) * below);
  };
  const hands = Array.from({ length: services }, () => new Set<string>());
  for (let made = 0; made < edges; ) {
    const before = hands[next(services)] as Set<string>;
    const size = before.size;
    before.add(`s${next(services)}`);
    made += before.size - size;
  }
  return graphOf(hands.map((to, index) => service(`s${index}`, [...to].join(" "))));
}

describe("the layout", () => {
  it("draws the first way through a pipeline as a straight line", () => {
    const { at } = laidOut(graphOf(pressLine));
    expect(["camera", "detector", "counter", "uploader"].map((id) => at(id).column)).toEqual([0, 1, 2, 3]);
    expect(new Set(["camera", "detector", "counter", "uploader"].map((id) => at(id).y)).size).toBe(1);
    expect(at("label-reader").y).toBe(at("recorder").y);
    expect(new Set(["vibration", "smoother", "wear-watch"].map((id) => at(id).y)).size).toBe(1);
  });

  it("puts services that stand alone below the pipelines", () => {
    const { at } = laidOut(graphOf([service("clean-up"), service("a", "b"), service("b")]));
    expect(at("clean-up").y).toBeGreaterThan(at("a").y);
  });

  it("leads a long line past the boxes in between", () => {
    const { layout, at } = laidOut(graphOf([service("a", "b c"), service("b", "c"), service("c")]));
    const passing = layout.routes.get("a c")?.points[1];
    expect(passing?.column).toBe(1);
    expect(Math.abs((passing?.y ?? 0) - (at("b").y + BOX_HEIGHT_PX / 2))).toBeGreaterThan(BOX_HEIGHT_PX / 2);
  });

  it("takes pipelines that go round in circles", () => {
    const { layout, at } = laidOut(graphOf([service("a", "b"), service("b", "c"), service("c", "a c")]));
    expect(["a", "b", "c"].map((id) => at(id).column)).toEqual([0, 1, 2]);
    expect(layout.routes.get("c a")?.isBackward).toBe(true);
    expect(layout.routes.get("c c")?.points).toHaveLength(2);
  });

  it.each([1, 2, 3, 4, 5])("lets no boxes touch, whatever the graph (seed %i)", (seed) => {
    const graph = random(seed, 40, 70);
    const { layout } = laidOut(graph);
    expect(layout.boxes.size).toBe(40);
    expect([...layout.order].sort()).toEqual(graph.nodes.map(({ id }) => id).sort());
    const boxes = [...layout.boxes.values()];
    for (const one of boxes) {
      const near = boxes.filter((other) => other !== one && other.column === one.column && Math.abs(other.y - one.y) < BOX_HEIGHT_PX);
      expect(near).toEqual([]);
    }
  });

  it("takes 200 services with 400 edges in a moment", () => {
    const graph = random(7, 200, 400);
    // Processor time, which a busy machine does not stretch.
    const began = process.cpuUsage();
    layOut(graph);
    const { user, system } = process.cpuUsage(began);
    expect((user + system) / 1_000).toBeLessThan(2_000);
  });
});

describe("the list", () => {
  it("has the first way as its line, and the others as branches", () => {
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
    expect(rows.find(({ node }) => node.id === "vibration")).toMatchObject({ connectsUp: false, connectsDown: true });
  });
});

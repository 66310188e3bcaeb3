import { expect, it } from "vitest";
import { graphOf } from "../model/graph";
import { liveOf } from "../model/live";
import { board, service } from "../model/samples";
import { en } from "../words/en";
import { saysNode } from "./says";

it("the box of a removed microservice says how many kanban still wait", () => {
  const services = [{ ...service("b", "", { state: "draining", since: null, waiting: 245 }), removed: true }];
  const live = liveOf(graphOf(services), services, board([]), null);
  expect([...live.nodes.values()].map((node) => saysNode(node, live.at, en))).toEqual(["245 to go"]);
});

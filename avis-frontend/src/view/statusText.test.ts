import { expect, it } from "vitest";
import { graphOf } from "../model/graph";
import { liveOf } from "../model/live";
import { board, line, service } from "../testing/samples";
import { en } from "../words/en";
import { nodeText } from "./statusText";

// Tests the text in a service's box in the pipeline graph. The service "b" was removed from the configuration with
// 245 kanban (messages) still queued. `since` is its start time, or null if it has stopped. `board` and `line`
// create the live status.

it.each([
  ["still runs", "2026-01-31T11:00:00Z", "245 to go"],
  ["has ended", null, "removed"],
])("the box of a removed microservice that %s shows its queued kanban", (_, since, text) => {
  const services = [{ ...service("b", "", { state: "draining", since, waiting: 245 }), removed: true }];
  const live = liveOf(graphOf(services), services, board([line("b", { waiting: 245 })]), null);
  expect([...live.nodes.values()].map((node) => [nodeText(node, live.at, en), node.waiting])).toEqual([[text, 245]]);
});

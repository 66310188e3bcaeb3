import type { Graph, GraphNode } from "./graph";
import { layOut } from "./layout";

export interface Row {
  node: GraphNode;
  /** Whether the row is drawn as a branch next to the main line. */
  branch: boolean;
  /** Whether the line connects to the previous row, and to the next row. */
  before: boolean;
  after: boolean;
}

/** Flattens the graph into a vertical list. Each pipeline's first path is the main line, and the other paths branch off. */
export function listOf(graph: Graph): Row[] {
  const { order } = layOut(graph);
  const nodes = new Map(graph.nodes.map((node) => [node.id, node]));
  const predecessors = new Map<string, string[]>();
  const firstSuccessor = new Map<string, string>();
  for (const { from, to } of graph.edges) {
    if (from === to) continue;
    predecessors.set(to, [...(predecessors.get(to) ?? []), from]);
    if (!firstSuccessor.has(from)) firstSuccessor.set(from, to);
  }
  const rows: Row[] = [];
  const seen = new Set<string>();
  // The last node on the main line. Its first successor continues that line.
  let trunk = "";
  for (const id of order) {
    const node = nodes.get(id);
    if (!node) continue;
    const connected = (predecessors.get(id) ?? []).some((from) => seen.has(from));
    const onLine = !connected || firstSuccessor.get(trunk) === id;
    const previous = rows.at(-1);
    if (previous) previous.after = connected;
    rows.push({ node, branch: !onLine, before: connected, after: false });
    if (onLine) trunk = id;
    seen.add(id);
  }
  return rows;
}

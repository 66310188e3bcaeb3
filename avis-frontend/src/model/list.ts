import type { Graph, GraphNode } from "./graph";
import { layOut } from "./layout";

export interface ListRow {
  node: GraphNode;
  /** Whether the row is drawn as a branch next to the main line. */
  isBranch: boolean;
  /** Whether the line connects to the previous row, and to the next row. */
  connectsUp: boolean;
  connectsDown: boolean;
}

/** Flattens the graph into a vertical list. Each pipeline's first path is the main line, and the other paths branch off. */
export function listOf(graph: Graph): ListRow[] {
  const { order } = layOut(graph);
  const nodes = new Map(graph.nodes.map((node) => [node.id, node]));
  const predecessors = new Map<string, string[]>();
  const firstSuccessor = new Map<string, string>();
  for (const { from, to } of graph.edges) {
    if (from === to) continue;
    predecessors.set(to, [...(predecessors.get(to) ?? []), from]);
    if (!firstSuccessor.has(from)) firstSuccessor.set(from, to);
  }
  const rows: ListRow[] = [];
  const listedIds = new Set<string>();
  // The last node on the main line. Its first successor continues that line.
  let lastOnMainLine = "";
  for (const id of order) {
    const node = nodes.get(id);
    if (!node) continue;
    const isConnected = (predecessors.get(id) ?? []).some((from) => listedIds.has(from));
    const isOnMainLine = !isConnected || firstSuccessor.get(lastOnMainLine) === id;
    const previous = rows.at(-1);
    if (previous) previous.connectsDown = isConnected;
    rows.push({ node, isBranch: !isOnMainLine, connectsUp: isConnected, connectsDown: false });
    if (isOnMainLine) lastOnMainLine = id;
    listedIds.add(id);
  }
  return rows;
}

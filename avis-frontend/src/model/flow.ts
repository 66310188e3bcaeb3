import type { GraphEdge } from "./graph";

/** Orders nodes and edges depth-first from the sources, following each node's first edge first. */
export function flowOrder(ids: string[], edges: GraphEdge[]): { ids: string[]; edges: GraphEdge[] } {
  const outgoing = new Map<string, GraphEdge[]>(ids.map((id) => [id, []]));
  const hasIncoming = new Set<string>();
  for (const edge of edges) {
    outgoing.get(edge.from)?.push(edge);
    if (edge.from !== edge.to) hasIncoming.add(edge.to);
  }
  const visited = new Set<string>();
  const orderedEdges: GraphEdge[] = [];
  const visit = (start: string) => {
    const stack = [start]; // an explicit stack, because a pipeline may be long
    for (let id = stack.pop(); id !== undefined; id = stack.pop()) {
      if (visited.has(id)) continue;
      visited.add(id);
      const outEdges = outgoing.get(id) ?? [];
      orderedEdges.push(...outEdges);
      for (const { to } of [...outEdges].reverse()) if (!visited.has(to)) stack.push(to);
    }
  };
  ids.filter((id) => !hasIncoming.has(id)).forEach(visit);
  ids.forEach(visit); // the remaining nodes are reachable only through cycles
  return { ids: [...visited], edges: orderedEdges };
}

/** Returns the edges that close a cycle. The graph is acyclic without them. */
export function backEdges(ids: string[], edges: GraphEdge[]): Set<string> {
  const outgoing = new Map<string, GraphEdge[]>(ids.map((id) => [id, []]));
  for (const edge of edges) outgoing.get(edge.from)?.push(edge);
  const backEdgeIds = new Set<string>();
  // A node is `open` while it is on the stack. An edge to such a node closes a cycle.
  const state = new Map<string, "open" | "done">();
  for (const start of ids) {
    const stack: { id: string; nextEdge: number }[] = state.has(start) ? [] : [{ id: start, nextEdge: 0 }];
    while (stack.length > 0) {
      const top = stack[stack.length - 1] as { id: string; nextEdge: number };
      if (top.nextEdge === 0) state.set(top.id, "open");
      const edge = outgoing.get(top.id)?.[top.nextEdge++];
      if (!edge) {
        state.set(top.id, "done");
        stack.pop();
      } else if (state.get(edge.to) === "open") backEdgeIds.add(edge.id);
      else if (!state.has(edge.to)) stack.push({ id: edge.to, nextEdge: 0 });
    }
  }
  return backEdgeIds;
}

/**
 * Assigns each node a column (layer): the one after its rightmost predecessor. Back edges count as reversed. A node without predecessors is
 * placed directly before its nearest successor.
 */
export function layersOf(ids: string[], edges: GraphEdge[], backEdgeIds: Set<string>): Map<string, number> {
  const forwardEdges = edges
    .filter(({ from, to }) => from !== to)
    .map(({ id, from, to }) => (backEdgeIds.has(id) ? { from: to, to: from } : { from, to }));
  const inDegree = new Map<string, number>(ids.map((id) => [id, 0]));
  const successors = new Map<string, string[]>(ids.map((id) => [id, []]));
  for (const { from, to } of forwardEdges) {
    inDegree.set(to, (inDegree.get(to) ?? 0) + 1);
    successors.get(from)?.push(to);
  }
  const sources = new Set(ids.filter((id) => inDegree.get(id) === 0));
  const layers = new Map<string, number>(ids.map((id) => [id, 0]));
  const ready = [...sources];
  for (let id = ready.pop(); id !== undefined; id = ready.pop()) {
    for (const to of successors.get(id) ?? []) {
      layers.set(to, Math.max(layers.get(to) ?? 0, (layers.get(id) ?? 0) + 1));
      const remaining = (inDegree.get(to) ?? 1) - 1;
      inDegree.set(to, remaining);
      if (remaining === 0) ready.push(to);
    }
  }
  for (const id of sources) {
    const successorLayers = (successors.get(id) ?? []).map((to) => layers.get(to) ?? 1);
    if (successorLayers.length > 0) layers.set(id, Math.min(...successorLayers) - 1);
  }
  return layers;
}

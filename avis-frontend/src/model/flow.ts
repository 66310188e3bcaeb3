import type { GraphEdge } from "./graph";

/** Orders nodes and edges depth-first from the sources, following each node's first edge first. */
export function flowOrder(ids: string[], edges: GraphEdge[]): { ids: string[]; edges: GraphEdge[] } {
  const outgoing = new Map<string, GraphEdge[]>(ids.map((id) => [id, []]));
  const hasIncoming = new Set<string>();
  for (const edge of edges) {
    outgoing.get(edge.from)?.push(edge);
    if (edge.from !== edge.to) hasIncoming.add(edge.to);
  }
  const seen = new Set<string>();
  const orderedEdges: GraphEdge[] = [];
  const visit = (start: string) => {
    const stack = [start]; // an explicit stack, because a pipeline may be long
    for (let id = stack.pop(); id !== undefined; id = stack.pop()) {
      if (seen.has(id)) continue;
      seen.add(id);
      const out = outgoing.get(id) ?? [];
      orderedEdges.push(...out);
      for (const { to } of [...out].reverse()) if (!seen.has(to)) stack.push(to);
    }
  };
  ids.filter((id) => !hasIncoming.has(id)).forEach(visit);
  ids.forEach(visit); // the remaining nodes are reachable only through cycles
  return { ids: [...seen], edges: orderedEdges };
}

/** Returns the edges that close a cycle. The graph is acyclic without them. */
export function backEdges(ids: string[], edges: GraphEdge[]): Set<string> {
  const outgoing = new Map<string, GraphEdge[]>(ids.map((id) => [id, []]));
  for (const edge of edges) outgoing.get(edge.from)?.push(edge);
  const back = new Set<string>();
  // A node is `open` while it is on the stack. An edge to such a node closes a cycle.
  const state = new Map<string, "open" | "done">();
  for (const start of ids) {
    const stack: { id: string; at: number }[] = state.has(start) ? [] : [{ id: start, at: 0 }];
    while (stack.length > 0) {
      const top = stack[stack.length - 1] as { id: string; at: number };
      if (top.at === 0) state.set(top.id, "open");
      const edge = outgoing.get(top.id)?.[top.at++];
      if (!edge) {
        state.set(top.id, "done");
        stack.pop();
      } else if (state.get(edge.to) === "open") back.add(edge.id);
      else if (!state.has(edge.to)) stack.push({ id: edge.to, at: 0 });
    }
  }
  return back;
}

/** Assigns each node the column after its last predecessor. A source is placed directly before its nearest successor. */
export function layersOf(ids: string[], edges: GraphEdge[], back: Set<string>): Map<string, number> {
  const forward = edges
    .filter(({ from, to }) => from !== to)
    .map(({ id, from, to }) => (back.has(id) ? { from: to, to: from } : { from, to }));
  const inDegree = new Map<string, number>(ids.map((id) => [id, 0]));
  const successors = new Map<string, string[]>(ids.map((id) => [id, []]));
  for (const { from, to } of forward) {
    inDegree.set(to, (inDegree.get(to) ?? 0) + 1);
    successors.get(from)?.push(to);
  }
  const sources = new Set(ids.filter((id) => inDegree.get(id) === 0));
  const layers = new Map<string, number>(ids.map((id) => [id, 0]));
  const ready = [...sources];
  for (let id = ready.pop(); id !== undefined; id = ready.pop()) {
    for (const to of successors.get(id) ?? []) {
      layers.set(to, Math.max(layers.get(to) ?? 0, (layers.get(id) ?? 0) + 1));
      const left = (inDegree.get(to) ?? 1) - 1;
      inDegree.set(to, left);
      if (left === 0) ready.push(to);
    }
  }
  for (const id of sources) {
    const next = (successors.get(id) ?? []).map((to) => layers.get(to) ?? 1);
    if (next.length > 0) layers.set(id, Math.min(...next) - 1);
  }
  return layers;
}

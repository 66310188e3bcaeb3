import type { Service } from "../api/records";

/** A microservice of this device, or a microservice of another device that receives kanban from this one. */
export interface GraphNode {
  /** The microservice's name, or `name@device` if it is on another device. */
  id: string;
  name: string;
  /** Empty on this device. */
  device: string;
}

/** The route from one microservice to another, with all its connection keys. */
export interface GraphEdge {
  id: string;
  from: string;
  to: string;
  keys: string[];
}

export interface Graph {
  nodes: GraphNode[];
  edges: GraphEdge[];
}

export const edgeId = (from: string, to: string) => `${from} ${to}`; // names have no spaces

/** Builds the graph, in file order. */
export function graphOf(services: readonly Pick<Service, "name" | "nextService" | "nextByQueue">[]): Graph {
  const nodes = new Map<string, GraphNode>();
  const edges = new Map<string, GraphEdge>();
  const addNode = (id: string) => {
    const [name = id, device = ""] = id.split("@", 2);
    if (!nodes.has(id)) nodes.set(id, { id, name, device });
  };
  for (const { name } of services) addNode(name);
  for (const { name: from, nextService, nextByQueue = {} } of services) {
    for (const [key, targets] of [...Object.entries(nextService), ...Object.entries(nextByQueue)]) {
      for (const to of targets) {
        addNode(to);
        const id = edgeId(from, to);
        const edge = edges.get(id);
        if (!edge) edges.set(id, { id, from, to, keys: [key] });
        else if (!edge.keys.includes(key)) edge.keys.push(key);
      }
    }
  }
  return { nodes: [...nodes.values()], edges: [...edges.values()] };
}

/** A connected component of the graph. */
export interface GraphGroup extends Graph {
  /** The name of the group's first source, or of its first node if it has no source. Empty for the group of unconnected services. */
  name: string;
}

/** Returns the connected pipelines in file order, followed by one group with all unconnected services. */
export function groupsOf(graph: Graph): GraphGroup[] {
  // Union-find: connected nodes get the same root.
  const parent = new Map(graph.nodes.map(({ id }) => [id, id]));
  const findRoot = (id: string): string => {
    let current = id;
    for (let next = parent.get(current) ?? current; next !== current; next = parent.get(current) ?? current) current = next;
    parent.set(id, current);
    return current;
  };
  for (const { from, to } of graph.edges) parent.set(findRoot(to), findRoot(from));
  const members = new Map<string, GraphNode[]>();
  for (const node of graph.nodes) {
    const rootId = findRoot(node.id);
    members.set(rootId, [...(members.get(rootId) ?? []), node]);
  }
  const hasIncoming = new Set(graph.edges.filter(({ from, to }) => from !== to).map(({ to }) => to));
  const connected: GraphGroup[] = [];
  const isolated: GraphNode[] = [];
  for (const nodes of members.values()) {
    const [first] = nodes;
    const ids = new Set(nodes.map(({ id }) => id));
    const edges = graph.edges.filter(({ from }) => ids.has(from));
    if (edges.length === 0) isolated.push(...nodes);
    else connected.push({ name: nodes.find(({ id }) => !hasIncoming.has(id))?.name ?? first?.name ?? "", nodes, edges });
  }
  return isolated.length === 0 ? connected : [...connected, { name: "", nodes: isolated, edges: [] }];
}

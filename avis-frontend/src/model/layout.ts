import { backEdges, flowOrder, layersOf } from "./flow";
import { groupsOf, type Graph, type GraphEdge } from "./graph";
import { BOX, GAP, stack, straighten, uncross, type Slot } from "./slots";

/** A position in the layout: a column index, and a vertical offset in pixels. */
export interface Point {
  column: number;
  y: number;
}

/** The route of an edge from its source, through the columns in between, to its target. */
export interface EdgeRoute {
  points: Point[];
  /** Whether the edge runs against the direction of the flow. */
  back: boolean;
}

export interface Layout {
  /** The top left corner of each box. */
  boxes: Map<string, Point>;
  /** The route of each edge, by edge id. */
  ways: Map<string, EdgeRoute>;
  /** The ids of all boxes in flow order, which is used for Tab, screen readers and the list on phones. */
  order: string[];
  columns: number;
  height: number;
}

/** The vertical space between two unconnected pipelines. */
const BETWEEN_GROUPS = 68;
/** The offset from a box's centre at which a curved edge attaches. */
const PORT_OFFSET = 20;

/**
 * Lays the graph out in columns, with the sources on the left. Each pipeline's first path is straight unless that causes a crossing. The
 * layout is deterministic.
 */
export function layOut(graph: Graph): Layout {
  const layout: Layout = { boxes: new Map(), ways: new Map(), order: [], columns: 1, height: 0 };
  let top = 0;
  const groups = groupsOf(graph);
  for (const group of groups.filter(({ edges }) => edges.length > 0)) {
    top = placeGroup(group, top, layout) + BETWEEN_GROUPS;
  }
  // Services without any edge are placed in a grid below the pipelines.
  const isolated = groups.find(({ edges }) => edges.length === 0)?.nodes ?? [];
  if (isolated.length > 0) {
    const perRow = Math.max(layout.columns, Math.min(isolated.length, 4));
    layout.columns = perRow;
    isolated.forEach(({ id }, index) => {
      layout.boxes.set(id, { column: index % perRow, y: top + Math.floor(index / perRow) * (BOX + GAP) });
      layout.order.push(id);
    });
    top += Math.ceil(isolated.length / perRow) * (BOX + GAP) - GAP + BETWEEN_GROUPS;
  }
  layout.height = Math.max(0, top - BETWEEN_GROUPS);
  return layout;
}

/** Lays out one connected graph below `top`, and returns its bottom edge. */
function placeGroup({ nodes, edges }: Graph, top: number, layout: Layout): number {
  const order = flowOrder(nodes.map(({ id }) => id), edges);
  const back = backEdges(order.ids, edges);
  // A box's layer is the index of its column.
  const layers = layersOf(order.ids, edges, back);
  const slots = new Map<string, Slot>();
  const columns: Slot[][] = [];
  // A slot is a position in a column. It holds a box, or null where a long edge passes through.
  const slot = (box: string | null, layer: number): Slot => {
    const created: Slot = { box, layer, up: [], down: [], next: null, previous: null, y: 0 };
    (columns[layer] ??= []).push(created);
    return created;
  };
  for (const id of order.ids) slots.set(id, slot(id, layers.get(id) ?? 0));
  // List the slots that each edge passes, and link each slot to its neighbours on the left and on the right.
  const lines = new Map<string, Slot[]>();
  for (const edge of order.edges) {
    if (edge.from === edge.to) continue;
    const [from, to] = back.has(edge.id) ? [edge.to, edge.from] : [edge.from, edge.to];
    const first = slots.get(from);
    const last = slots.get(to);
    if (!first || !last) continue;
    const line = [first];
    for (let layer = first.layer + 1; layer < last.layer; layer++) line.push(slot(null, layer));
    line.push(last);
    line.forEach((at, index) => {
      const next = line[index + 1];
      if (next && !at.down.includes(next)) {
        at.down.push(next);
        next.up.push(at);
      }
    });
    lines.set(edge.id, line);
  }
  // Order each column to reduce crossings, align the slots into straight lines, and then set each slot's `y`.
  const sorted = uncross(columns);
  straighten(sorted);
  const height = stack(sorted);

  for (const [id, { layer, y }] of slots) layout.boxes.set(id, { column: layer, y: top + y });
  layout.order.push(...order.ids);
  layout.columns = Math.max(layout.columns, sorted.length);
  addRoutes(edges, lines, back, slots, top, layout.ways);
  return top + height;
}

/** Adds each edge's route to `routes`. */
function addRoutes(
  edges: GraphEdge[],
  lines: Map<string, Slot[]>,
  back: Set<string>,
  slots: Map<string, Slot>,
  top: number,
  ways: Map<string, EdgeRoute>,
) {
  const ports = new Map<string, number>();
  // Chooses where edges attach to one side of each box: 10 to 28 pixels from its centre, with the steepest edge outermost. A horizontal
  // edge attaches at the centre. Adding 1 to a backward edge's `rise` keeps it from covering a horizontal forward edge.
  const assignPorts = (side: "first" | "last") => {
    for (const slot of slots.values()) {
      const own = edges.flatMap(({ id }) => {
        const line = lines.get(id);
        const end = side === "first" ? line?.[0] : line?.[line.length - 1];
        const neighbour = side === "first" ? line?.[1] : line?.[line.length - 2];
        return end === slot && neighbour ? [{ id, rise: neighbour.y - slot.y + (back.has(id) ? 1 : 0) }] : [];
      });
      for (const direction of [-1, 1]) {
        const same = own.filter(({ rise }) => Math.sign(rise) === direction).sort((one, other) => Math.abs(other.rise) - Math.abs(one.rise));
        same.forEach(({ id }, index) => {
          const share = same.length === 1 ? PORT_OFFSET : 28 - (index * 18) / (same.length - 1);
          ports.set(`${side} ${id}`, direction * share);
        });
      }
    }
  };
  assignPorts("first");
  assignPorts("last");
  for (const edge of edges) {
    const line = lines.get(edge.id);
    const own = slots.get(edge.from);
    if (edge.from === edge.to && own) {
      const point = { column: own.layer, y: top + own.y };
      ways.set(edge.id, { points: [point, point], back: true });
    }
    if (!line) continue;
    const points = line.map(({ layer, y }, index) => {
      const port = index === 0 ? ports.get(`first ${edge.id}`) : index === line.length - 1 ? ports.get(`last ${edge.id}`) : 0;
      return { column: layer, y: top + y + BOX / 2 + (port ?? 0) };
    });
    const isBack = back.has(edge.id);
    ways.set(edge.id, { points: isBack ? points.reverse() : points, back: isBack });
  }
}

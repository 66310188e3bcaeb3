import { backEdges, flowOrder, layersOf } from "./flow";
import { groupsOf, type Graph, type GraphEdge } from "./graph";
import { BOX_HEIGHT_PX, BOX_GAP_PX, placeVertically, straighten, reduceCrossings, type Slot } from "./slots";

/** A position in the layout: a column index, and a vertical offset in pixels. */
export interface GridPoint {
  column: number;
  y: number;
}

/** The route of an edge from its source, through the columns in between, to its target. */
export interface EdgeRoute {
  points: GridPoint[];
  /** Whether the edge runs against the direction of the flow. */
  isBackward: boolean;
}

export interface Layout {
  /** The top left corner of each box. */
  boxes: Map<string, GridPoint>;
  /** The route of each edge, by edge id. */
  routes: Map<string, EdgeRoute>;
  /** The ids of all boxes in flow order. The Tab key, screen readers and the list on phones follow this order. */
  order: string[];
  columnCount: number;
  height: number;
}

/** The vertical space between two unconnected pipelines. */
const GROUP_GAP_PX = 68;
/** The offset from a box's centre at which a curved edge attaches, if no other edge on that side curves in the same direction. */
const PORT_OFFSET_PX = 20;

/**
 * Lays the graph out in columns, with the sources on the left. Each pipeline's first path is straight unless that causes a crossing. The
 * layout is deterministic.
 */
export function layOut(graph: Graph): Layout {
  const layout: Layout = { boxes: new Map(), routes: new Map(), order: [], columnCount: 1, height: 0 };
  let top = 0;
  const groups = groupsOf(graph);
  for (const group of groups.filter(({ edges }) => edges.length > 0)) {
    top = placeGroup(group, top, layout) + GROUP_GAP_PX;
  }
  // Services without any edge are placed in a grid below the pipelines.
  const isolated = groups.find(({ edges }) => edges.length === 0)?.nodes ?? [];
  if (isolated.length > 0) {
    const perRow = Math.max(layout.columnCount, Math.min(isolated.length, 4));
    layout.columnCount = perRow;
    isolated.forEach(({ id }, index) => {
      layout.boxes.set(id, { column: index % perRow, y: top + Math.floor(index / perRow) * (BOX_HEIGHT_PX + BOX_GAP_PX) });
      layout.order.push(id);
    });
    top += Math.ceil(isolated.length / perRow) * (BOX_HEIGHT_PX + BOX_GAP_PX) - BOX_GAP_PX + GROUP_GAP_PX;
  }
  layout.height = Math.max(0, top - GROUP_GAP_PX);
  return layout;
}

/** Lays out one connected graph below `top`, and returns its bottom edge. */
function placeGroup({ nodes, edges }: Graph, top: number, layout: Layout): number {
  const order = flowOrder(nodes.map(({ id }) => id), edges);
  const backEdgeIds = backEdges(order.ids, edges);
  // A box's layer is the index of its column.
  const layers = layersOf(order.ids, edges, backEdgeIds);
  const slots = new Map<string, Slot>();
  const columns: Slot[][] = [];
  // A slot is a position in a column. It holds a box, or null where a long edge passes through.
  const addSlot = (box: string | null, layer: number): Slot => {
    const created: Slot = { box, layer, predecessors: [], successors: [], next: null, previous: null, y: 0 };
    (columns[layer] ??= []).push(created);
    return created;
  };
  for (const id of order.ids) slots.set(id, addSlot(id, layers.get(id) ?? 0));
  // List the slots that each edge passes, and link each slot to its neighbours on the left and on the right.
  const slotsByEdge = new Map<string, Slot[]>();
  for (const edge of order.edges) {
    if (edge.from === edge.to) continue;
    const [from, to] = backEdgeIds.has(edge.id) ? [edge.to, edge.from] : [edge.from, edge.to];
    const first = slots.get(from);
    const last = slots.get(to);
    if (!first || !last) continue;
    const edgeSlots = [first];
    for (let layer = first.layer + 1; layer < last.layer; layer++) edgeSlots.push(addSlot(null, layer));
    edgeSlots.push(last);
    edgeSlots.forEach((slot, index) => {
      const next = edgeSlots[index + 1];
      if (next && !slot.successors.includes(next)) {
        slot.successors.push(next);
        next.predecessors.push(slot);
      }
    });
    slotsByEdge.set(edge.id, edgeSlots);
  }
  // Order each column to reduce crossings, align the slots into straight lines, and then set each slot's `y`.
  const orderedColumns = reduceCrossings(columns);
  straighten(orderedColumns);
  const height = placeVertically(orderedColumns);

  for (const [id, { layer, y }] of slots) layout.boxes.set(id, { column: layer, y: top + y });
  layout.order.push(...order.ids);
  layout.columnCount = Math.max(layout.columnCount, orderedColumns.length);
  addRoutes(edges, slotsByEdge, backEdgeIds, slots, top, layout.routes);
  return top + height;
}

/** Adds each edge's route to `routes`. */
function addRoutes(
  edges: GraphEdge[],
  slotsByEdge: Map<string, Slot[]>,
  backEdgeIds: Set<string>,
  slots: Map<string, Slot>,
  top: number,
  routes: Map<string, EdgeRoute>,
) {
  const ports = new Map<string, number>();
  // Chooses where edges attach to one side of each box: 10 to 28 pixels from its centre, with the steepest edge outermost. A horizontal
  // edge attaches at the centre. Adding 1 to a backward edge's `rise` keeps it from covering a horizontal forward edge.
  const assignPorts = (side: "first" | "last") => {
    for (const slot of slots.values()) {
      const attachedEdges = edges.flatMap(({ id }) => {
        const edgeSlots = slotsByEdge.get(id);
        const end = side === "first" ? edgeSlots?.[0] : edgeSlots?.[edgeSlots.length - 1];
        const neighbour = side === "first" ? edgeSlots?.[1] : edgeSlots?.[edgeSlots.length - 2];
        return end === slot && neighbour ? [{ id, rise: neighbour.y - slot.y + (backEdgeIds.has(id) ? 1 : 0) }] : [];
      });
      for (const direction of [-1, 1]) {
        const sameDirection = attachedEdges.filter(({ rise }) => Math.sign(rise) === direction).sort((a, b) => Math.abs(b.rise) - Math.abs(a.rise));
        sameDirection.forEach(({ id }, index) => {
          const offset = sameDirection.length === 1 ? PORT_OFFSET_PX : 28 - (index * 18) / (sameDirection.length - 1);
          ports.set(`${side} ${id}`, direction * offset);
        });
      }
    }
  };
  assignPorts("first");
  assignPorts("last");
  for (const edge of edges) {
    const edgeSlots = slotsByEdge.get(edge.id);
    const sourceSlot = slots.get(edge.from);
    if (edge.from === edge.to && sourceSlot) {
      const point = { column: sourceSlot.layer, y: top + sourceSlot.y };
      routes.set(edge.id, { points: [point, point], isBackward: true });
    }
    if (!edgeSlots) continue;
    const points = edgeSlots.map(({ layer, y }, index) => {
      const port = index === 0 ? ports.get(`first ${edge.id}`) : index === edgeSlots.length - 1 ? ports.get(`last ${edge.id}`) : 0;
      return { column: layer, y: top + y + BOX_HEIGHT_PX / 2 + (port ?? 0) };
    });
    const isBackward = backEdgeIds.has(edge.id);
    routes.set(edge.id, { points: isBackward ? points.reverse() : points, isBackward });
  }
}

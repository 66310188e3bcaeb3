/** The height of a service's box in the pipeline graph. */
export const BOX_HEIGHT_PX = 72;
/** The vertical space between two boxes. */
export const BOX_GAP_PX = 58;
/** The height needed by an edge that passes between two boxes. */
const EDGE_HEIGHT_PX = 30;
const MAX_ORDERING_PASSES = 8;
const LOWERING_PASSES = 4;

/**
 * A position in a column: a box, or a dummy node (`box` is null) where a long edge passes through. `predecessors` and `successors` are the
 * connected slots in the previous and the next column.
 */
export interface Slot {
  box: string | null;
  layer: number;
  predecessors: Slot[];
  successors: Slot[];
  /** The neighbours with which this slot forms a straight horizontal line. */
  next: Slot | null;
  previous: Slot | null;
  y: number;
}

/** Reduces edge crossings with the barycentre heuristic. Keeps the familiar file order unless another order has fewer crossings. */
export function reduceCrossings(columns: Slot[][]): Slot[][] {
  let best = columns.map((column) => [...column]);
  let fewestCrossings = countCrossings(best);
  let current = best;
  for (let pass = 0; pass < MAX_ORDERING_PASSES && fewestCrossings > 0; pass++) {
    const isLeftToRight = pass % 2 === 0;
    current = current.map((column) => [...column]);
    const layers = current.map((_, index) => (isLeftToRight ? index : current.length - 1 - index));
    for (const layer of layers) {
      const column = current[layer] ?? [];
      const neighbours = indexesOf(current[isLeftToRight ? layer - 1 : layer + 1] ?? []);
      const indexes = indexesOf(column);
      const barycentre = new Map(
        column.map((slot) => {
          const neighbourIndexes = (isLeftToRight ? slot.predecessors : slot.successors).flatMap((other) => neighbours.get(other) ?? []);
          return [slot, neighbourIndexes.length === 0 ? (indexes.get(slot) ?? 0) : neighbourIndexes.reduce((sum, index) => sum + index, 0) / neighbourIndexes.length];
        }),
      );
      column.sort((a, b) => (barycentre.get(a) ?? 0) - (barycentre.get(b) ?? 0));
    }
    const count = countCrossings(current);
    if (count < fewestCrossings) [best, fewestCrossings] = [current, count];
  }
  return best;
}

const indexesOf = (column: Slot[]) => new Map(column.map((slot, index) => [slot, index]));

/** Counts the edge crossings between neighbouring columns. */
function countCrossings(columns: Slot[][]): number {
  let count = 0;
  for (let layer = 0; layer + 1 < columns.length; layer++) {
    const rightIndexes = indexesOf(columns[layer + 1] ?? []);
    // Count, for each edge, the earlier edges that end below it. A Fenwick tree holds the ends seen so far; `i & -i` is the lowest set bit.
    const tree = new Uint32Array(rightIndexes.size + 1);
    let edgeCount = 0;
    for (const slot of columns[layer] ?? []) {
      const targets = slot.successors.flatMap((to) => rightIndexes.get(to) ?? []);
      for (const end of targets) {
        count += edgeCount;
        for (let i = end + 1; i > 0; i -= i & -i) count -= tree[i] ?? 0;
      }
      for (const end of targets) for (let i = end + 1; i < tree.length; i += i & -i) tree[i] = (tree[i] ?? 0) + 1;
      edgeCount += targets.length;
    }
  }
  return count;
}

/** Aligns slots of neighbouring columns into straight lines: long edges first, then each box's first edge, then the rest. */
export function straighten(columns: Slot[][]) {
  const indexBySlot = new Map<Slot, number>();
  for (const column of columns) column.forEach((slot, index) => indexBySlot.set(slot, index));
  const indexOf = (slot: Slot) => indexBySlot.get(slot) ?? 0;
  for (const column of columns) {
    const straightLinks: [number, number][] = [];
    const join = (from: Slot, to: Slot) => {
      if (from.next || to.previous) return;
      const [left, right] = [indexOf(from), indexOf(to)];
      // Two straight lines must not cross.
      if (straightLinks.some(([otherLeft, otherRight]) => otherLeft < left !== otherRight < right)) return;
      from.next = to;
      to.previous = from;
      straightLinks.push([left, right]);
    };
    for (const from of column) for (const to of from.successors) if (!from.box && !to.box) join(from, to);
    for (const from of column) if (from.successors[0]) join(from, from.successors[0]);
    for (const from of column) for (const to of from.successors) join(from, to);
  }
}

/** Places each straight line as high as possible, and returns the total height. */
export function placeVertically(columns: Slot[][]): number {
  const firstSlotOf = (slot: Slot) => {
    let current = slot;
    while (current.previous) current = current.previous;
    return current;
  };
  const lineBySlot = new Map<Slot, Slot>();
  for (const slot of columns.flat()) lineBySlot.set(slot, firstSlotOf(slot));
  // A line is represented by its first slot. Lines are placed in topological order, from the top down.
  const linesBelow = new Map<Slot, { to: Slot; distance: number }[]>();
  const unplacedAboveCount = new Map<Slot, number>([...new Set(lineBySlot.values())].map((line) => [line, 0]));
  for (const column of columns) {
    column.forEach((slot, index) => {
      const slotBelow = column[index + 1];
      if (!slotBelow) return;
      const [from, to] = [lineBySlot.get(slot) ?? slot, lineBySlot.get(slotBelow) ?? slotBelow];
      linesBelow.set(from, [...(linesBelow.get(from) ?? []), { to, distance: distanceBetween(slot, slotBelow) }]);
      unplacedAboveCount.set(to, (unplacedAboveCount.get(to) ?? 0) + 1);
    });
  }
  const ready = [...unplacedAboveCount.keys()].filter((line) => unplacedAboveCount.get(line) === 0);
  for (let line = ready.pop(); line; line = ready.pop()) {
    for (const { to, distance: minDistance } of linesBelow.get(line) ?? []) {
      to.y = Math.max(to.y, line.y + minDistance);
      const remaining = (unplacedAboveCount.get(to) ?? 1) - 1;
      unplacedAboveCount.set(to, remaining);
      if (remaining === 0) ready.push(to);
    }
  }
  lowerLines([...unplacedAboveCount.keys()], columns, linesBelow);
  let height = 0;
  for (const [slot, line] of lineBySlot) {
    slot.y = line.y;
    height = Math.max(height, slot.y + BOX_HEIGHT_PX);
  }
  return height;
}

/** Lowers lines to the level of their predecessors where there is space. Otherwise a long pipeline would drift upwards. */
function lowerLines(lines: Slot[], columns: Slot[][], linesBelow: Map<Slot, { to: Slot; distance: number }[]>) {
  const lineBySlot = new Map<Slot, Slot>();
  for (const line of lines) for (let slot: Slot | null = line; slot; slot = slot.next) lineBySlot.set(slot, line);
  const yOf = (slot: Slot) => lineBySlot.get(slot)?.y ?? 0;
  for (let pass = 0; pass < LOWERING_PASSES; pass++) {
    for (const line of [...lines].sort((a, b) => b.y - a.y)) {
      if (line.predecessors.length === 0) continue;
      const targetY = Math.min(...line.predecessors.map(yOf));
      const maxY = Math.min(Infinity, ...(linesBelow.get(line) ?? []).map(({ to, distance: minDistance }) => to.y - minDistance));
      line.y = Math.max(line.y, Math.min(targetY, maxY));
    }
  }
  // Remove any empty space above the top line.
  const top = Math.min(...columns.flat().map(yOf));
  for (const line of lines) line.y -= top;
}

/** Returns the minimum distance between the centres of two slots. A slot's `y` is the top of a box centred there. */
const distanceBetween = (above: Slot, below: Slot) =>
  above.box && below.box ? BOX_HEIGHT_PX + BOX_GAP_PX : above.box || below.box ? BOX_HEIGHT_PX / 2 + BOX_GAP_PX / 2 + EDGE_HEIGHT_PX / 2 : EDGE_HEIGHT_PX;

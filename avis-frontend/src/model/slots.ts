/** The height of a service's box in the pipeline graph. */
export const BOX = 72;
/** The vertical space between two boxes. */
export const GAP = 58;
/** The height needed by an edge that passes between two boxes. */
const LANE = 30;
const SWEEPS = 8;
const ROUNDS = 4;

/**
 * A position in a column: a box, or a dummy node (`box` is null) where a long edge passes through. `predecessors` and `successors` are the
 * connected slots in the previous and the next column.
 */
export interface Slot {
  box: string | null;
  layer: number;
  up: Slot[];
  down: Slot[];
  /** The neighbours with which this slot forms a straight horizontal line. */
  next: Slot | null;
  previous: Slot | null;
  y: number;
}

/** Reduces edge crossings with the barycentre heuristic. Keeps the familiar file order unless another order has fewer crossings. */
export function uncross(columns: Slot[][]): Slot[][] {
  let best = columns.map((column) => [...column]);
  let fewest = crossings(best);
  let current = best;
  for (let sweep = 0; sweep < SWEEPS && fewest > 0; sweep++) {
    const down = sweep % 2 === 0;
    current = current.map((column) => [...column]);
    const layers = current.map((_, index) => (down ? index : current.length - 1 - index));
    for (const layer of layers) {
      const column = current[layer] ?? [];
      const neighbours = positions(current[down ? layer - 1 : layer + 1] ?? []);
      const indexes = positions(column);
      const barycentre = new Map(
        column.map((slot) => {
          const at = (down ? slot.up : slot.down).flatMap((other) => neighbours.get(other) ?? []);
          return [slot, at.length === 0 ? (indexes.get(slot) ?? 0) : at.reduce((sum, one) => sum + one, 0) / at.length];
        }),
      );
      column.sort((one, other) => (barycentre.get(one) ?? 0) - (barycentre.get(other) ?? 0));
    }
    const count = crossings(current);
    if (count < fewest) [best, fewest] = [current, count];
  }
  return best;
}

const positions = (column: Slot[]) => new Map(column.map((slot, index) => [slot, index]));

/** Counts the edge crossings between neighbouring columns. */
function crossings(columns: Slot[][]): number {
  let count = 0;
  for (let layer = 0; layer + 1 < columns.length; layer++) {
    const right = positions(columns[layer + 1] ?? []);
    // Count, for each edge, the earlier edges that end below it. A Fenwick tree holds the ends seen so far; `i & -i` is the lowest set bit.
    const tree = new Uint32Array(right.size + 1);
    let ends = 0;
    for (const slot of columns[layer] ?? []) {
      const targets = slot.down.flatMap((to) => right.get(to) ?? []);
      for (const end of targets) {
        count += ends;
        for (let at = end + 1; at > 0; at -= at & -at) count -= tree[at] ?? 0;
      }
      for (const end of targets) for (let at = end + 1; at < tree.length; at += at & -at) tree[at] = (tree[at] ?? 0) + 1;
      ends += targets.length;
    }
  }
  return count;
}

/** Aligns slots of neighbouring columns into straight lines: long edges first, then each box's first edge, then the rest. */
export function straighten(columns: Slot[][]) {
  const at = new Map<Slot, number>();
  for (const column of columns) column.forEach((slot, index) => at.set(slot, index));
  const index = (slot: Slot) => at.get(slot) ?? 0;
  for (const column of columns) {
    const taken: [number, number][] = [];
    const join = (from: Slot, to: Slot) => {
      if (from.next || to.previous) return;
      const [left, right] = [index(from), index(to)];
      // Two straight lines must not cross.
      if (taken.some(([otherLeft, otherRight]) => otherLeft < left !== otherRight < right)) return;
      from.next = to;
      to.previous = from;
      taken.push([left, right]);
    };
    for (const from of column) for (const to of from.down) if (!from.box && !to.box) join(from, to);
    for (const from of column) if (from.down[0]) join(from, from.down[0]);
    for (const from of column) for (const to of from.down) join(from, to);
  }
}

/** Places each straight line as high as possible, and returns the total height. */
export function stack(columns: Slot[][]): number {
  const head = (slot: Slot) => {
    let at = slot;
    while (at.previous) at = at.previous;
    return at;
  };
  const heads = new Map<Slot, Slot>();
  for (const slot of columns.flat()) heads.set(slot, head(slot));
  // A line is represented by its first slot. Lines are placed in topological order, from the top down.
  const below = new Map<Slot, { to: Slot; distance: number }[]>();
  const above = new Map<Slot, number>([...new Set(heads.values())].map((line) => [line, 0]));
  for (const column of columns) {
    column.forEach((slot, index) => {
      const under = column[index + 1];
      if (!under) return;
      const [from, to] = [heads.get(slot) ?? slot, heads.get(under) ?? under];
      below.set(from, [...(below.get(from) ?? []), { to, distance: distance(slot, under) }]);
      above.set(to, (above.get(to) ?? 0) + 1);
    });
  }
  const ready = [...above.keys()].filter((line) => above.get(line) === 0);
  for (let line = ready.pop(); line; line = ready.pop()) {
    for (const { to, distance: apart } of below.get(line) ?? []) {
      to.y = Math.max(to.y, line.y + apart);
      const left = (above.get(to) ?? 1) - 1;
      above.set(to, left);
      if (left === 0) ready.push(to);
    }
  }
  settle([...above.keys()], columns, below);
  let height = 0;
  for (const [slot, line] of heads) {
    slot.y = line.y;
    height = Math.max(height, slot.y + BOX);
  }
  return height;
}

/** Lowers lines to the level of their predecessors where there is space. Otherwise a long pipeline would drift upwards. */
function settle(lines: Slot[], columns: Slot[][], below: Map<Slot, { to: Slot; distance: number }[]>) {
  const head = new Map<Slot, Slot>();
  for (const line of lines) for (let at: Slot | null = line; at; at = at.next) head.set(at, line);
  const level = (slot: Slot) => head.get(slot)?.y ?? 0;
  for (let round = 0; round < ROUNDS; round++) {
    for (const line of [...lines].sort((one, other) => other.y - one.y)) {
      if (line.up.length === 0) continue;
      const targetY = Math.min(...line.up.map(level));
      const maxY = Math.min(Infinity, ...(below.get(line) ?? []).map(({ to, distance: apart }) => to.y - apart));
      line.y = Math.max(line.y, Math.min(targetY, maxY));
    }
  }
  // Remove any empty space above the top line.
  const top = Math.min(...columns.flat().map(level));
  for (const line of lines) line.y -= top;
}

/** Returns the minimum distance between the centres of two slots. A slot's `y` is the top of a box centred there. */
const distance = (above: Slot, below: Slot) =>
  above.box && below.box ? BOX + GAP : above.box || below.box ? BOX / 2 + GAP / 2 + LANE / 2 : LANE;

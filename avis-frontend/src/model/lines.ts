import type { GridPoint, EdgeRoute } from "./layout";

/** The width of the boxes and of the gaps between them, in pixels. */
export interface ColumnWidths {
  box: number;
  gap: number;
}

export const MARGIN_PX = 32;
const MIN_BOX_WIDTH_PX = 172;
const MAX_BOX_WIDTH_PX = 200;

/**
 * Fits the columns to a width, within readable limits. Beyond these limits, the graph leaves space or scrolls. A graph with edges prefers
 * gaps of 104 pixels.
 */
export function fitColumns(width: number, count: number, hasEdges = true): ColumnWidths {
  const innerWidth = width - 2 * MARGIN_PX;
  const clamp = (value: number, min: number, max: number) => Math.floor(Math.min(max, Math.max(min, value)));
  if (!hasEdges) return { box: MAX_BOX_WIDTH_PX, gap: 28 };
  const box = clamp((innerWidth - (count - 1) * 104) / count, MIN_BOX_WIDTH_PX, MAX_BOX_WIDTH_PX);
  // The gap stays between 60 and 192 pixels.
  return { box, gap: count === 1 ? 0 : clamp((innerWidth - count * box) / (count - 1), 60, 192) };
}

export const leftOf = ({ box, gap }: ColumnWidths, column: number) => column * (box + gap);

export interface EdgeLine {
  /** The SVG path from source to target. */
  path: string;
  /** The reversed path, along which the queued kanban are drawn from the target backwards. */
  reversedPath: string;
  /** The SVG path of the arrowhead at the target. */
  arrowPath: string;
  /** The position of the rate. On a steep edge it is above the middle: on the left if the edge rises, and otherwise on the right. */
  label: { x: number; y: number; isSteep: boolean; isRising?: boolean };
  /** The centre of the connection keys: on a steep edge, below a backward one, and otherwise above. `busyY` leaves space for the rate. */
  keyLabel: Position & { busyY: number };
  area: Area;
}

/** A rectangle of the graph. */
export interface Area {
  left: number;
  top: number;
  right: number;
  bottom: number;
}

/** Returns whether two rectangles overlap. */
export const overlaps = (a: Area, b: Area) =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

interface Position {
  x: number;
  y: number;
}

/** Converts an edge's route to SVG paths: curves between the columns, and straight segments within them. */
export function lineOf({ points, isBackward }: EdgeRoute, columns: ColumnWidths): EdgeLine {
  const left = ({ column, y }: GridPoint) => ({ x: leftOf(columns, column), y });
  const right = ({ column, y }: GridPoint) => ({ x: leftOf(columns, column) + columns.box, y });
  const [first, last] = [points[0], points[points.length - 1]];
  if (!first || !last) return { path: "", reversedPath: "", arrowPath: "", keyLabel: { x: 0, y: 0, busyY: 0 }, label: { x: 0, y: 0, isSteep: false }, area: { left: 0, top: 0, right: 0, bottom: 0 } };
  if (first === last) return selfLoop(left(first), columns.box);

  const positions: Position[] = [];
  points.forEach((point, index) => {
    const [entry, exit] = isBackward ? [right(point), left(point)] : [left(point), right(point)];
    if (index > 0) positions.push(entry);
    if (index < points.length - 1) positions.push(exit);
  });
  const [from, to] = [positions[0] as Position, positions[1] as Position];
  const isSteep = Math.abs(to.y - from.y) > 24;
  const isRising = to.y < from.y;
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const keyY = middle.y + (isSteep ? 0 : isBackward ? 17 : -17);
  return {
    path: pathThrough(positions),
    reversedPath: pathThrough([...positions].reverse()),
    arrowPath: arrowAt(positions.at(-1) as Position, isBackward ? -1 : 1, 0),
    keyLabel: { x: middle.x, y: keyY, busyY: isSteep || isBackward ? keyY : keyY - 20 },
    label: isSteep ? { x: middle.x + (isRising ? -12 : 12), y: middle.y - 14, isSteep, isRising } : { x: middle.x, y: middle.y - 12, isSteep },
    area: areaOf(positions),
  };
}

/** Builds an arrowhead with its tip at a position. `dx` and `dy` are its direction, one of them 1 or -1. */
const arrowAt = ({ x, y }: Position, dx: number, dy: number) => `M${x} ${y}l${-9 * dx + 5 * dy} ${-9 * dy + 5 * dx}l${-10 * dy} ${-10 * dx}z`;

/** The margin around an edge, which leaves space for the small cards that represent its kanban. */
const CARD_MARGIN_PX = 12;

const areaOf = (positions: Position[]): Area => ({
  left: Math.min(...positions.map(({ x }) => x)) - CARD_MARGIN_PX,
  top: Math.min(...positions.map(({ y }) => y)) - CARD_MARGIN_PX,
  right: Math.max(...positions.map(({ x }) => x)) + CARD_MARGIN_PX,
  bottom: Math.max(...positions.map(({ y }) => y)) + CARD_MARGIN_PX,
});

/** Builds a path in which each pair of points is a curve, and straight segments join the pairs. */
function pathThrough(positions: Position[]): string {
  return positions
    .map(({ x, y }, index) => {
      if (index === 0) return `M${x} ${y}`;
      if (index % 2 === 0) return `L${x} ${y}`;
      const previous = positions[index - 1] as Position;
      const middle = (previous.x + x) / 2;
      return `C${middle} ${previous.y} ${middle} ${y} ${x} ${y}`;
    })
    .join("");
}

/** Builds the edge from a service to itself. */
function selfLoop({ x, y }: Position, boxWidth: number): EdgeLine {
  const [from, to] = [x + boxWidth - 24, x + 24];
  return {
    path: `M${from} ${y}C${from} ${y - 34} ${to} ${y - 34} ${to} ${y}`,
    reversedPath: `M${to} ${y}C${to} ${y - 34} ${from} ${y - 34} ${from} ${y}`,
    arrowPath: arrowAt({ x: to, y }, 0, 1),
    keyLabel: { x: x + boxWidth / 2, y: y - 15, busyY: y - 15 },
    label: { x: x + boxWidth / 2, y: y - 32, isSteep: false },
    area: areaOf([{ x: from, y }, { x: to, y: y - 34 }]),
  };
}


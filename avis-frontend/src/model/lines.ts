import type { Point, EdgeRoute } from "./layout";

/** The width of the boxes and of the gaps between them, in pixels. */
export interface Columns {
  box: number;
  gap: number;
}

export const MARGIN = 32;
const MIN_BOX = 172;
const MAX_BOX = 200;

/**
 * Fits the columns to a width, within readable limits. Beyond these limits, the graph leaves space or scrolls. A graph with edges prefers
 * gaps of 104 pixels.
 */
export function columnsIn(width: number, count: number, lines = true): Columns {
  const inner = width - 2 * MARGIN;
  const clamp = (value: number, min: number, max: number) => Math.floor(Math.min(max, Math.max(min, value)));
  if (!lines) return { box: MAX_BOX, gap: 28 };
  const box = clamp((inner - (count - 1) * 104) / count, MIN_BOX, MAX_BOX);
  return { box, gap: count === 1 ? 0 : clamp((inner - count * box) / (count - 1), 60, 192) };
}

export const leftOf = ({ box, gap }: Columns, column: number) => column * (box + gap);

export interface Line {
  /** The SVG path from source to target. */
  path: string;
  /** The reversed path, along which the queued kanban are drawn from the target backwards. */
  fromDoor: string;
  label: { x: number; y: number; steep: boolean };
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
export const overlap = (one: Area, other: Area) =>
  one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;

interface Position {
  x: number;
  y: number;
}

/** Converts an edge's route to SVG paths: curves between the columns, and straight segments within them. */
export function lineOf({ points, back }: EdgeRoute, columns: Columns): Line {
  const left = ({ column, y }: Point) => ({ x: leftOf(columns, column), y });
  const right = ({ column, y }: Point) => ({ x: leftOf(columns, column) + columns.box, y });
  const [first, last] = [points[0], points[points.length - 1]];
  if (!first || !last) return { path: "", fromDoor: "", label: { x: 0, y: 0, steep: false }, area: { left: 0, top: 0, right: 0, bottom: 0 } };
  if (first === last) return loop(left(first), columns.box);

  const places: Position[] = [];
  points.forEach((point, index) => {
    const [entry, exit] = back ? [right(point), left(point)] : [left(point), right(point)];
    if (index > 0) places.push(entry);
    if (index < points.length - 1) places.push(exit);
  });
  const [from, to] = [places[0] as Position, places[1] as Position];
  const steep = Math.abs(to.y - from.y) > 24;
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  return {
    path: curves(places),
    fromDoor: curves([...places].reverse()),
    label: steep ? { x: middle.x + 12, y: middle.y + 5, steep } : { x: middle.x, y: middle.y - 12, steep },
    area: areaOf(places),
  };
}

/** The margin around an edge, which leaves space for the small cards that represent its kanban. */
const CARD_MARGIN = 12;

const areaOf = (places: Position[]): Area => ({
  left: Math.min(...places.map(({ x }) => x)) - CARD_MARGIN,
  top: Math.min(...places.map(({ y }) => y)) - CARD_MARGIN,
  right: Math.max(...places.map(({ x }) => x)) + CARD_MARGIN,
  bottom: Math.max(...places.map(({ y }) => y)) + CARD_MARGIN,
});

/** Builds a path in which each pair of points is a curve, and straight segments join the pairs. */
function curves(places: Position[]): string {
  return places
    .map(({ x, y }, index) => {
      if (index === 0) return `M${x} ${y}`;
      if (index % 2 === 0) return `L${x} ${y}`;
      const before = places[index - 1] as Position;
      const middle = (before.x + x) / 2;
      return `C${middle} ${before.y} ${middle} ${y} ${x} ${y}`;
    })
    .join("");
}

/** Builds the edge from a service to itself. */
function loop({ x, y }: Position, box: number): Line {
  const [from, to] = [x + box - 24, x + 24];
  return {
    path: `M${from} ${y}C${from} ${y - 34} ${to} ${y - 34} ${to} ${y}`,
    fromDoor: `M${to} ${y}C${to} ${y - 34} ${from} ${y - 34} ${from} ${y}`,
    label: { x: x + box / 2, y: y - 32, steep: false },
    area: areaOf([{ x: from, y }, { x: to, y: y - 34 }]),
  };
}


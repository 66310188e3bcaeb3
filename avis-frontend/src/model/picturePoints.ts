import type { GraphEdge } from "./graph";

/** A position as fractions of a picture's width and height, from its upper left corner. */
export type PicturePoint = readonly [x: number, y: number];

/** Returns the point for a click, rounded to hundredths. */
export function pointAt(click: { clientX: number; clientY: number }, picture: { left: number; top: number; width: number; height: number }): PicturePoint {
  const round = (fraction: number) => Math.round(Math.min(Math.max(fraction, 0), 1) * 100) / 100;
  return [round((click.clientX - picture.left) / picture.width), round((click.clientY - picture.top) / picture.height)];
}

/** Formats points as the rule `track` reads them. */
export const formatPoints = (points: readonly PicturePoint[]) => points.map((point) => point.join(",")).join(" ");

/** Returns the names of all direct and indirect senders of a service. */
export function sendersOf(name: string, edges: readonly Pick<GraphEdge, "from" | "to">[]): Set<string> {
  const senders = new Set([name]);
  // A set's iterator also visits the entries that the loop adds.
  for (const receiver of senders) edges.forEach(({ from, to }) => to === receiver && senders.add(from));
  senders.delete(name);
  return senders;
}

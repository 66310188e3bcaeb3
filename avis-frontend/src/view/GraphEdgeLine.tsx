import { memo } from "react";
import { edgeUrl } from "./route";

interface GraphEdgeLineProps {
  from: string;
  to: string;
  path: string;
  reversedPath: string;
  arrowPath: string;
  /** The distance from one moving card to the next, in pixels, or 0 without traffic. */
  cardGap: number;
  /** The number of queued cards to draw in front of the receiver. */
  queuedCards: number;
  /** The state of the receiver's queue, which is also the CSS class of the queued cards. "blocked" hides the moving cards. */
  level: string;
  isSelected: boolean;
}

const CARD_WIDTH_PX = 6;

/**
 * Draws an edge of the graph with its kanban cards, `cardGap` pixels apart. Queued cards follow `reversedPath`, so that they line up from
 * the receiver backwards. The edge is clickable but not a tab stop: keyboard users reach it from the service panels.
 */
export const GraphEdgeLine = memo(function GraphEdgeLine(props: GraphEdgeLineProps) {
  const { from, to, path, reversedPath, arrowPath, cardGap, queuedCards, level, isSelected } = props;
  return (
    <a href={edgeUrl(from, to)} tabIndex={-1} className={isSelected ? "edge chosen" : "edge"}>
      <path className="reach" d={path} />
      <path className={cardGap > 0 || queuedCards > 0 ? "rail" : "rail still"} d={path} />
      <path className="arrow" d={arrowPath} />
      {cardGap > 0 && level !== "blocked" && (
        <path className="cards" d={path} strokeDasharray={`${CARD_WIDTH_PX} ${cardGap - CARD_WIDTH_PX}`} style={{ "--gap": `${cardGap}px` } as React.CSSProperties} />
      )}
      {queuedCards > 0 && <path className={`queue ${level}`} d={reversedPath} strokeDasharray={`${"6 3 ".repeat(queuedCards - 1)}6 9999`} />}
    </a>
  );
});

interface RateProps {
  x: number;
  y: number;
  /** Whether the edge is steep. The label is then beside the edge instead of above it. */
  isSteep: boolean;
  isRising?: boolean;
  /** The formatted rate, so that the label renders again only when its text changes. */
  text: string;
}

/**
 * Renders an edge's rate label. It is HTML because changing text inside the SVG lays out all edges again, which takes 80 ms for 400 edges.
 */
export const Rate = memo(function Rate({ x, y, isSteep, isRising, text }: RateProps) {
  return (
    <span className={isRising ? "rate before" : isSteep ? "rate beside" : "rate"} style={{ left: x, top: y }}>
      {text}
    </span>
  );
});

/** Renders an edge's connection keys, centred on `x` and cut off at `width`. */
export const EdgeKeys = memo(function EdgeKeys({ x, y, width, text }: { x: number; y: number; width: number; text: string }) {
  return (
    <span className="edge-keys" style={{ left: x, top: y, maxWidth: width }}>
      {text}
    </span>
  );
});

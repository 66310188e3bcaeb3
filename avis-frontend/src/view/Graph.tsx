import { Fragment, useEffect, useEffectEvent, useMemo, useState } from "react";
import type { GraphGroup } from "../model/graph";
import { layOut } from "../model/layout";
import { MARGIN_PX, fitColumns, leftOf, lineOf, overlaps } from "../model/lines";
import type { LiveState } from "../model/live";
import { escapeHidden } from "../model/safeText";
import { BOX_HEIGHT_PX } from "../model/slots";
import { isInTrouble, type ServiceState } from "../model/state";
import { useWords } from "../words";
import { Box } from "./Box";
import { EdgeKeys, GraphEdgeLine, Rate } from "./GraphEdgeLine";
import { boxId } from "./route";
import { missesCycles, alarmsText, deadLettersText, nodeText } from "./statusText";
import { SCROLL_STEP_PX, useSize } from "./useSize";
import { useWallZoom } from "./useWallZoom";

interface GraphProps {
  graph: Pick<GraphGroup, "nodes" | "edges">;
  live: LiveState;
  /** Whether `live` is out of date. The animation then stops, and the boxes show the time of the data. */
  isStale: boolean;
  /** The selection: one node, or the two ends of an edge. */
  selection: readonly string[];
  /** The ids of the services that match the search. */
  matches: ReadonlySet<string>;
  label: string;
}

/**
 * Traffic is drawn as small cards that move along the edges. Above this many active edges the cards stand still, to spare slow machines.
 * Their spacing still shows the rate.
 */
const MAX_ANIMATED_EDGES = 60;
/** The smallest automatic scale for a graph that needs scrolling anyway. The user can zoom out further. */
const MIN_SCALE = 0.7;
/** The smallest scale to which a graph is shrunk so that it fits without scrolling. Names are then 11 pixels high. */
const LEGIBLE_SCALE = 0.55;
/** A graph that is only too tall is shrunk no further than this, and scrolls instead. Its smallest text is then 12 pixels high. */
const READABLE_SCALE = 0.8;
const MAX_SCALE = 2;
/** The margin around the viewport within which everything is kept up to date. */
const OVERSCAN_PX = 200;
const ZOOM_STEP = 1.25;
/** Where more edges than this enter one box, the steep edges get no labels, because the labels would be ambiguous. */
const MAX_LABELLED_EDGES = 4;
/** The space above the first row, plus the space for queue labels below the last. */
const VERTICAL_PADDING_PX = 96;
const UNKNOWN_STATE: ServiceState = { kind: "waiting", at: null, timeKind: null, reason: "", instanceCount: 0 };

/** The maximum number of cards drawn for a queue. This many fill even the longest edge. */
const MAX_CARDS = 60;
/** Returns the number of cards to draw for a queue. It is rounded up for long queues and tiny scales; the exact number is below the box. */
const cardCountOf = (waiting: number, isTiny: boolean) => {
  const step = isTiny ? 20 : waiting > 10 ? 5 : 1;
  return Math.min(MAX_CARDS, Math.ceil(waiting / step) * step);
};

function scrollToBox(id: string | undefined) {
  if (id) document.getElementById(boxId(id))?.scrollIntoView({ block: "nearest", inline: "nearest" });
}

/**
 * Draws the live pipeline as boxes and edges. It first scrolls to the selection, or else to the first problem, and then follows the
 * selection.
 */
export function Graph({ graph, live, isStale, selection, matches, label }: GraphProps) {
  const words = useWords();
  const { measureRef, width, height, left, top } = useSize();
  const [zoom, setZoom] = useState<number | null>(null);
  const layout = useMemo(() => layOut(graph), [graph]);
  const columns = fitColumns(width, layout.columnCount, layout.routes.size > 0);
  const lines = useMemo(
    () => new Map([...layout.routes].map(([id, route]) => [id, lineOf(route, { box: columns.box, gap: columns.gap })])),
    [layout, columns.box, columns.gap],
  );
  const inDegree = useMemo(() => {
    const count = new Map<string, number>();
    for (const { to } of graph.edges) count.set(to, (count.get(to) ?? 0) + 1);
    return count;
  }, [graph]);
  const graphWidth = leftOf(columns, layout.columnCount) - columns.gap;
  // The zoom factor of a wall display, or null elsewhere. Nobody scrolls a wall display, so a small pipeline is enlarged to fill it.
  const wallZoom = useWallZoom();
  const widthScale = (width - 2 * MARGIN_PX) / graphWidth;
  const fitScale = Math.min(wallZoom ? MAX_SCALE : 1, widthScale, (height - VERTICAL_PADDING_PX) / layout.height);
  const minLegibleScale = LEGIBLE_SCALE / (wallZoom ?? 1);
  // Use the user's zoom, or else fit the whole graph if it stays legible. Otherwise the graph scrolls.
  const readableScale = Math.max(fitScale, wallZoom ? 0 : Math.min(READABLE_SCALE, widthScale));
  const scale = zoom ?? (fitScale >= minLegibleScale ? readableScale : Math.max(MIN_SCALE, wallZoom ? 0 : Math.min(1, widthScale)));
  const [selectedId] = selection;
  const isMeasured = width > 0;
  const scrollToStart = useEffectEvent(() => {
    scrollToBox(selectedId ?? layout.order.find((id) => isInTrouble(live.nodes.get(id)?.state.kind ?? "waiting")) ?? layout.order[0]);
  });
  useEffect(() => {
    if (isMeasured) scrollToStart();
  }, [isMeasured]);
  useEffect(() => scrollToBox(selectedId), [selectedId]);
  // An edge's `cardGap` is the spacing of its moving cards in pixels, or 0 without traffic.
  const isAnimated = !isStale && graph.edges.filter(({ id }) => (live.edges.get(id)?.cardGap ?? 0) > 0).length <= MAX_ANIMATED_EDGES;
  const nodes = new Map(graph.nodes.map((node) => [node.id, node]));
  const isTiny = scale < minLegibleScale;
  // Render only the edges near the viewport, because they change every second. All boxes stay, for keyboard and screen readers.
  const renderArea = {
    left: (left - OVERSCAN_PX) / scale,
    top: (top - OVERSCAN_PX) / scale,
    right: (left + SCROLL_STEP_PX + width + OVERSCAN_PX) / scale,
    bottom: (top + SCROLL_STEP_PX + height + OVERSCAN_PX) / scale,
  };
  const edges = graph.edges.flatMap((edge) => {
    const line = lines.get(edge.id);
    return line && overlaps(line.area, renderArea) ? [{ ...edge, line }] : [];
  });
  const classNames = isTiny ? "canvas far" : "canvas";

  return (
    <div className="graph" ref={measureRef}>
      {width > 0 && (
        <div className="extent" style={{ width: graphWidth * scale + 2 * MARGIN_PX, height: layout.height * scale + VERTICAL_PADDING_PX }}>
          <div className={classNames} style={{ transform: `scale(${scale})`, "--scale": scale } as React.CSSProperties}>
            <svg className={isAnimated ? "lines moving" : "lines"} width={graphWidth} height={layout.height} aria-hidden="true">
              {edges.map(({ id, from, to, line }) => {
                const target = live.nodes.get(to);
                return (
                  <GraphEdgeLine
                    key={id}
                    from={from}
                    to={to}
                    path={line.path}
                    arrowPath={line.arrowPath}
                    reversedPath={line.reversedPath}
                    cardGap={live.edges.get(id)?.cardGap ?? 0}
                    queuedCards={cardCountOf(target?.waiting ?? 0, isTiny)}
                    level={target?.queue ?? "none"}
                    isSelected={selection.length === 2 && selection[0] === from && selection[1] === to}
                  />
                );
              })}
            </svg>
            <div aria-hidden="true">
              {/* The labels are unreadable at a small scale. */}
              {!isTiny &&
                edges.map(({ id, to, keys, line }) => {
                  const edge = live.edges.get(id);
                  const hasTraffic = edge && edge.cardGap > 0 && live.nodes.get(to)?.queue !== "blocked";
                  const isCrowded = line.label.isSteep && (inDegree.get(to) ?? 0) > MAX_LABELLED_EDGES;
                  return (
                    !isCrowded && (
                      <Fragment key={id}>
                        <EdgeKeys x={line.keyLabel.x} y={hasTraffic ? line.keyLabel.busyY : line.keyLabel.y} width={columns.gap} text={escapeHidden(keys.join(", "))} />
                        {hasTraffic && <Rate {...line.label} text={words.format.rate(edge.rate)} />}
                      </Fragment>
                    )
                  );
                })}
            </div>
            <ol aria-label={label}>
              {layout.order.map((id) => {
                const node = nodes.get(id);
                const position = layout.boxes.get(id);
                if (!node || !position) return null;
                const x = leftOf(columns, position.column);
                const liveNode = live.nodes.get(id);
                const waiting = liveNode?.waiting ?? 0;
                const growth = Math.round(liveNode?.growth ?? 0);
                const kind = node.device ? "away" : isStale ? "stale" : (liveNode?.state.kind ?? UNKNOWN_STATE.kind);
                return (
                  <Box
                    key={id}
                    node={node}
                    left={x}
                    top={position.y}
                    width={columns.box}
                    kind={kind}
                    missesCycles={!isStale && missesCycles(liveNode)}
                    alarmsText={isStale ? "" : alarmsText(live, id, words)}
                    deadLettersText={isStale ? "" : deadLettersText(live, id, words)}
                    status={
                      node.device
                        ? words.onDevice(node.device)
                        : isStale
                          ? words.asOf(words.format.eventTime(live.at))
                          : liveNode
                            ? nodeText(liveNode, live.at, words)
                            : words.state.waiting
                    }
                    instanceCount={liveNode?.state.instanceCount ?? 1}
                    backlog={waiting > 0 ? words.waitingCount(words.format.count(waiting)) : ""}
                    growth={growth > 0 ? words.queueGrowth(words.format.count(growth)) : ""}
                    level={liveNode?.queue ?? "none"}
                    isSelected={selection.length === 1 && selection[0] === id}
                    isMatch={matches.has(id)}
                    isNearViewport={!isTiny && overlaps({ left: x, top: position.y, right: x + columns.box, bottom: position.y + BOX_HEIGHT_PX }, renderArea)}
                  />
                );
              })}
            </ol>
          </div>
        </div>
      )}
      {(zoom !== null || fitScale < (wallZoom ? minLegibleScale : 1)) && (
        <p className="zoom">
          <button onClick={() => setZoom(Math.max(0.1, scale / ZOOM_STEP))} aria-label={words.zoomOut}>
            −
          </button>
          <button onClick={() => setZoom(Math.min(MAX_SCALE, scale * ZOOM_STEP))} aria-label={words.zoomIn}>
            +
          </button>
          <button onClick={() => setZoom(fitScale)}>{words.zoomAll}</button>
        </p>
      )}
    </div>
  );
}

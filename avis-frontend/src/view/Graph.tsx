import { useEffect, useEffectEvent, useMemo, useState } from "react";
import type { Group } from "../model/graph";
import { layOut } from "../model/layout";
import { MARGIN, columnsIn, leftOf, lineOf, overlap } from "../model/lines";
import type { Live } from "../model/live";
import { BOX } from "../model/slots";
import { inTrouble, type ServiceState } from "../model/state";
import { useWords } from "../words";
import { Box } from "./Box";
import { GraphEdgeLine, Rate } from "./GraphEdgeLine";
import { boxId } from "./route";
import { missesCycles, alarmsText, nodeText } from "./says";
import { SCROLL_STEP, useSize } from "./useSize";
import { useWallZoom } from "./useWallZoom";

interface GraphProps {
  graph: Pick<Group, "nodes" | "edges">;
  live: Live;
  /** Whether `live` is out of date. The animation then stops, and the boxes show the time of the data. */
  stale: boolean;
  /** The selection: one node, or the two ends of an edge. */
  chosen: readonly string[];
  /** The ids of the services that match the search. */
  hits: ReadonlySet<string>;
  label: string;
}

/**
 * Traffic is drawn as small cards that move along the edges. Above this many active edges the cards stand still, to spare slow machines.
 * Their spacing still shows the rate.
 */
const MAX_ANIMATED = 60;
/** The minimum scale for a graph that needs scrolling anyway. */
const MIN_SCALE = 0.7;
/** The smallest scale to which a graph is shrunk so that it fits without scrolling. Names are then 11 pixels high. */
const LEGIBLE_SCALE = 0.55;
const MAX_SCALE = 2;
/** The margin around the viewport within which everything is kept up to date. */
const OVERSCAN = 200;
const ZOOM_STEP = 1.25;
/** Rate labels are hidden where more edges than this enter one box, because they would be ambiguous. */
const MAX_LABELLED = 4;
/** The space above the first row, plus the space for queue labels below the last. */
const PADDING = 96;
const NOT_KNOWN: ServiceState = { kind: "waiting", at: null, time: null, reason: "", instances: 0 };

/** The maximum number of cards drawn for a queue. This many fill even the longest edge. */
const MAX_CARDS = 60;
/** Returns the number of cards to draw. It is rounded for long queues and small scales; the exact number is below the box. */
const cardsOf = (waiting: number, tiny: boolean) => {
  const step = tiny ? 20 : waiting > 10 ? 5 : 1;
  return Math.min(MAX_CARDS, Math.ceil(waiting / step) * step);
};

function reveal(id: string | undefined) {
  if (id) document.getElementById(boxId(id))?.scrollIntoView({ block: "nearest", inline: "nearest" });
}

/** Draws the live pipeline as boxes and edges. It scrolls to the first problem initially, and then follows the selection. */
export function Graph({ graph, live, stale, chosen, hits, label }: GraphProps) {
  const words = useWords();
  const { frame, width, height, left, top } = useSize();
  const [zoom, setZoom] = useState<number | null>(null);
  const layout = useMemo(() => layOut(graph), [graph]);
  const columns = columnsIn(width, layout.columns, layout.ways.size > 0);
  const lines = useMemo(
    () => new Map([...layout.ways].map(([id, way]) => [id, lineOf(way, { box: columns.box, gap: columns.gap })])),
    [layout, columns.box, columns.gap],
  );
  const inDegree = useMemo(() => {
    const count = new Map<string, number>();
    for (const { to } of graph.edges) count.set(to, (count.get(to) ?? 0) + 1);
    return count;
  }, [graph]);
  const graphWidth = leftOf(columns, layout.columns) - columns.gap;
  // The zoom factor of a wall display, or null elsewhere. Nobody scrolls a wall display, so a small pipeline is enlarged to fill it.
  const wall = useWallZoom();
  const widthScale = (width - 2 * MARGIN) / graphWidth;
  const fitScale = Math.min(wall ? MAX_SCALE : 1, widthScale, (height - PADDING) / layout.height);
  const legible = LEGIBLE_SCALE / (wall ?? 1);
  // Use the user's zoom, or else fit the whole graph if it stays legible. Otherwise the graph scrolls.
  const scale = zoom ?? (fitScale >= legible ? fitScale : Math.max(MIN_SCALE, wall ? 0 : Math.min(1, widthScale)));
  const [first] = chosen;
  const ready = width > 0;
  const scrollToStart = useEffectEvent(() => {
    reveal(first ?? layout.order.find((id) => inTrouble(live.nodes.get(id)?.state.kind ?? "waiting")) ?? layout.order[0]);
  });
  useEffect(() => {
    if (ready) scrollToStart();
  }, [ready]);
  useEffect(() => reveal(first), [first]);
  // An edge's `cardGap` is 0 without traffic.
  const moving = !stale && graph.edges.filter(({ id }) => (live.edges.get(id)?.gap ?? 0) > 0).length <= MAX_ANIMATED;
  const nodes = new Map(graph.nodes.map((node) => [node.id, node]));
  const tiny = scale < legible;
  // Render only the edges near the viewport, because they change every second. All boxes stay, for keyboard and screen readers.
  const near = {
    left: (left - OVERSCAN) / scale,
    top: (top - OVERSCAN) / scale,
    right: (left + SCROLL_STEP + width + OVERSCAN) / scale,
    bottom: (top + SCROLL_STEP + height + OVERSCAN) / scale,
  };
  const edges = graph.edges.flatMap((edge) => {
    const line = lines.get(edge.id);
    return line && overlap(line.area, near) ? [{ ...edge, line }] : [];
  });
  const classNames = tiny ? "canvas far" : "canvas";

  return (
    <div className="graph" ref={frame}>
      {width > 0 && (
        <div className="extent" style={{ width: graphWidth * scale + 2 * MARGIN, height: layout.height * scale + PADDING }}>
          <div className={classNames} style={{ transform: `scale(${scale})`, "--scale": scale } as React.CSSProperties}>
            <svg className={moving ? "lines moving" : "lines"} width={graphWidth} height={layout.height} aria-hidden="true">
              {edges.map(({ id, from, to, line }) => {
                const target = live.nodes.get(to);
                return (
                  <GraphEdgeLine
                    key={id}
                    from={from}
                    to={to}
                    path={line.path}
                    reversedPath={line.fromDoor}
                    gap={live.edges.get(id)?.gap ?? 0}
                    waiting={cardsOf(target?.waiting ?? 0, tiny)}
                    level={target?.queue ?? "none"}
                    chosen={chosen.length === 2 && chosen[0] === from && chosen[1] === to}
                  />
                );
              })}
            </svg>
            <div aria-hidden="true">
              {/* The rates are unreadable at a small scale. */}
              {!tiny &&
                edges.map(({ id, to, line }) => {
                  const edge = live.edges.get(id);
                  const flows = edge && edge.gap > 0 && live.nodes.get(to)?.queue !== "blocked";
                  const bundled = line.label.steep && (inDegree.get(to) ?? 0) > MAX_LABELLED;
                  return flows && !bundled && <Rate key={id} {...line.label} text={words.format.rate(edge.rate)} />;
                })}
            </div>
            <ol aria-label={label}>
              {layout.order.map((id) => {
                const node = nodes.get(id);
                const place = layout.boxes.get(id);
                if (!node || !place) return null;
                const x = leftOf(columns, place.column);
                const state = live.nodes.get(id);
                const waiting = state?.waiting ?? 0;
                const growth = Math.round(state?.growth ?? 0);
                const kind = node.device ? "away" : stale ? "stale" : (state?.state.kind ?? NOT_KNOWN.kind);
                return (
                  <Box
                    key={id}
                    node={node}
                    left={x}
                    top={place.y}
                    width={columns.box}
                    kind={kind}
                    late={!stale && missesCycles(state)}
                    alarms={stale ? "" : alarmsText(live, id, words)}
                    status={
                      node.device
                        ? words.on(node.device)
                        : stale
                          ? words.asOf(words.format.when(live.at))
                          : state
                            ? nodeText(state, live.at, words)
                            : words.state.waiting
                    }
                    instances={state?.state.instances ?? 1}
                    backlog={waiting > 0 ? words.waits(words.format.count(waiting)) : ""}
                    growth={growth > 0 ? words.more(words.format.count(growth)) : ""}
                    level={state?.queue ?? "none"}
                    chosen={chosen.length === 1 && chosen[0] === id}
                    hit={hits.has(id)}
                    near={!tiny && overlap({ left: x, top: place.y, right: x + columns.box, bottom: place.y + BOX }, near)}
                  />
                );
              })}
            </ol>
          </div>
        </div>
      )}
      {(zoom !== null || fitScale < (wall ? legible : 1)) && (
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

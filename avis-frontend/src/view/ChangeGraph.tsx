import { useMemo } from "react";
import type { Difference } from "../api/file";
import { changedGraph } from "../model/difference";
import type { ChangeMark } from "../model/kinds";
import { layOut } from "../model/layout";
import { leftOf, lineOf } from "../model/lines";
import { useWords } from "../words";
import { fileUrl } from "./route";
import { useSize } from "./useSize";

/** The symbols that `aionctl diff` uses. */
export const DIFF_SIGNS: Record<ChangeMark, string> = { added: "+", removed: "−", changed: "~", same: "" };
/** Narrower boxes than in the live graph, with enough space between them for a connection key. */
const COLUMN_WIDTHS = { box: 176, gap: 84 };
const MARGIN_PX = 24;
const MIN_SCALE = 0.6;

/** Draws the pipelines that a file changes. Added, removed and changed parts have both a symbol and a label. */
export function ChangeGraph({ difference }: { difference: Difference }) {
  const words = useWords();
  const { measureRef, width } = useSize();
  const graph = useMemo(() => changedGraph(difference), [difference]);
  const layout = useMemo(() => layOut(graph), [graph]);
  if (graph.nodes.length === 0) return null;
  const graphWidth = leftOf(COLUMN_WIDTHS, layout.columnCount) - COLUMN_WIDTHS.gap;
  const scale = Math.min(1, Math.max(MIN_SCALE, (width - 2 * MARGIN_PX) / graphWidth));
  const markOf = (id: string) => graph.marks.get(id) ?? "same";
  return (
    <div className="graph change-graph" ref={measureRef} tabIndex={0} role="region" aria-label={words.file.graph}>
      {width > 0 && (
        <div className="extent" style={{ width: graphWidth * scale + 2 * MARGIN_PX, height: layout.height * scale + 2 * MARGIN_PX }}>
          <div className="canvas" style={{ transform: `scale(${scale})` }}>
            <svg className="lines" width={graphWidth} height={layout.height} aria-hidden="true">
              {graph.edges.map(({ id }) => {
                const route = layout.routes.get(id);
                return route && <path key={id} className={`rail ${markOf(id)}`} d={lineOf(route, COLUMN_WIDTHS).path} />;
              })}
            </svg>
            <div aria-hidden="true">
              {graph.edges.map(({ id, keys }) => {
                const route = layout.routes.get(id);
                if (!route || markOf(id) === "same") return null;
                const { left, right, top, bottom } = lineOf(route, COLUMN_WIDTHS).area;
                return (
                  <span key={id} className="key" style={{ left: (left + right) / 2, top: (top + bottom) / 2 }}>
                    {DIFF_SIGNS[markOf(id)]} {keys.join(", ")}
                  </span>
                );
              })}
            </div>
            <ol>
              {layout.order.map((id) => {
                const position = layout.boxes.get(id);
                const mark = markOf(id);
                const [name = id, device = ""] = id.split("@");
                return (
                  position && (
                    <li key={id} style={{ left: leftOf(COLUMN_WIDTHS, position.column), top: position.y, width: COLUMN_WIDTHS.box }}>
                      <a className={`box ${mark} ${name.length > 15 ? "long" : ""}`} href={fileUrl(name)} title={name}>
                        <span className="name">{name}</span>
                        <span className="sub">
                          {DIFF_SIGNS[mark] && <b>{DIFF_SIGNS[mark]}</b>}
                          <span>{device ? words.onDevice(device) : words.file.mark[mark]}</span>
                        </span>
                      </a>
                    </li>
                  )
                );
              })}
            </ol>
          </div>
        </div>
      )}
    </div>
  );
}

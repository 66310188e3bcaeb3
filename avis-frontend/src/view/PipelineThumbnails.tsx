import { memo, useMemo } from "react";
import type { GraphGroup } from "../model/graph";
import { layOut } from "../model/layout";
import { leftOf, lineOf } from "../model/lines";
import type { LiveState } from "../model/live";
import { BOX_HEIGHT_PX } from "../model/slots";
import { isInTrouble } from "../model/state";
import { useWords } from "../words";

const THUMBNAIL_SCALE = 0.24;
const COLUMN_WIDTHS = { box: 172, gap: 130 };

/** Shows the pipelines that are not open as thumbnails. */
export function PipelineThumbnails({ groups, live, matches, onOpen }: { groups: readonly GraphGroup[]; live: LiveState; matches: ReadonlySet<string>; onOpen: (group: GraphGroup) => void }) {
  const words = useWords();
  return (
    <ul className="groups">
      {groups.map((group) => (
        <li key={group.nodes[0]?.id}>
          <button className="group" onClick={() => onOpen(group)}>
            <span className="title">
              <b>{group.name || words.unconnectedServices}</b>
              <span>{words.servicesAndRate(group.nodes.length, words.format.rate(totalRateOf(group, live)))}</span>
            </span>
            <PipelineThumbnail
              group={group}
              failingIds={group.nodes.filter(({ id }) => isInTrouble(live.nodes.get(id)?.state.kind ?? "waiting")).map(({ id }) => id).join(" ")}
              matchingIds={group.nodes.filter(({ id }) => matches.has(id)).map(({ id }) => id).join(" ")}
            />
          </button>
        </li>
      ))}
    </ul>
  );
}

export const totalRateOf = (group: GraphGroup, live: LiveState) => group.nodes.reduce((sum, { id }) => sum + (live.nodes.get(id)?.counts.outRate ?? 0), 0);

/**
 * A thumbnail that labels only failing services and search matches. `failingIds` and `matchingIds` are space-separated strings, so that
 * `memo` can compare them by value.
 */
const PipelineThumbnail = memo(function PipelineThumbnail({ group, failingIds, matchingIds }: { group: GraphGroup; failingIds: string; matchingIds: string }) {
  const layout = useMemo(() => layOut(group), [group]);
  const [failing, matching] = [new Set(failingIds.split(" ")), new Set(matchingIds.split(" "))];
  const width = leftOf(COLUMN_WIDTHS, layout.columnCount) - COLUMN_WIDTHS.gap;
  // Space for the labels above the first row.
  const topMargin = 90;
  return (
    <svg
      className="small"
      viewBox={`-12 ${-topMargin} ${width + 24} ${layout.height + topMargin + 12}`}
      width={(width + 24) * THUMBNAIL_SCALE}
      height={(layout.height + topMargin + 12) * THUMBNAIL_SCALE}
      aria-hidden="true"
    >
      {[...layout.routes].map(([id, route]) => (
        <path key={id} className="rail" d={lineOf(route, COLUMN_WIDTHS).path} />
      ))}
      {[...layout.boxes].map(([id, { column, y }]) => {
        const kind = failing.has(id) ? "failed" : matching.has(id) ? "hit" : "";
        const x = leftOf(COLUMN_WIDTHS, column);
        return (
          <g key={id} className={kind}>
            <rect x={x} y={y + 12} width={COLUMN_WIDTHS.box} height={BOX_HEIGHT_PX - 24} rx="8" />
            {kind && (
              <text x={Math.min(x + COLUMN_WIDTHS.box / 2, width - 120)} y={y - 8}>
                {id}
              </text>
            )}
          </g>
        );
      })}
    </svg>
  );
});

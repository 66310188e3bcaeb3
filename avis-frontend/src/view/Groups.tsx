import { memo, useMemo } from "react";
import type { Group } from "../model/graph";
import { layOut } from "../model/layout";
import { leftOf, lineOf } from "../model/lines";
import type { Live } from "../model/live";
import { BOX } from "../model/slots";
import { inTrouble } from "../model/state";
import { useWords } from "../words";

const SCALE = 0.24;
const SMALL = { box: 172, gap: 130 };

/** Shows the pipelines that are not open as thumbnails. */
export function Groups({ groups, live, hits, open }: { groups: readonly Group[]; live: Live; hits: ReadonlySet<string>; open: (group: Group) => void }) {
  const words = useWords();
  return (
    <ul className="groups">
      {groups.map((group) => (
        <li key={group.nodes[0]?.id}>
          <button className="group" onClick={() => open(group)}>
            <span className="title">
              <b>{group.name || words.standAlone}</b>
              <span>{words.servicesAndRate(group.nodes.length, words.format.rate(rateOf(group, live)))}</span>
            </span>
            <PipelineThumbnail
              group={group}
              trouble={group.nodes.filter(({ id }) => inTrouble(live.nodes.get(id)?.state.kind ?? "waiting")).map(({ id }) => id).join(" ")}
              hits={group.nodes.filter(({ id }) => hits.has(id)).map(({ id }) => id).join(" ")}
            />
          </button>
        </li>
      ))}
    </ul>
  );
}

export const rateOf = (group: Group, live: Live) => group.nodes.reduce((sum, { id }) => sum + (live.nodes.get(id)?.counts.outRate ?? 0), 0);

/**
 * A thumbnail that labels only failing services and search matches. Both props hold space-separated ids, so that `memo` can compare them.
 */
const PipelineThumbnail = memo(function PipelineThumbnail({ group, trouble, hits }: { group: Group; trouble: string; hits: string }) {
  const layout = useMemo(() => layOut(group), [group]);
  const [troubled, found] = [new Set(trouble.split(" ")), new Set(hits.split(" "))];
  const width = leftOf(SMALL, layout.columns) - SMALL.gap;
  // Space for the labels above the first row.
  const head = 90;
  return (
    <svg
      className="small"
      viewBox={`-12 ${-head} ${width + 24} ${layout.height + head + 12}`}
      width={(width + 24) * SCALE}
      height={(layout.height + head + 12) * SCALE}
      aria-hidden="true"
    >
      {[...layout.ways].map(([id, way]) => (
        <path key={id} className="rail" d={lineOf(way, SMALL).path} />
      ))}
      {[...layout.boxes].map(([id, { column, y }]) => {
        const kind = troubled.has(id) ? "failed" : found.has(id) ? "hit" : "";
        const x = leftOf(SMALL, column);
        return (
          <g key={id} className={kind}>
            <rect x={x} y={y + 12} width={SMALL.box} height={BOX - 24} rx="8" />
            {kind && (
              <text x={Math.min(x + SMALL.box / 2, width - 120)} y={y - 8}>
                {id}
              </text>
            )}
          </g>
        );
      })}
    </svg>
  );
});

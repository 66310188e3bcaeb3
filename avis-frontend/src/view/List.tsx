import { useMemo } from "react";
import type { Graph } from "../model/graph";
import { listOf } from "../model/list";
import type { Live } from "../model/live";
import { inTrouble } from "../model/state";
import { useWords } from "../words";
import { Icon } from "./Icon";
import { Name } from "./Name";
import { toService } from "./route";
import { missesCycles, alarmsText, nodeText } from "./says";

/** The width available for a name on the narrowest phone, and the width of one character. */
const NAME_WIDTH = 190;
const CHAR_WIDTH = 11;

/** Shows the pipeline as a vertical list. Replaces the graph on phones. */
export function List({ graph, live, stale, hits, label }: { graph: Graph; live: Live; stale: boolean; hits: ReadonlySet<string>; label: string }) {
  const words = useWords();
  const rows = useMemo(() => listOf(graph), [graph]);
  return (
    <ol className="list" aria-label={label}>
      {rows.map(({ node, branch, before, after }) => {
        const state = live.nodes.get(node.id);
        const kind = node.device ? "away" : stale ? "stale" : (state?.state.kind ?? "waiting");
        const waiting = state?.waiting ?? 0;
        const rate = Math.max(state?.counts.inRate ?? 0, state?.counts.outRate ?? 0);
        const alarms = stale ? "" : alarmsText(live, node.id, words);
        const long = node.name.length * CHAR_WIDTH > NAME_WIDTH;
        return (
          <li key={node.id} className={`${kind} ${alarms && "alarmed"} ${hits.has(node.id) ? "hit" : ""}`}>
            <svg className="rails" width="48" height="60" aria-hidden="true">
              {branch && <path d="M14 0C14 22 20 30 36 30" />}
              {branch && after && <path d="M14 0V60" />}
              {!branch && before && <path d="M14 0V30" />}
              {!branch && after && <path d="M14 30V60" />}
              <circle cx={branch ? 36 : 14} cy="30" r="5" />
            </svg>
            <a href={toService(node.id)}>
              <span className={long ? "name long" : "name"}>
                <Name name={node.name} room={NAME_WIDTH} long={long} />
                <small>
                  <Icon mark={alarms ? "failed" : !stale && missesCycles(state) ? "warning" : kind} />
                  {node.device ? words.on(node.device) : stale ? words.asOf(words.format.when(live.at)) : alarms || (state && nodeText(state, live.at, words))}
                </small>
              </span>
              <span className="value">
                {waiting > 0 ? words.waits(words.format.count(waiting)) : rate > 0 && !inTrouble(kind) ? words.format.rate(rate) : ""}
              </span>
            </a>
          </li>
        );
      })}
    </ol>
  );
}

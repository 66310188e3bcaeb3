import { useMemo } from "react";
import type { Graph } from "../model/graph";
import { listOf } from "../model/list";
import type { LiveState } from "../model/live";
import { isInTrouble } from "../model/state";
import { useWords } from "../words";
import { Icon } from "./Icon";
import { ServiceName } from "./ServiceName";
import { serviceUrl } from "./route";
import { missesCycles, alarmsText, deadLettersText, nodeText } from "./statusText";

/** The width available for a name on the narrowest phone, and the width of one character. */
const NAME_WIDTH_PX = 190;
const CHAR_WIDTH_PX = 11;

/** Shows the pipeline as a vertical list. Replaces the graph on phones. */
export function PipelineList({ graph, live, isStale, matches, label }: { graph: Graph; live: LiveState; isStale: boolean; matches: ReadonlySet<string>; label: string }) {
  const words = useWords();
  const rows = useMemo(() => listOf(graph), [graph]);
  return (
    <ol className="list" aria-label={label}>
      {rows.map(({ node, isBranch, connectsUp, connectsDown }) => {
        const liveNode = live.nodes.get(node.id);
        const kind = node.device ? "away" : isStale ? "stale" : (liveNode?.state.kind ?? "waiting");
        const waiting = liveNode?.waiting ?? 0;
        const rate = Math.max(liveNode?.counts.inRate ?? 0, liveNode?.counts.outRate ?? 0);
        const alarms = isStale ? "" : alarmsText(live, node.id, words);
        const deadLetters = isStale ? "" : deadLettersText(live, node.id, words);
        const isLongName = node.name.length * CHAR_WIDTH_PX > NAME_WIDTH_PX;
        return (
          <li key={node.id} className={`${kind} ${alarms && "alarmed"} ${matches.has(node.id) ? "hit" : ""}`}>
            <svg className="rails" width="48" height="60" aria-hidden="true">
              {isBranch && <path d="M14 0C14 22 20 30 36 30" />}
              {isBranch && connectsDown && <path d="M14 0V60" />}
              {!isBranch && connectsUp && <path d="M14 0V30" />}
              {!isBranch && connectsDown && <path d="M14 30V60" />}
              <circle cx={isBranch ? 36 : 14} cy="30" r="5" />
            </svg>
            <a href={serviceUrl(node.id)}>
              <span className={isLongName ? "name long" : "name"}>
                <ServiceName name={node.name} width={NAME_WIDTH_PX} isLong={isLongName} />
                <small>
                  <Icon icon={alarms ? "failed" : deadLetters || (!isStale && missesCycles(liveNode)) ? "warning" : kind} />
                  {node.device ? words.onDevice(node.device) : isStale ? words.asOf(words.format.eventTime(live.at)) : alarms || deadLetters || (liveNode && nodeText(liveNode, live.at, words))}
                </small>
              </span>
              <span className="value">
                {waiting > 0 ? words.waitingCount(words.format.count(waiting)) : rate > 0 && !isInTrouble(kind) ? words.format.rate(rate) : ""}
              </span>
            </a>
          </li>
        );
      })}
    </ol>
  );
}

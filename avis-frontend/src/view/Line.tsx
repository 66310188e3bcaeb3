import { memo, useState } from "react";
import type { LogLine } from "../api/records";
import { parseJsonLine } from "../model/jsonLog";
import { splitAtMatches } from "../model/safeText";
import { useWords } from "../words";
import { deviceNow } from "../words/plantTime";
import { Icon } from "./Icon";
import { lineId } from "./route";

interface LineProps {
  line: LogLine;
  highlight: string;
  hrefOf: (id: string) => string;
  /** Whether to mark this line as the current one in the list. */
  isCurrent: boolean;
}

/** Times more recent than this are shown without a date. */
const DATELESS_SPAN_MS = 20 * 3_600_000;

/**
 * Renders one log line, and highlights the search text. Only the time and the service name link to the surrounding lines (`hrefOf`), so
 * that the text remains selectable.
 */
export const Line = memo(function Line({ line, highlight, hrefOf, isCurrent }: LineProps) {
  const words = useWords();
  const [isExpanded, setIsExpanded] = useState(false);
  const { id, at, service, number, level, text } = line;
  const { timeWithMillis, timestamp, bytes } = words.format;
  const time = Date.parse(at);
  const jsonMessage = parseJsonLine(text)?.text;
  // For a JSON line, show only its message, unless the message lacks the search text.
  const { segments, isTruncated } = splitAtMatches(jsonMessage?.toLowerCase().includes(highlight.toLowerCase()) ? jsonMessage : text, highlight, isExpanded);
  return (
    <div role="listitem" id={lineId(id)} className={`line ${level}`} aria-current={isCurrent ? "true" : undefined}>
      <a href={hrefOf(id)} tabIndex={-1}>
        <time className="mono" dateTime={at} title={at}>
          {deviceNow() - time < DATELESS_SPAN_MS ? timeWithMillis(time) : timestamp(time)}
        </time>
        <span className="writer">
          {service}
          {number > 1 && <span className="quiet"> {number}</span>}
        </span>
      </a>
      <span className="level">
        {(level === "error" || level === "warning") && <Icon icon={level === "error" ? "failed" : "warning"} />}
        {level && level !== "info" && words.levels[level]}
      </span>
      <span className="said-so mono">
        {segments.map((segment, index) => (segment.isMatch ? <mark key={index}>{segment.text}</mark> : segment.text))}
        {isTruncated && (
          <button type="button" className="link" tabIndex={-1} onClick={() => setIsExpanded(true)}>
            {words.wholeLine(bytes(text.length))}
          </button>
        )}
      </span>
    </div>
  );
});

import { memo, useState } from "react";
import type { WrittenLine } from "../api/records";
import { parseJsonLine } from "../model/printed";
import { piecesOf } from "../model/readable";
import { useWords } from "../words";
import { deviceNow } from "../words/plantTime";
import { Icon } from "./Icon";
import { lineId } from "./route";

interface LineProps {
  line: WrittenLine;
  highlight: string;
  hrefOf: (id: string) => string;
  /** Whether to mark this line as the current one in the list. */
  hit: boolean;
}

/** Times more recent than this are shown without a date. */
const DATELESS_SPAN = 20 * 3_600_000;

/**
 * Renders one log line, and highlights the search text. Only the time and the service name link to the surrounding lines (`hrefOf`), so
 * that the text remains selectable.
 */
export const Line = memo(function Line({ line, highlight, hrefOf, hit }: LineProps) {
  const words = useWords();
  const [expanded, setExpanded] = useState(false);
  const { id, at, service, number, level, text } = line;
  const { exact, stamp, bytes } = words.format;
  const time = Date.parse(at);
  const plain = parseJsonLine(text)?.text;
  // Show the raw line if the search matched its JSON and not the extracted message.
  const { pieces, cut } = piecesOf(plain?.toLowerCase().includes(highlight.toLowerCase()) ? plain : text, highlight, expanded);
  return (
    <div role="listitem" id={lineId(id)} className={`line ${level}`} aria-current={hit ? "true" : undefined}>
      <a href={hrefOf(id)} tabIndex={-1}>
        <time className="mono" dateTime={at} title={at}>
          {deviceNow() - time < DATELESS_SPAN ? exact(time) : stamp(time)}
        </time>
        <span className="writer">
          {service}
          {number > 1 && <span className="quiet"> {number}</span>}
        </span>
      </a>
      <span className="level">
        {(level === "error" || level === "warning") && <Icon mark={level === "error" ? "failed" : "warning"} />}
        {level && level !== "info" && words.levels[level]}
      </span>
      <span className="said-so mono">
        {pieces.map((piece, index) => (piece.hit ? <mark key={index}>{piece.text}</mark> : piece.text))}
        {cut && (
          <button type="button" className="link" tabIndex={-1} onClick={() => setExpanded(true)}>
            {words.wholeLine(bytes(text.length))}
          </button>
        )}
      </span>
    </div>
  );
});

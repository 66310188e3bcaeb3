import type { Picks } from "../api/records";
import { middleTickOf } from "../model/picks";
import { useWords } from "../words";

/**
 * Renders the column headers and the time axis above the picks (important log lines). Screen readers skip them, because each row has its
 * own labels.
 */
export function PickHead({ range, showsAxis = true }: { range: Pick<Picks, "since" | "until">; showsAxis?: boolean }) {
  const words = useWords();
  const { timeOrDate } = words.format;
  const until = Date.parse(range.until);
  const tick = middleTickOf(Date.parse(range.since), until);
  return (
    <div className="pick head" aria-hidden="true">
      <span className="times">{words.picks.countColumn}</span>
      <span className="what">{words.picks.messageColumn}</span>
      <span className="reason">{words.picks.reasonColumn}</span>
      {showsAxis && (
        <span className="axis-of">
          <span>{timeOrDate(Date.parse(range.since), until)}</span>
          {tick && <span style={{ left: `${tick.position * 100}%` }}>{timeOrDate(tick.at, until)}</span>}
          <span>{timeOrDate(until, until)}</span>
        </span>
      )}
    </div>
  );
}

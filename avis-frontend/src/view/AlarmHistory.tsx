import { useState } from "react";
import { alarmText, alarmValueText } from "../model/alarms";
import type { PastAlarm } from "../model/pastAlarms";
import { escapeHidden } from "../model/safeText";
import { matchesFilter } from "../model/screen";
import { alarmTrendUrl } from "../model/trend";
import "../trend.css";
import { useWords } from "../words";
import { Filter } from "./Filter";
import { usePastAlarms, type LogCalls } from "./useLogParts";

const PAGE_SIZE = 100;

/** Lists the logged alarms of the machine that `thing` names, newest first. If `thing` is empty, lists the alarms of all machines. */
export function AlarmHistory({ calls, thing, now }: { calls: LogCalls; thing: string; now: number }) {
  const words = useWords();
  const [filter, setFilter] = useState("");
  const [limit, setLimit] = useState(PAGE_SIZE);
  const filterAlarms = (loadedAlarms: PastAlarm[]) => loadedAlarms.filter((alarm) => matchesFilter(filter, alarmText(alarm, words)));
  // Load backwards until more alarms match than are shown, and resume when the limit or the filter changes.
  const history = usePastAlarms(calls, thing, 0, (loadedAlarms) => filterAlarms(loadedAlarms).length > limit, `${limit} ${filter}`);
  const alarms = filterAlarms(history.alarms);
  return (
    <section className="chart-sheet">
      <h2>{words.trend.history} {escapeHidden(thing)}</h2>
      <Filter text={filter} onChange={setFilter} />
      <PastAlarms {...history} alarms={alarms.slice(0, limit)} limit={limit} reached={alarms[limit]?.since ?? history.reached} now={now} />
      {alarms.length > limit && <button type="button" className="plain" onClick={() => setLimit(2 * limit)}>{words.trend.older}</button>}
    </section>
  );
}

/** Lists past alarms, each with a link to its trend. The last line shows `reached`, the time back to which the list is complete. */
export function PastAlarms({ alarms, failure, complete, reached, limit = PAGE_SIZE, now }: ReturnType<typeof usePastAlarms> & { limit?: number; now: number }) {
  const words = useWords();
  const { trend: texts, screen, format } = words;
  // `since` and `until` are the alarm's start and end, and `seen` is its acknowledgement. `shelved` means temporarily suppressed.
  const describeEvents = ({ since, until, cleared, seen, shelved }: PastAlarm) => {
    // If the start is shown with a date, show all other times with a date too. Otherwise they would seem to be on the same day as the
    // start.
    const formatTime = (at: number) => (format.eventTime(since, now) === format.timestamp(since) ? format.timestamp(at) : format.eventTime(at, now));
    return [
      !cleared ? texts.notCleared(formatTime(since)) : (cleared.reason ? texts.noLongerChecked : texts.alarmPeriod)(formatTime(since), formatTime(until)),
      seen && screen.acknowledgedAt(formatTime(seen.at), escapeHidden(seen.user)),
      shelved && texts.shelvedAt(formatTime(shelved.at), escapeHidden(shelved.user), escapeHidden(shelved.reason)),
    ];
  };
  return (
    <ul className="past-alarms">
      {failure && <li className="bad">{failure}</li>}
      {alarms.slice(0, limit).map((alarm) => (
        <li key={alarm.id}>
          <a href={alarm.trend ? alarmTrendUrl(alarm.trend) : undefined}>
            <b>{alarmText(alarm, words)}</b> <span className="quiet">{[...describeEvents(alarm), alarmValueText(alarm, words)].filter(Boolean).join(" ")}</span>
          </a>
        </li>
      ))}
      <li className="quiet">
        {alarms.length > limit && words.andMore(format.count(alarms.length - limit))} {!failure && (complete ? alarms.length === 0 && texts.nothingFound : words.loading)} {reached !== undefined && texts.listReachesBack(format.dateTime(reached))}
      </li>
    </ul>
  );
}

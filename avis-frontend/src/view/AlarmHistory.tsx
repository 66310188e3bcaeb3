import { useState, type ReactNode } from "react";
import { alarmText, alarmValueText } from "../model/alarms";
import { HOUR_MS } from "../model/curve";
import { ALARM_CSV_HEADER, alarmCsvRow, durationOf, isDuring, type PastAlarm } from "../model/pastAlarms";
import { escapeHidden } from "../model/safeText";
import { matchesFilter } from "../model/screen";
import { alarmTrendUrl, parseTimeParams, timeRangeOf, toQueryString, toTimeParams } from "../model/trend";
import "../trend.css";
import { useWords, type Words } from "../words";
import { Filter } from "./Filter";
import { navigate, useHash } from "./route";
import { SaveResults } from "./SaveResults";
import { TimeBar } from "./TimeBar";
import { usePastAlarms, type LogCalls } from "./useLogParts";

const PAGE_SIZE = 100;
/** The history opens with one shift. */
const DEFAULT_SPAN_MS = 8 * HOUR_MS;

interface AlarmHistoryProps {
  calls: LogCalls;
  /** The machine's name, or empty for all machines. */
  thing: string;
  /** The page's URL, to which the parameters of a time range can be appended. */
  urlPrefix: string;
  now: number;
  /** The links back to the previous views. */
  children?: ReactNode;
}

/** Shows the alarms of a time range as a table, newest first. The range is in the URL, so that users can share the view. */
export function AlarmHistory({ calls, thing, urlPrefix, now, children }: AlarmHistoryProps) {
  const words = useWords();
  const { trend: texts, format } = words;
  const [filter, setFilter] = useState("");
  const [limit, setLimit] = useState(PAGE_SIZE);
  const hash = useHash();
  const params = parseTimeParams(hash);
  const range = timeRangeOf({ ...params, span: params.span || DEFAULT_SPAN_MS }, now);
  const history = usePastAlarms(calls, thing, range.from, hash);
  const alarms = history.alarms.filter((alarm) => isDuring(alarm, range) && matchesFilter(filter, `${alarmText(alarm, words)} ${texts.priorities[alarm.priority]}`));
  const fetchCsv = () => Promise.resolve({ rows: alarms.map((alarm) => alarmCsvRow(alarm, now)), next: null });
  return (
    <section className="trend alarm-history" aria-busy={!history.complete}>
      <TimeBar range={range} isLive={!params.to} onChange={(newRange) => navigate(urlPrefix + toQueryString(toTimeParams(newRange, now)))} now={now}>{children}</TimeBar>
      <div className="chart-sheet">
        <div className="below">
          <h2>{texts.history} {escapeHidden(thing)}</h2>
          <span className="quiet">{history.complete && texts.alarmCounts(words.alarms.alarmCount(alarms.length), alarms.filter(({ status }) => status === "raised").length)}</span>
          <Filter text={filter} onChange={setFilter} />
          {/* A file that was saved while the log is being read would lack alarms without saying so. */}
          {history.complete && <SaveResults fetchPage={fetchCsv} fileName={`${thing} alarms.csv`.trim()} label={words.screen.download} header={ALARM_CSV_HEADER} />}
        </div>
        <table className="past-alarms">
          <thead>
            <tr>{texts.historyColumns.map((column) => <th key={column}>{column}</th>)}</tr>
          </thead>
          <tbody>{alarms.slice(0, limit).map((alarm) => <AlarmRow key={alarm.id} alarm={alarm} now={now} />)}</tbody>
        </table>
        <p className="below">
          <HistoryStatus {...history} alarms={alarms} />
          {alarms.length > limit && <button type="button" className="plain" onClick={() => setLimit(2 * limit)}>{texts.older} ({format.count(alarms.length - limit)})</button>}
        </p>
      </div>
    </section>
  );
}

function AlarmRow({ alarm, now }: { alarm: PastAlarm; now: number }) {
  const words = useWords();
  const { trend: texts, format } = words;
  const { priority, machine, by, text, trend, since, until, status, seen, shelved } = alarm;
  const duration = durationOf(alarm, now);
  // A rule's default text begins with the machine and the tag. The machine has a column of its own.
  const withoutMachine = (name: string) => (name === machine ? "" : machine && name.startsWith(`${machine}, `) ? name.slice(machine.length + 2) : name);
  const [title, subject] = [withoutMachine(text) || text, withoutMachine(by)];
  const namesSubject = title.startsWith(`${subject.replace(/, trip$/, "")} `);
  const details = [!namesSubject && escapeHidden(alarm.limit ? subject.replace(/, trip$/, "") : subject), alarm.limit, alarmValueText(alarm, words), shelved && texts.shelvedAt(timeOf(alarm, shelved.at, now, words), escapeHidden(shelved.user), escapeHidden(shelved.reason))];
  return (
    <tr className={status}>
      <td>{texts.priorities[priority]}</td>
      <td>{escapeHidden(machine)}</td>
      <td>
        <a href={trend ? alarmTrendUrl(trend) : undefined}><b>{alarmText({ text: title, by: namesSubject ? subject : "" }, words)}</b></a>
        <small className="quiet">{details.filter(Boolean).join(" · ")}</small>
      </td>
      <td>{timeOf(alarm, since, now, words)}</td>
      <td>
        {until < Infinity && timeOf(alarm, until, now, words)}
        {status !== "cleared" && <b className={status === "raised" ? "bad" : "quiet"}>{texts.statuses[status]}</b>}
      </td>
      <td>{duration === null ? "–" : format.duration(duration)}</td>
      <td>
        {seen ? timeOf(alarm, seen.at, now, words) : texts.notSeen}
        <small className="quiet">{escapeHidden(seen?.user ?? "")}</small>
      </td>
    </tr>
  );
}

/** Formats a time of an alarm. If its start is shown with a date, so are its other times, or they would seem to be on the same day. */
const timeOf = ({ since }: PastAlarm, at: number, now: number, { format }: Words) => (format.eventTime(since, now) === format.timestamp(since) ? format.timestamp(at) : format.eventTime(at, now));

/** Says whether the list is complete. `reached` is the time back to which it is, if that is later than the start of the range. */
export function HistoryStatus({ alarms, failure, complete, reached }: ReturnType<typeof usePastAlarms>) {
  const { trend: texts, format, loading } = useWords();
  return (
    <span className={failure ? "bad" : "quiet"}>
      {failure ?? (complete ? alarms.length === 0 && texts.nothingFound : loading)} {reached !== undefined && texts.listReachesBack(format.dateTime(reached))}
    </span>
  );
}

/** Lists past alarms beside a trend, each with a link to its own trend. */
export function PastAlarms({ now, ...history }: ReturnType<typeof usePastAlarms> & { now: number }) {
  const words = useWords();
  const { trend: texts, screen, format } = words;
  const { alarms } = history;
  // `since` and `until` are the alarm's start and end, and `seen` is its acknowledgement. `shelved` means temporarily suppressed.
  const describeEvents = (alarm: PastAlarm) => {
    const { since, until, cleared, seen, shelved, status } = alarm;
    const formatTime = (at: number) => timeOf(alarm, at, now, words);
    return [
      cleared ? (cleared.reason ? texts.noLongerChecked : texts.alarmPeriod)(formatTime(since), formatTime(until)) : (status === "raised" ? texts.notCleared : texts.endUnknown)(formatTime(since)),
      seen && screen.acknowledgedAt(formatTime(seen.at), escapeHidden(seen.user)),
      shelved && texts.shelvedAt(formatTime(shelved.at), escapeHidden(shelved.user), escapeHidden(shelved.reason)),
    ];
  };
  return (
    <ul className="past-alarms">
      {alarms.slice(0, PAGE_SIZE).map((alarm) => (
        <li key={alarm.id}>
          <a href={alarm.trend ? alarmTrendUrl(alarm.trend) : undefined}>
            <b>{alarmText(alarm, words)}</b> <span className="quiet">{[...describeEvents(alarm), alarmValueText(alarm, words)].filter(Boolean).join(" ")}</span>
          </a>
        </li>
      ))}
      <li className="quiet">{alarms.length > PAGE_SIZE && words.andMore(format.count(alarms.length - PAGE_SIZE))} <HistoryStatus {...history} /></li>
    </ul>
  );
}

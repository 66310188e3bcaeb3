import { useMemo, useState } from "react";
import { fetchLastDay, type LastDay } from "../api/history";
import type { Service } from "../api/records";
import { longestQueue, trimUnrecorded, periodStart, throughputOf, totalOf } from "../model/day";
import { parseKanbanSearch } from "../model/search";
import { useWords } from "../words";
import { DayStrip, rateText } from "./DayStrip";
import { StaleDataNotice } from "./StaleDataNotice";
import { logsUrl, kanbanSearchUrl, serviceUrl } from "./route";
import { DAY_POLL_INTERVAL_MS } from "./ServiceCurve";
import { usePolled } from "./usePolled";

/** The number of axis labels before "now". */
const TICK_COUNT = 4;

/** Shows the pipeline's last 24 hours. The device stores this history, so all browsers see the same. */
export function HistoryPage({ services }: { services: readonly Service[] }) {
  const words = useWords();
  const { value, failure, receivedAt } = usePolled("day", () => fetchLastDay().then(trimUnrecorded), DAY_POLL_INTERVAL_MS);
  return (
    <main>
      <div className="history">
        <StaleDataNotice failure={failure} receivedAt={receivedAt} />
        {!value && !failure && <p className="quiet">{words.loading}</p>}
        {value && (value.services.length > 0 ? <Day day={value} services={services} /> : <p>{words.history.noTraffic}</p>)}
      </div>
    </main>
  );
}

function Day({ day, services }: { day: LastDay; services: readonly Service[] }) {
  const words = useWords();
  const { count } = words.format;
  // The day is divided into equal periods. `watched` has one entry for each: whether AION was running then.
  const lastPeriod = day.watched.length - 1;
  // Store a time rather than an index, because the periods shift as time passes. Null selects the current period.
  const [selectedTime, setSelectedTime] = useState<number | null>(null);
  const period = selectedTime === null ? lastPeriod : Math.max(0, Math.round((selectedTime - periodStart(day, 0)) / (day.periodSeconds * 1_000)));
  const periodLabel = (index: number) => words.format.timeOrDate(periodStart(day, index), periodStart(day, index));
  const total = useMemo(() => ({ rates: totalOf(day, "finished"), waiting: totalOf(day, "waiting") }), [day]);
  const peak = longestQueue(day);
  const range = { from: new Date(periodStart(day, period)).toISOString(), to: new Date(periodStart(day, period + 1)).toISOString() };
  // Sort in the order of services.yml, with removed services last.
  const orderOf = (name: string) => (services.findIndex((service) => service.name === name) + 1 || Infinity);
  const wasRunning = day.watched[period];
  return (
    <div style={{ "--at": `${(100 * (period + 0.4)) / day.watched.length}%`, "--period": `${100 / day.watched.length}%` } as React.CSSProperties}>
      <p className="about">
        <span className="quiet">{words.history.legend}</span>
        {peak && (
          <button type="button" className="link" onClick={() => setSelectedTime(periodStart(day, peak.period))}>
            {words.history.longestQueue(count(peak.waiting), peak.service, periodLabel(peak.period))}
          </button>
        )}
      </p>
      <div className="day-whole at-moment">
        <DayStrip {...total} wasRunning={day.watched} />
        <input
          type="range"
          aria-label={words.history.timeLabel}
          aria-valuetext={periodLabel(period)}
          max={lastPeriod}
          value={period}
          onChange={({ target }) => setSelectedTime(target.valueAsNumber === lastPeriod ? null : periodStart(day, target.valueAsNumber))}
        />
      </div>
      <p className="day-axis" aria-hidden="true">
        {Array.from({ length: TICK_COUNT }, (_, tick) => (
          <span key={tick}>{periodLabel((tick * day.watched.length) / TICK_COUNT)}</span>
        ))}
        <span>{words.history.now}</span>
      </p>
      <div className="about then">
        <h2>
          {periodLabel(period)} – {period === lastPeriod ? words.history.now : periodLabel(period + 1)} {!wasRunning && period < lastPeriod && <span className="quiet">{words.history.notRunning}</span>}
        </h2>
        <a className="link" href={logsUrl(range)}>
          {words.history.logsOfPeriod}
        </a>
        <a className="link" href={kanbanSearchUrl({ ...parseKanbanSearch(""), ...range })}>
          {words.history.kanbanOfPeriod}
        </a>
      </div>
      <table className="day-services">
        <thead>
          <tr>
            <th>{words.service}</th>
            <th>{words.handled}</th>
            <th>{words.waiting}</th>
            <th>{words.history.title}</th>
          </tr>
        </thead>
        <tbody>
          {day.services
            .toSorted((a, b) => orderOf(a.name) - orderOf(b.name) || 0)
            .map((service) => (
              <tr key={service.name}>
                <th scope="row">
                  <a href={serviceUrl(service.name)}>{service.name}</a>
                </th>
                <td>{wasRunning ? rateText(throughputOf(service)[period] ?? 0, words) : "–"}</td>
                <td>{wasRunning ? count(service.waiting[period] ?? 0) : "–"}</td>
                <td>
                  <div className="at-moment">
                    <DayStrip rates={throughputOf(service)} waiting={service.waiting} wasRunning={day.watched} />
                  </div>
                </td>
              </tr>
            ))}
        </tbody>
      </table>
    </div>
  );
}

import { useEffect, useState, type ReactNode } from "react";
import type { PageFetcher } from "../api/results";
import { isDuring } from "../model/pastAlarms";
import { escapeHidden } from "../model/safeText";
import { CSV_HEADER, csvPage, fieldOf, fieldsOf, zoomAndPan, timeRangeOf, toTimeParams, trendUrl, type TimeRange, type TrendParams } from "../model/trend";
import { useWords } from "../words";
import { zoneName } from "../words/plantTime";
import { HistoryStatus, PastAlarms } from "./AlarmHistory";
import { navigate } from "./route";
import { SaveResults } from "./SaveResults";
import { TimeBar } from "./TimeBar";
import { TrendChart } from "./TrendChart";
import { TrendLegend } from "./TrendLegend";
import type { ZoomHandler } from "./useGestures";
import { usePastAlarms, useTrendLines, type LogCalls } from "./useLogParts";

/** A gesture ends after this idle time. Each gesture adds one entry to the browser's history. */
const GESTURE_END_MS = 300;
/** After this time without a response, the trend is shown as stalled instead of live. */
const STALE_AFTER_MS = 20_000;

interface TrendViewProps {
  params: TrendParams;
  calls: LogCalls;
  /** The current time on the device's clock. */
  now: number;
  /** The tag's raised alarms with their buttons. They stand beside the chart, like the past ones. */
  raisedAlarms?: ReactNode;
  /** The links back to the previous views. */
  children?: ReactNode;
}

/**
 * Charts up to four tags (measured fields) of a machine on one time axis, with its alarms. All state is in the URL (`params`), so that
 * users can share the view. A `to` of 0 means live mode, in which the chart follows the present.
 */
export default function TrendView({ params, calls, now, raisedAlarms, children }: TrendViewProps) {
  const { trend: texts, screen, format } = useWords();
  // `thing` names one of the machines that the service reports on. `by` is the field that holds the machine's name.
  const { service, by, thing, field, to = 0 } = params;
  const fields = fieldsOf(params);
  const url = trendUrl(params);
  // The range during a zoom gesture, before it is written to the URL.
  const [gesture, setGesture] = useState<{ startUrl: string; params: TrendParams } | null>(null);
  if (gesture && gesture.startUrl !== url) setGesture(null);
  const range = timeRangeOf(gesture?.params ?? params, now);
  const span = range.to - range.from;
  const showRange = (newRange: TimeRange) => navigate(trendUrl({ ...params, ...toTimeParams(newRange, now) }));
  // In live mode, zoom around the right edge, so that the newest values stay in view.
  const zoom: ZoomHandler = (factor, position) => setGesture((previous) => ({ startUrl: url, params: { ...params, ...toTimeParams(zoomAndPan(timeRangeOf(previous?.params ?? params, now), factor, to ? position : 1), now) } }));
  useEffect(() => {
    const timer = gesture ? window.setTimeout(() => navigate(trendUrl(gesture.params)), GESTURE_END_MS) : 0;
    return () => window.clearTimeout(timer);
  }, [gesture]);
  // The link of a recent alarm has an end time in the future. Switch to live mode, or the chart would stop at that time.
  const liveUrl = to > now && trendUrl({ ...params, ...toTimeParams(range, now) });
  useEffect(() => void (liveUrl && location.replace(liveUrl)), [liveUrl]);

  const { value, failure, isCurrent } = useTrendLines(params, calls);
  const lines = (value?.lines ?? []).filter((line, index) => line.field === fields[index]);
  const [firstLine] = lines;
  // The fraction of the range that has not been loaded yet.
  const missingFraction = isCurrent && firstLine ? Math.max(0, ...lines.map(({ loadedRange }) => loadedRange.from - range.from)) / span : 1;
  const isLoading = !isCurrent || !value || (!value.complete && missingFraction > 0);
  const history = usePastAlarms(calls, thing, range.from, url);
  const alarms = history.alarms.filter((alarm) => isDuring(alarm, range));
  const isStalled = firstLine && !isLoading && (failure !== undefined || now - firstLine.loadedRange.to > STALE_AFTER_MS);

  // Fetches one page of the CSV export. The cursor `next` is the time back to which the previous page reached.
  const fetchCsvPage: PageFetcher = async (next) => {
    const end = Number(next ?? range.to);
    const parts = [];
    for (const name of fields) parts.push({ ...(await calls.trend({ service, by, thing, field: name, from: range.from, to: end, exact: true, step: 1 })), field: name });
    const { rows, reached } = csvPage(thing || service, parts);
    return { rows, next: reached > range.from ? String(reached) : null };
  };
  return (
    <section className="trend" aria-busy={isLoading}>
      <TimeBar range={range} isLive={!to} canZoom onChange={showRange} now={now}>{children}</TimeBar>
      <div className="chart-sheet">
        <h2>
          {escapeHidden(`${thing || service}, ${field}`)}{" "}
          <small className={isStalled && !to ? "bad" : "quiet"}>{texts.inZone(to ? texts.historyMode : isStalled ? texts.stalled(format.eventTime(firstLine.loadedRange.to)) : screen.live(format.timeOfDay(now)), zoneName())}</small>
        </h2>
        {isLoading && <progress aria-label={texts.loadingLog} value={1 - missingFraction} />}
        {failure && <p className="bad" role="alert">{failure}</p>}
        <TrendChart
          lines={lines}
          range={range}
          alarms={alarms.filter(({ trend }) => trend?.service === service && fields.map(fieldOf).includes(fieldOf(trend.field)))}
          isLoading={isLoading}
          onZoom={zoom}
          onSelect={(start, end) => showRange({ from: range.from + start * span, to: range.from + end * span })}
        />
        <TrendLegend params={params} lines={lines} range={range} isLoading={isLoading} calls={calls} now={now}>
          <span className="quiet">
            {alarms.length === 0 && (history.failure || !history.complete || history.reached !== undefined && history.reached > (firstLine?.oldest ?? 0) ? <>{texts.alarmsInRange}: <HistoryStatus {...history} alarms={alarms} /></> : texts.noAlarmsInRange)}{" "}
            {firstLine && texts.logReachesBack(format.dateTime(firstLine.oldest))}
          </span>
          <SaveResults fetchPage={fetchCsvPage} fileName={`${thing || service} ${field}.csv`} label={screen.download} header={CSV_HEADER} />
        </TrendLegend>
      </div>
      <div className="chart-sheet beside">
        <div tabIndex={0}>
          {raisedAlarms}
          {alarms.length > 0 && <h2>{texts.alarmsInRange}</h2>}
          {alarms.length > 0 && <PastAlarms {...history} alarms={alarms} now={now} />}
        </div>
      </div>
    </section>
  );
}

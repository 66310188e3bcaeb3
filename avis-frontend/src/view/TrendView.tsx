import { useEffect, useState, type ReactNode } from "react";
import type { PageFetcher } from "../api/results";
import { HOUR_MS, CHART_SPANS_MS } from "../model/curve";
import { isDuring } from "../model/pastAlarms";
import { escapeHidden } from "../model/safeText";
import { CSV_HEADER, csvPage, fieldOf, fieldsOf, zoomAndPan, timeRangeOf, toTimeParams, trendUrl, type TimeRange, type TrendParams } from "../model/trend";
import { useWords } from "../words";
import { toPlantIso, parseLocalInput, zoneName } from "../words/plantTime";
import { PastAlarms } from "./AlarmHistory";
import { navigate } from "./route";
import { SaveResults } from "./SaveResults";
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
  /** The links back to the previous views. */
  children?: ReactNode;
}

/**
 * Charts up to four tags (measured fields) of a machine on one time axis, with its alarms. All state is in the URL (`params`), so that
 * users can share the view. A `to` of 0 means live mode, in which the chart follows the present.
 */
export default function TrendView({ params, calls, now, children }: TrendViewProps) {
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
  const history = usePastAlarms(calls, thing, range.from, undefined, url);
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
  // A button that zooms by `factor` and pans by the fraction `shift`. In live mode, it zooms around the right edge instead of the centre.
  const moveButton = (name: "earlier" | "later" | "zoomIn" | "zoomOut", sign: string, factor: number, shift: number) => (
    <button type="button" aria-label={texts[name]} title={texts[name]} onClick={() => showRange(zoomAndPan(range, factor, to ? 0.5 : 1, shift))}>{sign}</button>
  );
  return (
    <section className="trend" aria-busy={isLoading}>
      <div className="moves">
        {children}
        <p className="presets">
          {[HOUR_MS / 4, ...CHART_SPANS_MS].map((presetSpan, index) => (
            <button key={presetSpan} type="button" aria-pressed={presetSpan === span} onClick={() => showRange({ from: range.to - presetSpan, to: range.to })}>{texts.presets[index]}</button>
          ))}
        </p>
        <div className="times">
          {moveButton("earlier", "‹", 1, -0.5)}
          <RangePicker key={url} range={range} onSubmit={(typedRange) => showRange({ ...typedRange, to: Math.min(typedRange.to, now) })} now={now} />
          {moveButton("later", "›", 1, 0.5)}
        </div>
        {moveButton("zoomOut", "−", 2, 0)}
        {moveButton("zoomIn", "+", 0.5, 0)}
        <button type="button" disabled={!to} onClick={() => showRange({ from: now - span, to: now })}>{texts.goLive}</button>
      </div>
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
        <TrendLegend params={params} lines={lines} range={range} calls={calls} now={now}>
          {firstLine && <span className="quiet">{texts.logReachesBack(format.dateTime(firstLine.oldest))}</span>}
          <SaveResults fetchPage={fetchCsvPage} fileName={`${thing || service} ${field}.csv`} label={screen.download} header={CSV_HEADER} />
        </TrendLegend>
      </div>
      <div className="chart-sheet">
        <h2>{texts.alarmsInRange}</h2>
        <PastAlarms {...history} alarms={alarms} reached={(history.reached ?? 0) > range.from ? history.reached : undefined} now={now} />
      </div>
    </section>
  );
}

/** Shows the range, and opens a form to type another one. */
function RangePicker({ range, onSubmit, now }: { range: TimeRange; onSubmit: (range: TimeRange) => void; now: number }) {
  const { trend: texts, screen, format } = useWords();
  const [input, setInput] = useState<Record<keyof TimeRange, string> | null>(null);
  const toInputValue = (at: number) => toPlantIso(at).slice(0, 16);
  // The argument `true` marks the end of a range. If a time occurs twice because of daylight saving time, the end uses the later
  // occurrence.
  const [from, to] = [parseLocalInput(input?.from ?? ""), parseLocalInput(input?.to ?? "", true)];
  const submit = () => {
    setInput(null);
    onSubmit({ from, to });
  };
  return (
    <>
      <button type="button" className="range" aria-expanded={input !== null} onClick={() => setInput(input ? null : { from: toInputValue(range.from), to: toInputValue(range.to) })}>
        {screen.range(format.dateTime(range.from), format.dateTime(range.to))}
      </button>
      {input && (
        <form action={submit}>
          {(["from", "to"] as const).map((end) => (
            <label key={end}>
              {texts[end]} <input type="datetime-local" required value={input[end]} onChange={({ target }) => setInput({ ...input, [end]: target.value })} />
            </label>
          ))}
          {from < Math.min(to, now) ? <button>{texts.show}</button> : <span className="bad">{texts.wrongRange}</span>}
        </form>
      )}
    </>
  );
}

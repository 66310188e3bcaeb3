import { useEffect, useState, type ReactNode } from "react";
import type { ResultPages } from "../api/results";
import { HOUR, SPANS } from "../model/curve";
import { isDuring } from "../model/pastAlarms";
import { visible } from "../model/readable";
import { CSV_HEADER, csvPage, fieldOf, fieldsOf, zoomAndPan, rangeIn, timesFor, toTrend, type TimeRange, type TrendAddress } from "../model/trend";
import { useWords } from "../words";
import { plantIso, typedTime, zoneName } from "../words/plantTime";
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
const STALE_MS = 20_000;

interface TrendViewProps {
  address: TrendAddress;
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
export default function TrendView({ address, calls, now, children }: TrendViewProps) {
  const { trend: texts, screen, format } = useWords();
  const { service, by, thing, field, to = 0 } = address;
  const fields = fieldsOf(address);
  const url = toTrend(address);
  // The range during a zoom gesture, before it is written to the URL.
  const [gesture, setGesture] = useState<{ on: string; times: TrendAddress } | null>(null);
  if (gesture && gesture.on !== url) setGesture(null);
  const range = rangeIn(gesture?.times ?? address, now);
  const span = range.to - range.from;
  const show = (times: TimeRange) => navigate(toTrend({ ...address, ...timesFor(times, now) }));
  // Zooming at the present keeps the newest values in view.
  const zoom: ZoomHandler = (factor, place) => setGesture((last) => ({ on: url, times: { ...address, ...timesFor(zoomAndPan(rangeIn(last?.times ?? address, now), factor, to ? place : 1), now) } }));
  useEffect(() => {
    const timer = gesture ? window.setTimeout(() => navigate(toTrend(gesture.times)), GESTURE_END_MS) : 0;
    return () => window.clearTimeout(timer);
  }, [gesture]);
  // The link of a recent alarm has an end time in the future. Switch to live mode, or the chart would stop at that time.
  const liveUrl = to > now && toTrend({ ...address, ...timesFor(range, now) });
  useEffect(() => void (liveUrl && location.replace(liveUrl)), [liveUrl]);

  const { value, failure, current } = useTrendLines(address, calls);
  const lines = (value?.lines ?? []).filter((line, place) => line.field === fields[place]);
  const [first] = lines;
  // The fraction of the range that has not been loaded yet.
  const missingShare = current && first ? Math.max(0, ...lines.map(({ read }) => read.from - range.from)) / span : 1;
  const busy = !current || !value || (!value.complete && missingShare > 0);
  const history = usePastAlarms(calls, thing, range.from, undefined, url);
  const alarms = history.alarms.filter((alarm) => isDuring(alarm, range));
  const stale = first && !busy && (failure !== undefined || now - first.read.to > STALE_MS);

  // Fetches one page of the CSV export. The cursor `next` is the time back to which the previous page reached.
  const pages: ResultPages = async (next) => {
    const end = Number(next ?? range.to);
    const parts = [];
    for (const name of fields) parts.push({ ...(await calls.trend({ service, by, thing, field: name, from: range.from, to: end, exact: true, step: 1 })), field: name });
    const { rows, reached } = csvPage(thing || service, parts);
    return { rows, next: reached > range.from ? String(reached) : null };
  };
  const moveButton = (name: "earlier" | "later" | "zoomIn" | "zoomOut", sign: string, factor: number, shift: number) => (
    <button type="button" aria-label={texts[name]} title={texts[name]} onClick={() => show(zoomAndPan(range, factor, to ? 0.5 : 1, shift))}>{sign}</button>
  );
  return (
    <section className="trend" aria-busy={busy}>
      <div className="moves">
        {children}
        <p className="presets">
          {[HOUR / 4, ...SPANS].map((one, place) => (
            <button key={one} type="button" aria-pressed={one === span} onClick={() => show({ from: range.to - one, to: range.to })}>{texts.presets[place]}</button>
          ))}
        </p>
        <div className="times">
          {moveButton("earlier", "‹", 1, -0.5)}
          <RangePicker key={url} range={range} show={(typed) => show({ ...typed, to: Math.min(typed.to, now) })} now={now} />
          {moveButton("later", "›", 1, 0.5)}
        </div>
        {moveButton("zoomOut", "−", 2, 0)}
        {moveButton("zoomIn", "+", 0.5, 0)}
        <button type="button" disabled={!to} onClick={() => show({ from: now - span, to: now })}>{texts.goLive}</button>
      </div>
      <div className="chart-sheet">
        <h2>
          {visible(`${thing || service}, ${field}`)}{" "}
          <small className={stale && !to ? "bad" : "quiet"}>{texts.inZone(to ? texts.past : stale ? texts.stalled(format.when(first.read.to)) : screen.live(format.seconds(now)), zoneName())}</small>
        </h2>
        {busy && <progress aria-label={texts.reading} value={1 - missingShare} />}
        {failure && <p className="bad" role="alert">{failure}</p>}
        <TrendChart
          lines={lines}
          range={range}
          alarms={alarms.filter(({ trend }) => trend?.service === service && fields.map(fieldOf).includes(fieldOf(trend.field)))}
          busy={busy}
          zoom={zoom}
          select={(start, end) => show({ from: range.from + start * span, to: range.from + end * span })}
        />
        <TrendLegend address={address} lines={lines} range={range} calls={calls} now={now}>
          {first && <span className="quiet">{texts.reach(format.moment(first.oldest))}</span>}
          <SaveResults pages={pages} name={`${thing || service} ${field}.csv`} label={screen.download} header={CSV_HEADER} />
        </TrendLegend>
      </div>
      <div className="chart-sheet">
        <h2>{texts.alarmsNow}</h2>
        <PastAlarms {...history} alarms={alarms} reached={(history.reached ?? 0) > range.from ? history.reached : undefined} now={now} />
      </div>
    </section>
  );
}

/** Shows the range, and opens a form to type another one. */
function RangePicker({ range, show, now }: { range: TimeRange; show: (range: TimeRange) => void; now: number }) {
  const { trend: texts, screen, format } = useWords();
  const [typed, setTyped] = useState<Record<keyof TimeRange, string> | null>(null);
  const local = (at: number) => plantIso(at).slice(0, 16);
  // The argument `true` marks the end of a range, which takes the later instant in a repeated hour.
  const [from, to] = [typedTime(typed?.from ?? ""), typedTime(typed?.to ?? "", true)];
  const submit = () => {
    setTyped(null);
    show({ from, to });
  };
  return (
    <>
      <button type="button" className="range" aria-expanded={typed !== null} onClick={() => setTyped(typed ? null : { from: local(range.from), to: local(range.to) })}>
        {screen.range(format.moment(range.from), format.moment(range.to))}
      </button>
      {typed && (
        <form action={submit}>
          {(["from", "to"] as const).map((end) => (
            <label key={end}>
              {texts[end]} <input type="datetime-local" required value={typed[end]} onChange={({ target }) => setTyped({ ...typed, [end]: target.value })} />
            </label>
          ))}
          {from < Math.min(to, now) ? <button>{texts.show}</button> : <span className="bad">{texts.wrongRange}</span>}
        </form>
      )}
    </>
  );
}

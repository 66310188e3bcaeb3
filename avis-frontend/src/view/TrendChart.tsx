import type { CurvePoint } from "@aion/page";
import { INTERVALS, timeTicks, valueAxis } from "../model/axes";
import { gapsOf } from "../model/curve";
import type { PastAlarm } from "../model/pastAlarms";
import { visible } from "../model/readable";
import { isBoolean, limitsOf, type TimeRange } from "../model/trend";
import { hasStates, pointAt, runsOf, statesOf, statisticsOf, type TrendLine } from "../model/trendLine";
import { useWords, type Words } from "../words";
import { useGestures, type ZoomHandler } from "./useGestures";
import { useSize } from "./useSize";

const [TOP, BOTTOM, LANE, CHAR_WIDTH] = [28, 46, 36, 9];

interface TrendChartProps {
  lines: readonly TrendLine[];
  range: TimeRange;
  /** The alarms whose periods are shaded. */
  alarms: readonly PastAlarm[];
  /** Whether the values are still loading. */
  busy: boolean;
  zoom: ZoomHandler;
  select: (from: number, to: number) => void;
}

const stateText = (state: string, { screen }: Words) => (isBoolean(state) ? screen[state === "true" ? "on" : "off"] : visible(state));

/**
 * Draws the history of a machine's tags (measured fields). Numeric tags are lines, with one axis per unit. Tags with text or boolean values
 * ("states") are lanes below them. Shows limits and gaps only for the first tag.
 */
export function TrendChart(props: TrendChartProps) {
  const { lines, range, alarms, busy } = props;
  const words = useWords();
  const { format, screen } = words;
  const { frame, width, height } = useSize();
  const [first] = lines;
  const limits = first && !hasStates(first) ? (["low", "high"] as const).flatMap((side) => limitsOf(first, side).map((value) => ({ side, value }))) : [];
  // Tags with the same unit share a scale, and a tag without a unit gets its own.
  const series = lines.map((line, index) => ({ line, pen: `pen-${index}`, scale: line.unit || index, numbers: statisticsOf(line, range) }));
  const lanes = series.filter(({ line }) => hasStates(line));
  const axes = [...new Set(series.filter(({ numbers }) => numbers).map(({ scale }) => scale))].map((scale) => {
    const own = series.filter((one) => one.scale === scale && one.numbers);
    const values = own.flatMap(({ line, numbers }) => [numbers?.min ?? 0, numbers?.max ?? 0, ...(line === first ? limits.map(({ value }) => value) : [])]);
    const axis = valueAxis(values, words.language);
    const unit = visible(own[0]?.line.unit ?? "");
    return { ...axis, own, unit, size: 10 + CHAR_WIDTH * Math.max(2, Math.min(6, unit.length), ...axis.labels.map(({ length }) => length)) };
  });
  // Returns the total width of the first `count` axes on one side (0 is left, 1 is right). Axes alternate between the sides.
  const inset = (side: number, count = axes.length) => axes.slice(0, count).reduce((sum, { size }, index) => sum + (index % 2 === side ? size : 0), 0);
  const box = { left: inset(0) || 24, top: TOP, width: Math.max(1, width - (inset(0) || 24) - (inset(1) || 24)), height: Math.max(1, height - TOP - BOTTOM) };
  const lane = axes.length > 0 ? LANE : Math.min(3 * LANE, box.height / lanes.length);
  const plotHeight = box.height - lanes.length * lane;
  const x = (at: number) => ((at - range.from) / (range.to - range.from)) * box.width;
  const xExtent = (from: number, to: number) => ({ x: Math.max(0, x(from)), width: Math.max(2, x(Math.min(to, range.to)) - Math.max(0, x(from))) });
  const { step, ticks } = timeTicks(range, Math.max(3, box.width / 95));
  // The text for screen readers.
  const summaries = series.map(({ line, numbers }) => {
    const states = hasStates(line) && [...new Set(statesOf(line).map(({ state }) => stateText(state, words)))].slice(0, 10).join(", ");
    return `${visible(line.field)}: ${numbers ? screen.between(format.measure(numbers.min), format.measure(numbers.max)) : states || screen.noValues}`;
  });
  return (
    <div ref={frame} className="curve" role="img" aria-label={summaries.join("; ") || words.loading}>
      <svg width={width} height={height}>
        <g transform={`translate(${box.left} ${TOP})`}>
          {ticks.map((at, index) => {
            const [time, offset] = (step < 60_000 ? format.seconds(at) : format.clock(at, at)).split(" ");
            return (
              <g key={at} transform={`translate(${Math.round(x(at))} ${box.height})`} textAnchor="middle">
                <path className="grid" d={`M0 6V${-box.height}`} />
                <text y={22}>{time}</text>
                <text y={40}>{offset ?? (format.day(at) !== format.day(ticks[index - 1] ?? Number.NaN) && format.day(at))}</text>
              </g>
            );
          })}
          {axes[0]?.labels.map((_, row) => <path key={row} className="grid" d={`M0 ${(plotHeight * row) / INTERVALS}h${box.width}`} />)}
          {axes.map(({ labels, unit, own }, index) => (
            <g key={index} className={axes.length > 1 ? own[0]?.pen : undefined} textAnchor={index % 2 ? "start" : "end"} transform={`translate(${index % 2 ? box.width + 8 + inset(1, index) : -8 - inset(0, index)})`}>
              <text y={-14}>{unit}</text>
              {labels.map((label, row) => <text key={row} y={plotHeight * (1 - row / INTERVALS) + 5}>{label}</text>)}
            </g>
          ))}
          <svg width={box.width} height={box.height}>
            {first && gapsOf(first).filter(({ from, to }) => xExtent(from, to).width > 20).map(({ from, to }) => (
              <g key={from}>
                <rect className="outage" {...xExtent(from, to)} height={box.height} />
                <text textAnchor="end" transform={`translate(${x(to) - xExtent(from, to).width / 2 + 5} 12) rotate(-90)`}>{screen.gap(format.lasting(to - from))}</text>
              </g>
            ))}
            <g className="alarmed">{alarms.map(({ id, since, until }) => <rect key={id} {...xExtent(since, until)} height={box.height} />)}</g>
            {axes.flatMap(({ own, placeOf }) =>
              own.map(({ line, pen }) => {
                const y = (value: number) => 1 + (plotHeight - 2) * (1 - placeOf(value));
                return (
                  <g key={pen} className={pen}>
                    <NumericLine line={line} x={x} y={y} />
                    {line === first && limits.map(({ side, value }) => (
                      <g key={side + value} className="limit">
                        <path d={`M0 ${y(value)}h${box.width}`} />
                        <text x={8} y={y(value) + (y(value) < 20 ? 16 : -6)}>{words.trend.limitsAre(side === "low" ? [value] : [], side === "high" ? [value] : [])}</text>
                      </g>
                    ))}
                  </g>
                );
              }),
            )}
            {lanes.map(({ line, pen }, row) =>
              statesOf(line).filter(({ to }) => to >= range.from).map(({ state, from, to }, index) => (
                <svg key={`${row} ${index}`} className={`lane ${pen}`} {...xExtent(from, to)} y={plotHeight + row * lane + 8} height={lane - 8}>
                  {state !== "false" && <rect width="100%" height="100%" opacity={0.2} />}
                  <path d={state === "false" ? `M1 0V${lane - 9}H${box.width}` : `M1 ${lane}V1H${box.width}`} />
                  {x(to) - x(from) > 30 && <text x={8} y={lane / 2 + 1}>{stateText(state, words)}</text>}
                </svg>
              )),
            )}
          </svg>
          {axes.length + lanes.length === 0 && <text x={box.width / 2} y={box.height / 2} textAnchor="middle">{busy ? words.loading : screen.noValues}</text>}
        </g>
      </svg>
      <Cursor {...props} box={box} />
    </div>
  );
}

/** Draws the mean as a line, on a band from minimum to maximum. The band's outline keeps a short peak visible. */
function NumericLine({ line, x, y }: { line: TrendLine; x: (at: number) => number; y: (value: number) => number }) {
  // A `held` value applies until the next one, so it gets a second corner there, which forms a step. Skip that corner within one pixel,
  // where it would be invisible.
  const corners = (run: CurvePoint[], value: "min" | "mean" | "max") =>
    run.flatMap((point, index) => (line.held && x((run[index + 1] ?? point).at) - x(point.at) > 1 ? [point, run[index + 1] ?? point] : [point]).map(({ at }) => `${x(at).toFixed(1)} ${y(point[value]).toFixed(1)}`));
  // A run is a stretch without gaps. A run of one point is drawn as a small square, since it has no line.
  const runs = runsOf(line);
  return (
    <>
      <path className="band" d={runs.map((run) => `M${[...corners(run, "max"), ...corners(run, "min").reverse()].join("L")}z`).join("")} />
      <path className="mean" d={runs.map((run) => `M${corners(run, "mean").join("L")}${run.length > 1 ? "h0" : "m-1-1h2v2h-2z"}`).join("")} />
    </>
  );
}

/** Shows the values under the pointer. It is a separate overlay, so that moving the pointer does not redraw the lines. */
function Cursor({ lines, range, zoom, select, box }: TrendChartProps & { box: { width: number } }) {
  const words = useWords();
  const { measure, stamp } = words.format;
  const { cursor, pressed, handlers } = useGestures(zoom, select);
  const span = range.to - range.from;
  // `cursor` and `dragStart` are fractions of the width.
  const time = range.from + (cursor ?? 0) * span;
  const textOf = (line: TrendLine) => {
    // Allow a distance of 6 pixels, converted to time.
    const point = pointAt(line, time, (6 * span) / box.width);
    if (typeof point?.state === "string") return stateText(point.state, words);
    return point ? `${measure(point.mean)} ${visible(line.unit)} ${point.max > point.min ? `(${words.screen.range(measure(point.min), measure(point.max))})` : ""}` : words.screen.noValue;
  };
  return (
    <div className="pointing" style={box} {...handlers}>
      {cursor !== null && (
        <>
          <i style={{ left: Math.min(cursor, pressed ?? 1) * box.width, width: Math.abs(cursor - (pressed ?? cursor)) * box.width }} />
          <p style={cursor < 0.5 ? { left: cursor * box.width } : { right: (1 - cursor) * box.width }}>
            {stamp(time)}
            {lines.map((line, index) => <b key={index} className={`pen-${index}`}>{textOf(line)}</b>)}
          </p>
        </>
      )}
    </div>
  );
}

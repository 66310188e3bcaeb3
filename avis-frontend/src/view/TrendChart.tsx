import type { CurvePoint } from "@aion/page";
import { AXIS_INTERVALS, placeLabels, timeTicks, valueAxis } from "../model/axes";
import { gapsOf } from "../model/curve";
import type { PastAlarm } from "../model/pastAlarms";
import { escapeHidden } from "../model/safeText";
import { sharesOf } from "../model/states";
import { fieldOf, labelledLimitsOf, type TimeRange } from "../model/trend";
import { endOf, hasStates, pointAt, runsOf, statisticsOf, type TrendLine } from "../model/trendLine";
import { useWords } from "../words";
import { StateLane, stateText } from "./States";
import { useGestures, type ZoomHandler } from "./useGestures";
import { useSize } from "./useSize";

const [TOP_MARGIN_PX, BOTTOM_MARGIN_PX, LANE_HEIGHT_PX, CHAR_WIDTH_PX] = [24, 42, 28, 9];

interface TrendChartProps {
  lines: readonly TrendLine[];
  range: TimeRange;
  /** The alarms whose periods are shaded. */
  alarms: readonly PastAlarm[];
  /** Whether the values are still loading. */
  isLoading: boolean;
  onZoom: ZoomHandler;
  onSelect: (from: number, to: number) => void;
}

/**
 * Draws the history of a machine's tags (measured fields). Numeric tags are lines, with one axis per unit. Tags with text or boolean values
 * ("states") are lanes below them. Shows limits and gaps only for the first tag.
 */
export function TrendChart(props: TrendChartProps) {
  const { lines, range, alarms, isLoading } = props;
  const words = useWords();
  const { format, screen } = words;
  const { measureRef, width, height } = useSize();
  const [firstLine] = lines;
  // An alarm's link puts the alarm in the middle. Its limit may have been edited since, or may come from a field.
  const distanceOf = ({ since }: PastAlarm) => Math.abs(since - (range.from + range.to) / 2);
  const [nearestAlarm] = alarms.filter(({ limit, trend }) => limit && fieldOf(trend?.field ?? "") === fieldOf(firstLine?.field ?? "")).sort((a, b) => distanceOf(a) - distanceOf(b));
  const limits = firstLine && !hasStates(firstLine) ? labelledLimitsOf(firstLine, nearestAlarm?.limit) : [];
  // Tags with the same unit share a scale, and a tag without a unit gets its own.
  const series = lines.map((line, index) => ({ line, colourClass: `pen-${index}`, scale: line.unit || index, statistics: statisticsOf(line, range) }));
  const lanes = series.filter(({ line }) => hasStates(line));
  const axes = [...new Set(series.filter(({ statistics }) => statistics).map(({ scale }) => scale))].map((scale) => {
    const axisSeries = series.filter((entry) => entry.scale === scale && entry.statistics);
    const values = axisSeries.flatMap(({ line, statistics }) => [statistics?.min ?? 0, statistics?.max ?? 0, ...(line === firstLine ? limits.map(({ value }) => value) : [])]);
    const axis = valueAxis(values, words.language);
    const unit = escapeHidden(axisSeries[0]?.line.unit ?? "");
    // The axis is as wide as its longest label, or its unit up to 6 characters.
    return { ...axis, axisSeries, unit, axisWidth: 10 + CHAR_WIDTH_PX * Math.max(2, Math.min(6, unit.length), ...axis.labels.map(({ length }) => length)) };
  });
  // Returns the total width of the first `count` axes on one side (0 is left, 1 is right). Axes alternate between the sides.
  const axesWidth = (side: number, count = axes.length) => axes.slice(0, count).reduce((sum, { axisWidth }, index) => sum + (index % 2 === side ? axisWidth : 0), 0);
  const plotArea = { left: axesWidth(0) || 24, top: TOP_MARGIN_PX, width: Math.max(1, width - (axesWidth(0) || 24) - (axesWidth(1) || 24)), height: Math.max(1, height - TOP_MARGIN_PX - BOTTOM_MARGIN_PX) };
  const laneHeight = axes.length > 0 ? LANE_HEIGHT_PX : Math.min(3 * LANE_HEIGHT_PX, plotArea.height / lanes.length);
  const plotHeight = plotArea.height - lanes.length * laneHeight;
  const x = (at: number) => ((at - range.from) / (range.to - range.from)) * plotArea.width;
  const xExtent = (from: number, to: number) => ({ x: Math.max(0, x(from)), width: Math.max(2, x(Math.min(to, range.to)) - Math.max(0, x(from))) });
  const y = (fraction: number) => 1 + (plotHeight - 2) * (1 - fraction);
  const limitAxis = axes.find(({ axisSeries }) => axisSeries[0]?.line === firstLine);
  const limitLabels = limitAxis ? placeLabels(limits, (value) => y(limitAxis.fractionOf(value)), CHAR_WIDTH_PX) : [];
  const limitsLeft = Math.max(...limitLabels.map(({ right }) => right)) + 4;
  const { step, ticks } = timeTicks(range, Math.max(3, plotArea.width / 95));
  // The text for screen readers.
  const summaries = series.map(({ line, statistics }) => {
    const states = hasStates(line) && sharesOf(line, range).slice(0, 10).map(({ state }) => stateText(state, words)).join(", ");
    return `${escapeHidden(line.field)}: ${statistics ? screen.between(format.measurement(statistics.min, statistics), format.measurement(statistics.max, statistics)) : states || screen.noValues}`;
  });
  // The plot of the numbers takes at least half the window's height.
  const minHeight = `calc(50vh + ${TOP_MARGIN_PX + BOTTOM_MARGIN_PX + (axes.length > 0 ? lanes.length * LANE_HEIGHT_PX : 0)}px)`;
  return (
    <div ref={measureRef} className="curve" style={{ minHeight }} role="img" aria-label={(!isLoading && summaries.join("; ")) || words.loading}>
      <svg width={width} height={height}>
        <g transform={`translate(${plotArea.left} ${TOP_MARGIN_PX})`}>
          {ticks.map((at, index) => {
            // `offset` is the UTC offset, which follows only a time that occurs twice because of daylight saving time.
            const [time, offset] = (step < 60_000 ? format.timeOfDay(at) : format.timeOrDate(at, at)).split(" ");
            return (
              <g key={at} transform={`translate(${Math.round(x(at))} ${plotArea.height})`} textAnchor="middle">
                <path className="grid" d={`M0 6V${-plotArea.height}`} />
                <text y={20}>{time}</text>
                <text y={37}>{offset ?? (format.day(at) !== format.day(ticks[index - 1] ?? Number.NaN) && format.day(at))}</text>
              </g>
            );
          })}
          {axes[0]?.labels.map((_, row) => <path key={row} className="grid" d={`M0 ${(plotHeight * row) / AXIS_INTERVALS}h${plotArea.width}`} />)}
          {axes.map(({ labels, unit, axisSeries }, index) => (
            <g key={index} className={axes.length > 1 ? axisSeries[0]?.colourClass : undefined} textAnchor={index % 2 ? "start" : "end"} transform={`translate(${index % 2 ? plotArea.width + 8 + axesWidth(1, index) : -8 - axesWidth(0, index)})`}>
              <text y={-12}>{unit}</text>
              {labels.map((label, row) => <text key={row} y={plotHeight * (1 - row / AXIS_INTERVALS) + 5}>{label}</text>)}
            </g>
          ))}
          <svg width={plotArea.width} height={plotArea.height}>
            {firstLine && gapsOf(firstLine).filter(({ from, to }) => xExtent(from, to).width > 20).map(({ from, to }) => (
              <g key={from}>
                <rect className="outage" {...xExtent(from, to)} height={plotArea.height} />
                <text textAnchor="end" transform={`translate(${x(to) - xExtent(from, to).width / 2 + 5} 12) rotate(-90)`}>{screen.gap(format.duration(to - from))}</text>
              </g>
            ))}
            <g className="alarmed">{alarms.map(({ id, since, until }) => <rect key={id} {...xExtent(since, until)} height={plotArea.height} />)}</g>
            {axes.flatMap(({ axisSeries, fractionOf }) => axisSeries.map(({ line, colourClass }) => <g key={colourClass} className={colourClass}><NumericLine line={line} x={x} y={(value) => y(fractionOf(value))} /></g>))}
            {lanes.map(({ line, colourClass }, row) => (
              <g key={colourClass} className={`lane ${colourClass}`} transform={`translate(0 ${plotHeight + row * laneHeight + 6})`}>
                <StateLane line={line} range={range} width={plotArea.width} height={laneHeight - 6} />
              </g>
            ))}
          </svg>
          {limitLabels.map((limit) => (
            <g key={limit.label} className="limit">
              <path d={`M${limitsLeft} ${limit.y - 5}H${plotArea.width}`} />
              <text x={limit.x} y={limit.y}>{limit.label}</text>
            </g>
          ))}
          {/* The mark beside a lane has the colour of its tag in the legend. */}
          {lanes.map(({ colourClass }, row) => <rect key={colourClass} className={colourClass} x={-20} y={plotHeight + (row + 0.5) * laneHeight + 2} width={16} height={3} />)}
          {axes.length + lanes.length === 0 && <text x={plotArea.width / 2} y={plotArea.height / 2} textAnchor="middle">{isLoading ? words.loading : screen.noValues}</text>}
        </g>
      </svg>
      <Cursor {...props} plotArea={plotArea} />
    </div>
  );
}

/** Draws the mean as a line, on a band from minimum to maximum. The band's outline keeps a short peak visible. */
function NumericLine({ line, x, y }: { line: TrendLine; x: (at: number) => number; y: (value: number) => number }) {
  // If `line.held` is set, each value applies until the next point. The path then gets an extra corner at that point's time, which forms a
  // step. The corner is skipped if the two points are at most one pixel apart.
  const corners = (run: CurvePoint[], value: "min" | "mean" | "max") =>
    run.flatMap((point, index) => {
      const end = run[index + 1]?.at ?? endOf(point);
      return (line.held && x(end) - x(point.at) > 1 ? [point.at, end] : [point.at]).map((at) => `${x(at).toFixed(1)} ${y(point[value]).toFixed(1)}`);
    });
  // A run is a stretch without gaps. A run of one point is drawn as a small square, since it has no line.
  const runs = runsOf(line);
  return (
    <>
      <path className="band" d={runs.map((run) => `M${[...corners(run, "max"), ...corners(run, "min").reverse()].join("L")}z`).join("")} />
      <path className="mean" d={runs.map((run) => `M${corners(run, "mean").join("L")}${corners(run, "mean").length > 1 ? "h0" : "m-1-1h2v2h-2z"}`).join("")} />
    </>
  );
}

/** Shows the values under the pointer. It is a separate overlay, so that moving the pointer does not redraw the lines. */
function Cursor({ lines, range, onZoom, onSelect, plotArea }: TrendChartProps & { plotArea: { width: number } }) {
  const words = useWords();
  const { timestamp } = words.format;
  const { cursor, dragStart, handlers } = useGestures(onZoom, onSelect);
  const span = range.to - range.from;
  // `cursor` and `dragStart` are fractions of the width.
  const time = range.from + (cursor ?? 0) * span;
  const textOf = (line: TrendLine) => {
    // Allow a distance of 6 pixels, converted to time.
    const tolerance = (6 * span) / plotArea.width;
    const point = pointAt(line, time, tolerance);
    if (typeof point?.state === "string") {
      // Also name the short states in the bar under the pointer, which nobody could hit exactly.
      const near = line.points.filter((other) => other === point || (Math.abs(other.at - time) <= tolerance / 2 && (other.duration ?? 0) <= tolerance / 2));
      return [...new Set(near.flatMap(({ state, states }) => (states ? Object.keys(states) : (state ?? []))))].map((state) => stateText(state, words)).join(", ");
    }
    const statistics = point && statisticsOf(line, range);
    const measurement = (value: number) => words.format.measurement(value, statistics);
    return point ? `${measurement(point.mean)} ${escapeHidden(line.unit)} ${point.max > point.min ? `(${words.screen.range(measurement(point.min), measurement(point.max))})` : ""}` : words.screen.noValue;
  };
  return (
    <div className="pointing" style={plotArea} {...handlers}>
      {cursor !== null && (
        <>
          <i style={{ left: Math.min(cursor, dragStart ?? 1) * plotArea.width, width: Math.abs(cursor - (dragStart ?? cursor)) * plotArea.width }} />
          <p style={cursor < 0.5 ? { left: cursor * plotArea.width } : { right: (1 - cursor) * plotArea.width }}>
            {timestamp(time)}
            {lines.map((line, index) => <b key={index} className={`pen-${index}`}>{textOf(line)}</b>)}
          </p>
        </>
      )}
    </div>
  );
}

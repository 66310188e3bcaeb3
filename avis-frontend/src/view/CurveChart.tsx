import type { Curve, Trend } from "@aion/page";
import { useEffect, useRef, useState } from "react";
import UPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import "../curve.css";
import { columnsOf, extremesOf, gapsOf, HOUR, rangeOf } from "../model/curve";
import { limitsOf } from "../model/trend";
import { useWords, type Words } from "../words";
import { deviceNow } from "../words/plantTime";
import { useMedia } from "./useMedia";
import { useSize } from "./useSize";

interface CurveChartProps {
  /** A field's history (`Curve`), or a machine's logged values with their own limits (`Trend`). Undefined while loading. */
  curve: Curve | Trend | undefined;
  label: string;
  /** An upper limit to draw. Ignored if the curve has its own limits. */
  limit?: number | undefined;
  withTimes: boolean;
}

const limitLines = (curve: Curve | Trend, limit: number | undefined) =>
  "limits" in curve ? { lows: limitsOf(curve, "low"), highs: limitsOf(curve, "high") } : { lows: [], highs: limit === undefined ? [] : [limit] };

/** Draws the mean as a line, over a band from minimum to maximum. Missing values leave a gap in both. */
export default function CurveChart({ curve, label, limit, withTimes }: CurveChartProps) {
  const words = useWords();
  const { frame, width, height } = useSize();
  const plot = useRef<HTMLDivElement>(null);
  const [hoveredAt, setHoveredAt] = useState<number | null>(null);
  // A canvas must be redrawn when the colour scheme changes.
  const dark = useMedia("(prefers-color-scheme: dark)");
  useEffect(() => {
    if (!plot.current || !curve?.points.length || width === 0) return;
    const options = optionsOf(curve, limit, withTimes, getComputedStyle(plot.current), words);
    const setCursor = ({ cursor, data }: UPlot) => setHoveredAt(data[0][cursor.idx ?? -1] ?? null);
    const cursor = { y: false, drag: { x: false, y: false }, points: { show: false } };
    const chart = new UPlot({ ...options, width, height, cursor, hooks: { ...options.hooks, setCursor: [setCursor] } }, columnsOf(curve), plot.current);
    return () => chart.destroy();
  }, [curve, limit, withTimes, width, height, dark, words]);

  const { measure, when } = words.format;
  const at = curve?.points.find((one) => one.at === hoveredAt);
  const extremes = curve && extremesOf(curve);
  const summary = !curve ? words.loading : extremes ? words.screen.between(measure(extremes.min), measure(extremes.max)) : words.screen.noValues;
  return (
    <div ref={frame} className="curve" role="img" aria-label={`${label}: ${summary}`}>
      <div ref={plot} className="plot" />
      {!extremes && <p>{summary}</p>}
      {at && (
        <p>
          {when(at.at)}: {measure(at.mean)} {at.max > at.min && `(${words.screen.range(measure(at.min), measure(at.max))})`}
        </p>
      )}
    </div>
  );
}

/** Builds uPlot's options. The four series are the time, the two edges of the band, and the mean. */
function optionsOf(curve: Curve | Trend, limit: number | undefined, withTimes: boolean, style: CSSStyleDeclaration, { format, screen }: Words): Omit<UPlot.Options, "width" | "height"> {
  const colour = (token: string) => style.getPropertyValue(token);
  const size = parseFloat(style.fontSize);
  const font = `${size}px ${style.fontFamily}`;
  const span = curve.to - curve.from;
  const { lows, highs } = limitLines(curve, limit);
  const limits = [...lows, ...highs];
  const [low, high] = rangeOf(curve, ...limits);
  // A `held` value applies until the next one, so it is drawn as a step.
  const steps = "held" in curve && curve.held && UPlot.paths.stepped && { paths: UPlot.paths.stepped({ align: 1 }) };
  // Omit an axis label that a limit's label would overlap.
  const marks = [low, high].filter((mark) => limits.every((one) => Math.abs(mark - one) > (high - low) / 6)).concat(limits);
  const axis = { font, stroke: colour("--ink-2"), grid: { show: false }, ticks: { show: false } };
  // Outline the band, because a short peak in a long time range would be too thin to see.
  // The hex digits appended to a colour, here and in `bands`, are its opacity.
  const edge = { ...steps, stroke: `${colour("--card")}80`, points: { show: false } };
  const time = span > 24 * HOUR ? format.moment : span < HOUR / 6 ? format.seconds : (at: number) => format.clock(at, at);
  return {
    padding: [size * 1.6, 0, withTimes ? 0 : size, size * (span > 24 * HOUR ? 3.5 : 2.2)],
    legend: { show: false },
    scales: { x: { time: false, range: [curve.from, curve.to] }, y: { range: [low, high] } },
    axes: [
      {
        ...axis,
        show: withTimes,
        size: size * 2.2,
        gap: size * 0.7,
        splits: ({ width }) => (width < size * 40 ? [0, 1] : [0, 0.25, 0.5, 0.75, 1]).map((part) => curve.from + part * span),
        // Label the right end "now" if it is within 15 s, or 1 % of the range, of the current time.
        values: (_chart, splits) => splits.map((at) => (Math.abs(deviceNow() - at) < Math.max(span / 100, 15_000) && at >= curve.to ? screen.now : time(at))),
      },
      { ...axis, side: 1, size: size * 6.5, splits: marks, values: marks.map((mark) => (limits.includes(mark) ? (lows.includes(mark) ? screen.lowLimit : screen.limit)(format.measure(mark)) : format.measure(mark))) },
    ],
    series: [
      {},
      edge,
      edge,
      // A value between two gaps has no line, so it gets a dot.
      { ...steps, stroke: colour("--card"), width: 2, points: { show: false, size: 5, fill: colour("--card"), filter: ({ data }) => isolatedPoints(data[3] ?? []) } },
    ],
    bands: [{ series: [1, 2], fill: `${colour("--card")}40` }],
    hooks: { draw: [(chart) => drawMarks(chart, curve, limit, colour, (length) => screen.gap(format.lasting(length)), size, style.fontFamily)] },
  };
}

/** Returns the indexes of the values that have no neighbour on either side. */
const isolatedPoints = (values: ArrayLike<number | null | undefined>) =>
  Array.from(values).flatMap((value, at) => (typeof value === "number" && typeof values[at - 1] !== "number" && typeof values[at + 1] !== "number" ? [at] : []));

/** Draws the baseline and the limit lines, highlights the values beyond a limit, and labels each gap with its duration. */
function drawMarks(chart: UPlot, curve: Curve | Trend, limit: number | undefined, colour: (token: string) => string, gapLabel: (length: number) => string, size: number, family: string) {
  const { ctx: canvas, bbox: box } = chart;
  const pixel = UPlot.pxRatio;
  const x = (at: number) => chart.valToPos(at, "x", true);
  const y = (value: number) => chart.valToPos(value, "y", true);
  const line = (height: number, token: string, dashes: number[]) => {
    canvas.strokeStyle = colour(token);
    canvas.lineWidth = pixel;
    canvas.setLineDash(dashes.map((dash) => dash * pixel));
    canvas.stroke(new Path2D(`M${box.left} ${Math.round(height) + pixel / 2}h${box.width}`));
  };
  canvas.save();
  line(box.top + box.height, "--line", []);
  const { lows, highs } = limitLines(curve, limit);
  [...lows, ...highs].forEach((one) => line(y(one), "--edge", [5, 4]));
  const [low, high] = [Math.max(...lows), Math.min(...highs)];
  canvas.fillStyle = colour("--bad");
  const barWidth = Math.max(2 * pixel, x(curve.from + curve.step) - x(curve.from));
  const markViolation = (at: number, top: number, bottom: number) => canvas.fillRect(x(at) - barWidth / 2, y(top) - pixel, barWidth, y(bottom) - y(top) + 2 * pixel);
  for (const { at, min, max } of curve.points) {
    if (max > high) markViolation(at, max, Math.max(min, high));
    if (min < low) markViolation(at, Math.min(max, low), min);
  }
  canvas.font = `${size * pixel}px ${family}`;
  canvas.fillStyle = colour("--ink-2");
  canvas.textAlign = "center";
  canvas.textBaseline = "bottom";
  // The right end of the last gap label. A label that would overlap it is skipped.
  let nextLabelX = box.left;
  for (const { from, to } of gapsOf(curve).filter((gap) => x(gap.to) - x(gap.from) > 20 * pixel)) {
    const text = gapLabel(to - from);
    const half = canvas.measureText(text).width / 2;
    const middle = Math.min(x((from + to) / 2), box.left + box.width - half);
    if (middle - half < nextLabelX) continue;
    canvas.fillText(text, middle, box.top + box.height - 4 * pixel);
    nextLabelX = middle + half + size * pixel;
  }
  canvas.restore();
}

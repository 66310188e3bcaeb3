import type { Curve, Trend } from "@aion/page";
import { useEffect, useRef, useState } from "react";
import UPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import "../curve.css";
import { columnsOf, extremesOf, gapsOf, HOUR_MS, rangeOf } from "../model/curve";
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
  showsTimeAxis: boolean;
}

const limitLines = (curve: Curve | Trend, limit: number | undefined) =>
  "limits" in curve ? { lows: limitsOf(curve, "low"), highs: limitsOf(curve, "high") } : { lows: [], highs: limit === undefined ? [] : [limit] };

/** Draws the mean as a line, over a band from minimum to maximum. Missing values leave a gap in both. */
export default function CurveChart({ curve, label, limit, showsTimeAxis }: CurveChartProps) {
  const words = useWords();
  const { measureRef, width, height } = useSize();
  const plotRef = useRef<HTMLDivElement>(null);
  const [hoveredAt, setHoveredAt] = useState<number | null>(null);
  // A canvas must be redrawn when the colour scheme changes.
  const isDarkMode = useMedia("(prefers-color-scheme: dark)");
  useEffect(() => {
    if (!plotRef.current || !curve?.points.length || width === 0) return;
    const options = optionsOf(curve, limit, showsTimeAxis, getComputedStyle(plotRef.current), words);
    const setCursor = ({ cursor, data }: UPlot) => setHoveredAt(data[0][cursor.idx ?? -1] ?? null);
    const cursor = { y: false, drag: { x: false, y: false }, points: { show: false } };
    const chart = new UPlot({ ...options, width, height, cursor, hooks: { ...options.hooks, setCursor: [setCursor] } }, columnsOf(curve), plotRef.current);
    return () => chart.destroy();
  }, [curve, limit, showsTimeAxis, width, height, isDarkMode, words]);

  const { measurement, eventTime } = words.format;
  const hoveredPoint = curve?.points.find((point) => point.at === hoveredAt);
  const extremes = curve && extremesOf(curve);
  const summary = !curve ? words.loading : extremes ? words.screen.between(measurement(extremes.min), measurement(extremes.max)) : words.screen.noValues;
  return (
    <div ref={measureRef} className="curve" role="img" aria-label={`${label}: ${summary}`}>
      <div ref={plotRef} className="plot" />
      {!extremes && <p>{summary}</p>}
      {hoveredPoint && (
        <p>
          {eventTime(hoveredPoint.at)}: {measurement(hoveredPoint.mean)} {hoveredPoint.max > hoveredPoint.min && `(${words.screen.range(measurement(hoveredPoint.min), measurement(hoveredPoint.max))})`}
        </p>
      )}
    </div>
  );
}

/** Builds uPlot's options. The four series are the time, the two edges of the band, and the mean. */
function optionsOf(curve: Curve | Trend, limit: number | undefined, showsTimeAxis: boolean, style: CSSStyleDeclaration, { format, screen }: Words): Omit<UPlot.Options, "width" | "height"> {
  const colour = (token: string) => style.getPropertyValue(token);
  const fontSize = parseFloat(style.fontSize);
  const font = `${fontSize}px ${style.fontFamily}`;
  const span = curve.to - curve.from;
  const { lows, highs } = limitLines(curve, limit);
  const limits = [...lows, ...highs];
  const [low, high] = rangeOf(curve, ...limits);
  // `held` means that each value applies until the next one, so the line is drawn as steps.
  const stepOptions = "held" in curve && curve.held && UPlot.paths.stepped && { paths: UPlot.paths.stepped({ align: 1 }) };
  // Omit an axis label that a limit's label would overlap.
  const axisValues = [low, high].filter((value) => limits.every((limitValue) => Math.abs(value - limitValue) > (high - low) / 6)).concat(limits);
  const axis = { font, stroke: colour("--ink-2"), grid: { show: false }, ticks: { show: false } };
  // Outline the band, because a short peak in a long time range would be too thin to see.
  // The hex digits appended to a colour, here and in `bands`, are its opacity.
  const bandEdge = { ...stepOptions, stroke: `${colour("--card")}80`, points: { show: false } };
  const formatTime = span > 24 * HOUR_MS ? format.dateTime : span < HOUR_MS / 6 ? format.timeOfDay : (at: number) => format.timeOrDate(at, at);
  return {
    padding: [fontSize * 1.6, 0, showsTimeAxis ? 0 : fontSize, fontSize * (span > 24 * HOUR_MS ? 3.5 : 2.2)],
    legend: { show: false },
    scales: { x: { time: false, range: [curve.from, curve.to] }, y: { range: [low, high] } },
    axes: [
      {
        ...axis,
        show: showsTimeAxis,
        size: fontSize * 2.2,
        gap: fontSize * 0.7,
        splits: ({ width }) => (width < fontSize * 40 ? [0, 1] : [0, 0.25, 0.5, 0.75, 1]).map((fraction) => curve.from + fraction * span),
        // Label the right end "now" if it is within 15 s, or 1 % of the range, of the current time.
        values: (_chart, splits) => splits.map((at) => (Math.abs(deviceNow() - at) < Math.max(span / 100, 15_000) && at >= curve.to ? screen.now : formatTime(at))),
      },
      { ...axis, side: 1, size: fontSize * 6.5, splits: axisValues, values: axisValues.map((value) => (limits.includes(value) ? (lows.includes(value) ? screen.lowLimit : screen.limit)(format.measurement(value)) : format.measurement(value))) },
    ],
    series: [
      {},
      bandEdge,
      bandEdge,
      // A value between two gaps has no line, so it gets a dot.
      { ...stepOptions, stroke: colour("--card"), width: 2, points: { show: false, size: 5, fill: colour("--card"), filter: ({ data }) => isolatedPoints(data[3] ?? []) } },
    ],
    bands: [{ series: [1, 2], fill: `${colour("--card")}40` }],
    hooks: { draw: [(chart) => drawMarks(chart, curve, limit, colour, (length) => screen.gap(format.duration(length)), fontSize, style.fontFamily)] },
  };
}

/** Returns the indexes of the values that have no neighbour on either side. */
const isolatedPoints = (values: ArrayLike<number | null | undefined>) =>
  Array.from(values).flatMap((value, index) => (typeof value === "number" && typeof values[index - 1] !== "number" && typeof values[index + 1] !== "number" ? [index] : []));

/** Draws the baseline and the limit lines, highlights the values beyond a limit, and labels each gap with its duration. */
function drawMarks(chart: UPlot, curve: Curve | Trend, limit: number | undefined, colour: (token: string) => string, gapLabel: (length: number) => string, fontSize: number, fontFamily: string) {
  const { ctx: canvas, bbox: box } = chart;
  const pixelRatio = UPlot.pxRatio;
  const x = (at: number) => chart.valToPos(at, "x", true);
  const y = (value: number) => chart.valToPos(value, "y", true);
  const drawLine = (lineY: number, token: string, dashes: number[]) => {
    canvas.strokeStyle = colour(token);
    canvas.lineWidth = pixelRatio;
    canvas.setLineDash(dashes.map((dash) => dash * pixelRatio));
    canvas.stroke(new Path2D(`M${box.left} ${Math.round(lineY) + pixelRatio / 2}h${box.width}`));
  };
  canvas.save();
  drawLine(box.top + box.height, "--line", []);
  const { lows, highs } = limitLines(curve, limit);
  [...lows, ...highs].forEach((limitValue) => drawLine(y(limitValue), "--edge", [5, 4]));
  const [low, high] = [Math.max(...lows), Math.min(...highs)];
  canvas.fillStyle = colour("--bad");
  const barWidth = Math.max(2 * pixelRatio, x(curve.from + curve.step) - x(curve.from));
  const markViolation = (at: number, top: number, bottom: number) => canvas.fillRect(x(at) - barWidth / 2, y(top) - pixelRatio, barWidth, y(bottom) - y(top) + 2 * pixelRatio);
  for (const { at, min, max } of curve.points) {
    if (max > high) markViolation(at, max, Math.max(min, high));
    if (min < low) markViolation(at, Math.min(max, low), min);
  }
  canvas.font = `${fontSize * pixelRatio}px ${fontFamily}`;
  canvas.fillStyle = colour("--ink-2");
  canvas.textAlign = "center";
  canvas.textBaseline = "bottom";
  // The leftmost position at which the next gap label may start. A label that would start before it is skipped.
  let nextLabelX = box.left;
  for (const { from, to } of gapsOf(curve).filter((gap) => x(gap.to) - x(gap.from) > 20 * pixelRatio)) {
    const text = gapLabel(to - from);
    const halfWidth = canvas.measureText(text).width / 2;
    const middle = Math.min(x((from + to) / 2), box.left + box.width - halfWidth);
    if (middle - halfWidth < nextLabelX) continue;
    canvas.fillText(text, middle, box.top + box.height - 4 * pixelRatio);
    nextLabelX = middle + halfWidth + fontSize * pixelRatio;
  }
  canvas.restore();
}

import { memo } from "react";
import { barsPath } from "../model/day";
import { useWords, type Words } from "../words";

const RATE_HEIGHT = 60;
const QUEUE_HEIGHT = 40;
/** The queue length that fills the chart's lower part, unless the peak is higher. A short queue therefore looks small. */
const MIN_QUEUE_SCALE = 50;

/** Formats a rate. A low rate is shown per minute, because it would round to 0/s. */
export const rateText = (rate: number, { format, history }: Words) =>
  rate > 0 && rate < 0.5 ? history.perMinute(format.rate(rate * 60).replace("/s", "")) : format.rate(rate);

/** A day as a bar chart: the rate above the axis, and the queue length below. The axis has gaps where AION was not running. */
export const DayStrip = memo(function DayStrip({ rates, waiting, wasRunning }: { rates: readonly number[]; waiting: readonly number[]; wasRunning: readonly boolean[] }) {
  const words = useWords();
  const [peakRate, peakQueue] = [Math.max(...rates), Math.max(...waiting)];
  const label = words.history.peaks(rateText(peakRate, words), words.format.count(peakQueue));
  return (
    <svg className="day-strip" viewBox={`0 ${-RATE_HEIGHT} ${wasRunning.length} ${RATE_HEIGHT + QUEUE_HEIGHT}`} preserveAspectRatio="none" role="img" aria-label={label}>
      <path className="done" d={barsPath(rates, peakRate, -RATE_HEIGHT)} />
      <path className={peakQueue >= MIN_QUEUE_SCALE / 5 ? "waited long" : "waited"} d={barsPath(waiting, Math.max(MIN_QUEUE_SCALE, peakQueue), QUEUE_HEIGHT)} />
      <path className="unwatched" d={`M0 0H${wasRunning.length}`} />
      <path className="watched" d={wasRunning.map((ran, period) => (ran ? `M${period} 0h1` : "")).join("")} />
    </svg>
  );
});

import { fetchLastDay } from "../api/history";
import { trimUnrecorded, periodStart, throughputOf } from "../model/day";
import { useWords } from "../words";
import { DayStrip, rateText } from "./DayStrip";
import { PanelSection } from "./Panel";
import { HISTORY_URL } from "./route";
import { usePolled } from "./usePolled";

/** Matches the interval at which AION records history. */
export const DAY_POLL_INTERVAL_MS = 15_000;

/** Charts a microservice's last 24 hours in its panel. Renders nothing if it handled no kanban. */
export function ServiceCurve({ service }: { service: string }) {
  const words = useWords();
  const { value, failure } = usePolled(`day ${service}`, () => fetchLastDay(service).then(trimUnrecorded), DAY_POLL_INTERVAL_MS);
  const [day] = value?.services ?? [];
  if (!value || !day) return failure ? <p className="quiet">{failure}</p> : null;
  const rates = throughputOf(day);
  return (
    <PanelSection
      title={words.history.serviceLegend}
      aside={
        <a className="link" href={HISTORY_URL}>
          {words.history.title}
        </a>
      }
    >
      <DayStrip rates={rates} waiting={day.waiting} wasRunning={value.watched} />
      <p className="day-axis">
        <span>{words.format.timeOrDate(periodStart(value, 0), periodStart(value, 0))}</span>
        <span>{words.history.peaks(rateText(Math.max(...rates), words), words.format.count(Math.max(...day.waiting)))}</span>
        <span>{words.history.now}</span>
      </p>
    </PanelSection>
  );
}

import { lastDay } from "../api/history";
import { trimUnrecorded, startOf, throughputOf } from "../model/day";
import { useWords } from "../words";
import { DayStrip, rateText } from "./DayStrip";
import { Part } from "./Panel";
import { toHistory } from "./route";
import { usePolled } from "./usePolled";

/** Matches the interval at which AION records history. */
export const DAY_POLL_MS = 15_000;

/** Charts a microservice's last 24 hours in its panel. Renders nothing if it handled no kanban. */
export function ServiceCurve({ service }: { service: string }) {
  const words = useWords();
  const { value, failure } = usePolled(`day ${service}`, () => lastDay(service).then(trimUnrecorded), DAY_POLL_MS);
  const [day] = value?.services ?? [];
  if (!value || !day) return failure ? <p className="quiet">{failure}</p> : null;
  const rates = throughputOf(day);
  return (
    <Part
      title={words.history.handledMeans}
      beside={
        <a className="link" href={toHistory}>
          {words.history.title}
        </a>
      }
    >
      <DayStrip rates={rates} waiting={day.waiting} watched={value.watched} />
      <p className="day-axis">
        <span>{words.format.clock(startOf(value, 0), startOf(value, 0))}</span>
        <span>{words.history.peaks(rateText(Math.max(...rates), words), words.format.count(Math.max(...day.waiting)))}</span>
        <span>{words.history.now}</span>
      </p>
    </Part>
  );
}

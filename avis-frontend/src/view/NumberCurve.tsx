import { useState } from "react";
import { nullIfNotFound } from "../api/calls";
import { fetchCurve, trendCalls } from "../api/pages";
import { HOUR_MS } from "../model/curve";
import { escapeHidden } from "../model/safeText";
import { rangeAround, machineOf, trendUrl } from "../model/trend";
import { useWords } from "../words";
import CurveChart from "./CurveChart";
import { StaleDataNotice } from "./StaleDataNotice";
import { SpanPicker } from "./SpanPicker";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 15_000;

interface NumberCurveProps {
  service: string;
  /** The path to the field in `metadata`. */
  keys: readonly string[];
  metadata: Record<string, unknown>;
  /** When the kanban was sent. Defaults to the current time. */
  at: string | null | undefined;
}

/**
 * Charts a numeric field of a microservice's kanban. If a dashboard also charts the field, AION has a stored time series, which is used.
 * Otherwise the values come from the kanban log.
 */
export default function NumberCurve({ service, keys, metadata, at }: NumberCurveProps) {
  const words = useWords();
  const [span, setSpan] = useState(HOUR_MS);
  const [hasSeries, setHasSeries] = useState(false);
  const field = keys.join(".");
  // Fix the query on mount. While the chart is open, the latest kanban changes, and may then belong to a different machine.
  const [trendQuery] = useState({ ...machineOf(service, metadata), field, ...(at && rangeAround(Date.parse(at))) });
  const load = async () => {
    // `thing` is the machine's name, or the service's name if the kanban names no machine. `fetchCurve` can't select a machine, so use it
    // only in the second case.
    const storedCurve = trendQuery.thing === service ? await fetchCurve(service, field, span).catch(nullIfNotFound) : null;
    setHasSeries(storedCurve !== null);
    return storedCurve ?? trendCalls.trend(trendQuery);
  };
  const { value, failure, receivedAt } = usePolled(`curve ${service} ${field} ${span}`, load, POLL_INTERVAL_MS);
  return (
    <>
      {hasSeries && <SpanPicker span={span} onSelect={setSpan} />}
      <CurveChart curve={value} label={escapeHidden(field)} showsTimeAxis />
      <a className="link" href={trendUrl(trendQuery)}>
        {words.trend.open} ({escapeHidden(trendQuery.thing)})
      </a>
      <StaleDataNotice failure={failure} receivedAt={receivedAt} />
    </>
  );
}

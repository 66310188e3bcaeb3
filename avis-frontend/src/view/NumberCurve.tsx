import { useState } from "react";
import { nullIfNotFound } from "../api/calls";
import { curve, trendCalls } from "../api/pages";
import { HOUR } from "../model/curve";
import { visible } from "../model/readable";
import { rangeAround, machineOf, toTrend } from "../model/trend";
import { useWords } from "../words";
import CurveChart from "./CurveChart";
import { StaleDataNotice } from "./StaleDataNotice";
import { Spans } from "./Spans";
import { usePolled } from "./usePolled";

const POLL_MS = 15_000;

interface NumberCurveProps {
  service: string;
  /** The path to the field in `metadata`. */
  keys: readonly string[];
  metadata: Record<string, unknown>;
  /** When the kanban was sent. Defaults to now. */
  at: string | null | undefined;
}

/**
 * Charts a numeric field of a microservice's kanban. If a dashboard also charts the field, AION has a stored time series, which is used.
 * Otherwise the values come from the kanban log.
 */
export default function NumberCurve({ service, keys, metadata, at }: NumberCurveProps) {
  const words = useWords();
  const [span, setSpan] = useState(HOUR);
  const [hasSeries, setHasSeries] = useState(false);
  const field = keys.join(".");
  // Fix the query on mount. While the chart is open, the latest kanban changes, and may then belong to a different machine.
  const [tag] = useState({ ...machineOf(service, metadata), field, ...(at && rangeAround(Date.parse(at))) });
  const load = async () => {
    // `fetchCurve` can't select a machine, so use it only if the kanban names none. In that case, `thing` is the service's name.
    const found = tag.thing === service ? await curve(service, field, span).catch(nullIfNotFound) : null;
    setHasSeries(found !== null);
    return found ?? trendCalls.trend(tag);
  };
  const { value, failure, heard } = usePolled(`curve ${service} ${field} ${span}`, load, POLL_MS);
  return (
    <>
      {hasSeries && <Spans span={span} choose={setSpan} />}
      <CurveChart curve={value} label={visible(field)} withTimes />
      <a className="link" href={toTrend(tag)}>
        {words.trend.open} ({visible(tag.thing)})
      </a>
      <StaleDataNotice failure={failure} heard={heard} />
    </>
  );
}

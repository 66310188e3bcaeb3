import type { ReactNode } from "react";
import { escapeHidden } from "../model/safeText";
import { formatValue } from "../model/screen";
import { byName } from "../model/things";
import { fieldOf, fieldsOf, isBooleanState, limitsOf, trendUrl, toFieldParams, type TimeRange, type TrendParams } from "../model/trend";
import { hasStates, statisticsOf, type TrendLine } from "../model/trendLine";
import { useWords } from "../words";
import { navigate } from "./route";
import { StateShares } from "./States";
import { usePolled } from "./usePolled";
import type { LogCalls } from "./useLogParts";

const [POLL_INTERVAL_MS, STALE_AFTER_MS] = [5_000, 60_000];

interface TrendLegendProps {
  params: TrendParams;
  lines: readonly TrendLine[];
  range: TimeRange;
  /** Whether a part of the range is still missing, so that statistics would be wrong. */
  isLoading: boolean;
  calls: LogCalls;
  now: number;
  children: ReactNode;
}

/**
 * Returns the current values of the machine's tags (measured fields).
 *
 * A charted field may be only a part of a tag, such as one bit or one list element. The tag list omits such fields. Their values are
 * therefore read from their trends, at the timestamp of the enclosing tag.
 */
async function fetchCurrentTags(calls: LogCalls, params: TrendParams) {
  // `thing` names one of the machines that the service reports on. `by` is the field that holds the machine's name.
  const { service, by, thing } = params;
  const { tags } = await calls.tags({ service, by, thing });
  for (const field of fieldsOf(params)) {
    const enclosingTag = tags.filter((tag) => fieldOf(field).startsWith(fieldOf(tag.field))).at(-1);
    const point = enclosingTag && fieldOf(enclosingTag.field) !== fieldOf(field) && (await calls.trend({ service, by, thing, field, from: enclosingTag.at, to: enclosingTag.at + 1, exact: true, step: 1 })).points.at(-1);
    if (point) tags.push({ ...enclosingTag, field, value: isBooleanState(point.state) ? point.state === "true" : (point.state ?? point.mean) });
  }
  return tags;
}

/** Lists the current value, minimum, mean and maximum of each tag, and lets the user add and remove tags. */
export function TrendLegend({ params, lines, range, isLoading, calls, now, children }: TrendLegendProps) {
  const words = useWords();
  const { trend: texts, format } = words;
  const fields = fieldsOf(params);
  const showFields = (next: string[]) => navigate(trendUrl({ ...params, ...toFieldParams(next) }));
  // Fetch the tags only after the trend's first values have loaded, so that they do not delay the chart.
  const tags = usePolled(`${lines.length > 0}`, async () => (lines.length > 0 ? fetchCurrentTags(calls, params) : []), POLL_INTERVAL_MS).value ?? [];
  return (
    <>
      <table className="legend">
        <thead>
          <tr>{texts.legend.map((column) => <th key={column}>{column}</th>)}</tr>
        </thead>
        <tbody>
          {lines.map((line, index) => {
            const statistics = statisticsOf(line, range);
            const tag = tags.find(({ field }) => field === line.field || field === fieldOf(line.field));
            const violatesLimit = (value: number) => value > Math.min(...limitsOf(line, "high")) || value < Math.max(...limitsOf(line, "low"));
            return (
              <tr key={line.field}>
                <th scope="row">
                  <i className={`pen-${index}`} /> {escapeHidden(line.field)}
                  {fields.length > 1 && <button type="button" className="link" aria-label={texts.remove(line.field)} onClick={() => showFields(fields.filter((field) => field !== line.field))}>×</button>}
                </th>
                <td>
                  {(typeof tag?.value === "number" && !Number.isInteger(tag.value) ? format.measurement(tag.value, statistics) : tag && formatValue(JSON.stringify(tag.value), undefined, words)) ?? "–"} {escapeHidden(line.unit)}{" "}
                  {tag && <small className="quiet">{now - tag.at > STALE_AFTER_MS ? words.screen.age(format.roughDuration(now - tag.at)) : tag.quality !== "good" && texts.quality[tag.quality]}</small>}
                </td>
                {isLoading ? <td colSpan={3} className="quiet">{words.loading}</td> : hasStates(line) ? <td colSpan={3}><StateShares line={line} range={range} /></td> : (["min", "mean", "max"] as const).map((name, column) => <td key={name} data-label={texts.legend[column + 2]} className={statistics && violatesLimit(statistics[name]) ? "bad" : undefined}>{statistics ? format.measurement(statistics[name], statistics) : "–"}</td>)}
              </tr>
            );
          })}
        </tbody>
      </table>
      <p className="below">
        <select aria-label={texts.add} value="" disabled={fields.length >= 4} onChange={({ target }) => showFields([...fields, target.value])}>
          <option value="">+ {texts.add}</option>
          {tags.map(({ field }) => field).filter((name) => !fields.includes(name)).sort(byName).map((name) => <option key={name} value={name}>{escapeHidden(name)}</option>)}
        </select>
        {children}
      </p>
    </>
  );
}

import type { ReactNode } from "react";
import { visible } from "../model/readable";
import { shownValue } from "../model/screen";
import { byName } from "../model/things";
import { fieldOf, fieldsOf, isBoolean, limitsOf, toTrend, withFields, type TimeRange, type TrendAddress } from "../model/trend";
import { statisticsOf, type TrendLine } from "../model/trendLine";
import { useWords } from "../words";
import { navigate } from "./route";
import { usePolled } from "./usePolled";
import type { LogCalls } from "./useLogParts";

const [POLL_MS, STALE_MS] = [5_000, 60_000];

interface TrendLegendProps {
  address: TrendAddress;
  lines: readonly TrendLine[];
  range: TimeRange;
  calls: LogCalls;
  now: number;
  children: ReactNode;
}

/**
 * Returns the current values of the machine's tags (measured fields). A charted field may be only a part of a tag, such as one bit or one
 * list element. The tag list lacks such parts, so their values are read from their trends, at the time of the enclosing tag's value.
 */
async function currentTags(calls: LogCalls, address: TrendAddress) {
  const { service, by, thing } = address;
  const { tags } = await calls.tags({ service, by, thing });
  for (const field of fieldsOf(address)) {
    const enclosingTag = tags.filter((tag) => fieldOf(field).startsWith(fieldOf(tag.field))).at(-1);
    const point = enclosingTag && fieldOf(enclosingTag.field) !== fieldOf(field) && (await calls.trend({ service, by, thing, field, from: enclosingTag.at, to: enclosingTag.at + 1, exact: true, step: 1 })).points.at(-1);
    if (point) tags.push({ ...enclosingTag, field, value: isBoolean(point.state) ? point.state === "true" : (point.state ?? point.mean) });
  }
  return tags;
}

/** Lists the current value, minimum, mean and maximum of each tag, and lets a person add and remove tags. */
export function TrendLegend({ address, lines, range, calls, now, children }: TrendLegendProps) {
  const words = useWords();
  const { trend: texts, format } = words;
  const fields = fieldsOf(address);
  const choose = (next: string[]) => navigate(toTrend({ ...address, ...withFields(next) }));
  // Fetch the tags only after the trend's first values have loaded, so that they do not delay the chart.
  const tags = usePolled(`${lines.length > 0}`, async () => (lines.length > 0 ? currentTags(calls, address) : []), POLL_MS).value ?? [];
  return (
    <>
      <table>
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
                  <i className={`pen-${index}`} /> {visible(line.field)}
                  {fields.length > 1 && <button type="button" className="link" aria-label={texts.remove(line.field)} onClick={() => choose(fields.filter((one) => one !== line.field))}>×</button>}
                </th>
                <td>
                  {(tag && shownValue(JSON.stringify(tag.value), undefined, words)) ?? "–"} {visible(line.unit)}{" "}
                  {tag && <small className="quiet">{now - tag.at > STALE_MS ? words.screen.old(format.span(now - tag.at)) : tag.quality !== "good" && texts.quality[tag.quality]}</small>}
                </td>
                {(["min", "mean", "max"] as const).map((name) => <td key={name} className={statistics && violatesLimit(statistics[name]) ? "bad" : undefined}>{statistics ? format.measure(statistics[name]) : "–"}</td>)}
              </tr>
            );
          })}
        </tbody>
      </table>
      <p className="below">
        <select aria-label={texts.add} value="" disabled={fields.length >= 4} onChange={({ target }) => choose([...fields, target.value])}>
          <option value="">+ {texts.add}</option>
          {tags.map(({ field }) => field).filter((name) => !fields.includes(name)).sort(byName).map((name) => <option key={name} value={name}>{visible(name)}</option>)}
        </select>
        {children}
      </p>
    </>
  );
}

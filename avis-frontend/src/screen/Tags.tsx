import type { MachineName, MachineTags, ShowCalls } from "@aion/page";
import { useState } from "react";
import { escapeHidden } from "../model/safeText";
import { matchesFilter, formatValue } from "../model/screen";
import { byName } from "../model/things";
import { limitsOf, trendUrl } from "../model/trend";
import { Filter } from "../view/Filter";
import { Icon } from "../view/Icon";
import { usePolled } from "../view/usePolled";
import { useWords } from "../words";
import "./things.css";

const POLL_INTERVAL_MS = 3_000;
/** The age at which a value is shown as stale, unless it holds. A trend's legend uses the same age. */
const STALE_AFTER_MS = 60_000;
/** The maximum number of rows. The filter finds the other tags. */
const MAX_ROWS = 500;

interface TagsProps {
  calls: Pick<ShowCalls, "tags">;
  machine: MachineName;
  /** Whether the machine's next reading is overdue, or the screen is offline. */
  isSilent: boolean;
  now: number;
}

/** Lists all tags (measured fields) of one machine, each with a link to its trend. */
export function Tags({ calls, machine, isSilent, now }: TagsProps) {
  const words = useWords();
  const [filter, setFilter] = useState("");
  const { value, failure } = usePolled(JSON.stringify(machine), () => calls.tags(machine), POLL_INTERVAL_MS);
  const tags = (value?.tags ?? []).filter(({ field, unit, quality }) => matchesFilter(filter, `${field} ${unit} ${words.trend.quality[quality]}`)).sort((a, b) => byName(a.field, b.field));
  // `thing` is the machine's name within its microservice, which may read several machines.
  const thing = machine.thing || (value?.machine ?? "");
  return (
    <section className="tags">
      <h2>{words.trend.tagsOf(escapeHidden(thing || machine.service))}</h2>
      <Filter text={filter} onChange={setFilter} />
      {failure && <p className="bad">{failure}</p>}
      <table className="rows">
        <thead>
          <tr>{words.trend.columns.map((column) => <th key={column}>{column}</th>)}</tr>
        </thead>
        <tbody>
          {tags.slice(0, MAX_ROWS).map((tag) => (
            <TagRow key={tag.field} tag={tag} href={trendUrl({ ...machine, thing, field: tag.field })} isStale={isSilent || Boolean(failure) || (!tag.holds && now - tag.at > STALE_AFTER_MS)} now={now} />
          ))}
        </tbody>
      </table>
      {tags.length === 0 && <p className="quiet">{value ? words.trend.nothingFound : words.loading}</p>}
      {tags.length > MAX_ROWS && <p className="quiet">{words.andMore(words.format.count(tags.length - MAX_ROWS))}</p>}
    </section>
  );
}

function TagRow({ tag, href, isStale, now }: { tag: MachineTags["tags"][number]; href: string; isStale: boolean; now: number }) {
  const words = useWords();
  const [lows, highs] = [limitsOf(tag, "low"), limitsOf(tag, "high")];
  const numericValue = Number(tag.value ?? Number.NaN);
  const violation = numericValue > Math.min(...highs) ? words.screen.tooHigh : numericValue < Math.max(...lows) ? words.trend.tooLow : "";
  const quality = tag.lost ? "offline" : isStale && tag.quality === "good" ? "old" : tag.quality;
  return (
    <tr className={quality === "good" ? "thing" : "thing old"}>
      <th scope="row"><a href={href}>{escapeHidden(tag.field)}</a></th>
      <td>
        {formatValue(JSON.stringify(tag.value), undefined, words) ?? "–"} {escapeHidden(tag.unit)} {violation && <small className="bad"><Icon icon="warning" /> {violation}</small>}
      </td>
      <td className="quiet">{words.trend.limits(lows, highs)}</td>
      <td className="quiet">{quality !== "good" && <Icon icon="stale" />} {words.trend.quality[quality]}</td>
      <td className="quiet">{words.format.roughDuration(now - tag.at)}</td>
    </tr>
  );
}

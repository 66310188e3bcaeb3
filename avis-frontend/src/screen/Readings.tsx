import { PageError, type HistoryOptions, type Page, type ShowReading } from "@aion/page";
import { HOUR } from "../model/curve";
import { visible } from "../model/readable";
import { numberIn, shownValue } from "../model/screen";
import CurveChart from "../view/CurveChart";
import { Icon } from "../view/Icon";
import { usePolled } from "../view/usePolled";
import { useWords, type Words } from "../words";

interface ReadingProps {
  item: ShowReading;
  /** Whether the screen is connected. Offline, every value is stale. */
  live: boolean;
  now: number;
}

/**
 * Formats a value, with a note on its limit and age. `marginText` is the distance to the limit, or empty if the value exceeds the limit.
 */
export function describe({ item: { latest, limit, decimals, unit }, live, now }: ReadingProps, words: Words) {
  const text = latest ? shownValue(latest.json, decimals, words) : null;
  const number = latest ? numberIn(latest.json) : null;
  const old = latest !== undefined && (latest.old || !live);
  const high = number !== null && limit !== undefined && number > limit;
  const notes = [
    text === null && words.screen.noValue,
    high && words.screen.tooHigh,
    old && text !== null && words.screen.old(words.format.span(now - latest.at)),
  ];
  const below = number !== null && limit !== undefined && !high ? `${shownValue(`${limit - number}`, decimals, words) ?? ""} ${visible(unit)}`.trim() : "";
  return { text: text ?? "–", known: text !== null, stale: old || text === null, high, note: notes.filter(Boolean).join(", "), below };
}

interface CurveRowProps extends ReadingProps {
  page: Page;
  span: number;
  thing: HistoryOptions["thing"];
  /** Whether an alarm is raised. Only then is a value above its limit highlighted. */
  alarmed: boolean;
  /** Whether to draw the time axis. Stacked charts share the axis of the last one. */
  withTimes: boolean;
}

/** A value next to its chart. */
export function CurveRow({ page, span, thing, alarmed, withTimes, ...reading }: CurveRowProps) {
  const words = useWords();
  const { service, field, label, unit, limit } = reading.item;
  const { text, stale, high, note, below } = describe(reading, words);
  // AION records only a limited number of charts for tiles and rows. Null means that this value has none.
  const fetchCurve = () =>
    page.history(service, field, { span, ...(thing && { thing }) }).catch((reason: unknown) => {
      if (thing && reason instanceof PageError && reason.code === "invalid") return null;
      throw reason;
    });
  const { value } = usePolled(`${service}.${field} ${span} ${thing?.name}`, fetchCurve, span > HOUR ? 30_000 : 5_000);
  return (
    <li>
      <div className={stale ? "value stale" : high && alarmed ? "value alarm" : "value"}>
        <h2>{visible(label)}</h2>
        <p>
          <b className={text.length > 8 ? "long" : undefined}>{text}</b> {visible(unit)}
        </p>
        <p className="note">
          {high && <Icon mark={alarmed && !stale ? "failed" : "warning"} />}
          {note || (below && words.screen.below(below))}
        </p>
      </div>
      {value === null ? (
        <p>{reading.item.latest ? words.alarms.noCurve : words.screen.noValues}</p>
      ) : (
        <CurveChart curve={value} label={visible(label)} limit={limit} withTimes={withTimes} />
      )}
    </li>
  );
}

/** A value without a chart. */
export function PlainValue(reading: ReadingProps) {
  const { label, unit } = reading.item;
  const { text, stale, high, note } = describe(reading, useWords());
  return (
    <div className={stale ? "stale" : undefined}>
      <dt>{visible(label)}</dt>
      <dd>
        {text} {visible(unit)}{" "}
        <small>
          {high && <Icon mark="warning" />} {note}
        </small>
      </dd>
    </div>
  );
}

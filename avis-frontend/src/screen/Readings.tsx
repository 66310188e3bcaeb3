import { PageError, type HistoryOptions, type Page, type ShowReading } from "@aion/page";
import { HOUR_MS } from "../model/curve";
import { escapeHidden } from "../model/safeText";
import { parseJsonNumber, formatValue } from "../model/screen";
import CurveChart from "../view/CurveChart";
import { Icon } from "../view/Icon";
import { usePolled } from "../view/usePolled";
import { useWords, type Words } from "../words";

interface ReadingProps {
  item: ShowReading;
  /** Whether the screen is connected. Offline, every value is stale. */
  isOnline: boolean;
  now: number;
}

/**
 * Formats a value, with a note on its limit and age. `marginText` is the distance to the limit. It is empty if the value exceeds the limit
 * or is not a number, or if there is no limit. While its source is unreachable, the value appears only in the note.
 */
export function describeReading({ item: { latest, limit, decimals, unit }, isOnline, now }: ReadingProps, words: Words) {
  const text = latest ? formatValue(latest.json, decimals, words) : null;
  const number = latest ? parseJsonNumber(latest.json) : null;
  if (latest?.lost && text !== null) {
    return { text: "?", hasValue: false, isStale: true, isTooHigh: false, note: words.screen.lastKnown(`${text} ${escapeHidden(unit)}`.trim(), words.format.roughDuration(now - latest.at)), marginText: "" };
  }
  const isOld = latest !== undefined && (latest.old || !isOnline);
  const isTooHigh = number !== null && limit !== undefined && number > limit;
  const notes = [
    text === null && words.screen.noValue,
    isTooHigh && words.screen.tooHigh,
    isOld && text !== null && words.screen.age(words.format.roughDuration(now - latest.at)),
  ];
  const marginText = number !== null && limit !== undefined && !isTooHigh ? `${formatValue(`${limit - number}`, decimals, words) ?? ""} ${escapeHidden(unit)}`.trim() : "";
  return { text: text ?? "–", hasValue: text !== null, isStale: isOld || text === null, isTooHigh, note: notes.filter(Boolean).join(", "), marginText };
}

interface CurveRowProps extends ReadingProps {
  page: Page;
  span: number;
  thing: HistoryOptions["thing"];
  /** Whether an alarm is raised. Only then is a value above its limit highlighted. */
  hasAlarm: boolean;
  /** Whether to draw the time axis. Stacked charts share the axis of the last one. */
  showsTimeAxis: boolean;
}

/** A value next to its chart. */
export function CurveRow({ page, span, thing, hasAlarm, showsTimeAxis, ...reading }: CurveRowProps) {
  const words = useWords();
  const { service, field, label, unit, limit } = reading.item;
  const { text, isStale, isTooHigh, note, marginText } = describeReading(reading, words);
  // AION records only a limited number of charts for tiles and rows. Null means that this value has none.
  const fetchCurve = () =>
    page.history(service, field, { span, ...(thing && { thing }) }).catch((error: unknown) => {
      if (thing && error instanceof PageError && error.code === "invalid") return null;
      throw error;
    });
  const { value } = usePolled(`${service}.${field} ${span} ${thing?.name}`, fetchCurve, span > HOUR_MS ? 30_000 : 5_000);
  return (
    <li>
      <div className={isStale ? "value stale" : isTooHigh && hasAlarm ? "value alarm" : "value"}>
        <h2>{escapeHidden(label)}</h2>
        <p>
          <b className={text.length > 8 ? "long" : undefined}>{text}</b> {escapeHidden(unit)}
        </p>
        <p className="note">
          {isTooHigh && <Icon icon={hasAlarm && !isStale ? "failed" : "warning"} />}
          {note || (marginText && words.screen.belowLimit(marginText))}
        </p>
      </div>
      {value === null ? (
        <p>{reading.item.latest ? words.alarms.noCurve : words.screen.noValues}</p>
      ) : (
        <CurveChart curve={value} label={escapeHidden(label)} limit={limit} showsTimeAxis={showsTimeAxis} />
      )}
    </li>
  );
}

/** A value without a chart. */
export function PlainValue(reading: ReadingProps) {
  const { label, unit } = reading.item;
  const { text, isStale, isTooHigh, note } = describeReading(reading, useWords());
  return (
    <div className={isStale ? "stale" : undefined}>
      <dt>{escapeHidden(label)}</dt>
      <dd>
        {text} {escapeHidden(unit)}{" "}
        <small>
          {isTooHigh && <Icon icon="warning" />} {note}
        </small>
      </dd>
    </div>
  );
}

import { fromDateTimeInput, toDateTimeInput } from "../model/search";
import { useWords } from "../words";

/** The id of the search field that the shortcut `/` focuses. */
export const SEARCH_FIELD_ID = "log-text";

interface ChoiceProps {
  label: string;
  value: string;
  values: readonly string[];
  /** Returns a value's label. By default, the value itself is shown. */
  labelOf?: (value: string) => string;
  onSelect: (value: string) => void;
}

/** A drop-down filter with an option for any value. */
export function Choice({ label, value, values, labelOf, onSelect }: ChoiceProps) {
  const words = useWords();
  // Keep the current value selectable, because a service removed from services.yml is still in the log.
  const options = !value || values.includes(value) ? values : [value, ...values];
  return (
    <label>
      {label}
      <select value={value} onChange={({ target }) => onSelect(target.value)}>
        <option value="">{words.any}</option>
        {options.map((option) => (
          <option key={option} value={option}>
            {labelOf ? labelOf(option) : option}
          </option>
        ))}
      </select>
    </label>
  );
}

const TIME_RANGES: readonly [string, number][] = [
  ["15m", 15 * 60_000],
  ["1h", 3_600_000],
  ["24h", 24 * 3_600_000],
  ["7d", 7 * 86_400_000],
];

interface TimeFieldsProps {
  from: string;
  to: string;
  onSelect: (change: { from: string } | { to: string }) => void;
}

/** The fields for a search's time range. */
export function TimeFields({ from, to, onSelect }: TimeFieldsProps) {
  const words = useWords();
  return (
    <>
      <label>
        {words.time}
        <select value={from} onChange={({ target }) => onSelect({ from: target.value })}>
          <option value="">{words.any}</option>
          {TIME_RANGES.map(([value, durationMs]) => (
            <option key={value} value={value}>
              {words.lastPeriod(words.format.roughDuration(durationMs))}
            </option>
          ))}
          {from && !TIME_RANGES.some(([value]) => value === from) && <option value={from}>{from}</option>}
        </select>
      </label>
      <label className="moment">
        {words.until}
        <input
          key={to}
          type="datetime-local"
          defaultValue={to && toDateTimeInput(to)}
          // Apply on blur, because a partly typed date is already valid after each digit.
          onBlur={({ target }) => target.value !== toDateTimeInput(to) && onSelect({ to: fromDateTimeInput(target.value) })}
        />
      </label>
    </>
  );
}

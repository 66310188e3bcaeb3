import { ageMs, toDateTimeInput } from "../model/search";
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

const TIME_RANGES = ["15m", "1h", "24h", "7d"];
/** Without a maximum, the year takes six digits. */
const MAX_TIME = "9999-12-31T23:59";

interface TimeFieldsProps {
  from: string;
  to: string;
  /** Called while a time is typed. It must not search, because a partly typed year is already valid. */
  onEdit: (change: { from: string } | { to: string }) => void;
  onSelect: (change: { from: string }) => void;
}

/** The fields for a search's time range. The range starts either at a typed time, or a chosen duration before its end. */
export function TimeFields({ from, to, onEdit, onSelect }: TimeFieldsProps) {
  const words = useWords();
  const start = toDateTimeInput(from);
  const labelOf = (range: string) => (TIME_RANGES.includes(range) ? words.lastPeriod(words.format.roughDuration(ageMs(range))) : start ? words.customRange : range);
  return (
    <>
      <Choice label={words.time} value={from} values={TIME_RANGES} labelOf={labelOf} onSelect={(range) => onSelect({ from: range })} />
      <label className="moment">
        {words.from}
        <input type="datetime-local" max={MAX_TIME} value={start} onChange={({ target }) => onEdit({ from: target.value })} />
      </label>
      <label className="moment">
        {words.until}
        <input type="datetime-local" min={start} max={MAX_TIME} value={toDateTimeInput(to)} onChange={({ target }) => onEdit({ to: target.value })} />
      </label>
    </>
  );
}

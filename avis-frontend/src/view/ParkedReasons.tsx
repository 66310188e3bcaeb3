import { useId } from "react";
import type { ReasonGroup } from "../model/parked";
import { toPlainText } from "../model/safeText";
import { useWords } from "../words";

/** Maximum number of groups to show. */
const MAX_GROUPS = 12;
/** The length at which a reason is truncated. */
const MAX_LENGTH = 200;

interface ParkedReasonsProps {
  groups: readonly ReasonGroup[];
  /** The key of the selected group, or an empty string for all groups. */
  selectedKey: string;
  onSelect: (key: string) => void;
  disabled: boolean;
}

/**
 * Shows the number of parked (dead-lettered or unrouted) kanban for each reason. Selecting a reason limits the list and the bulk actions to
 * the kanban with that reason.
 */
export function ParkedReasons({ groups, selectedKey, onSelect, disabled }: ParkedReasonsProps) {
  const words = useWords();
  const name = useId();
  const allReasons = { key: "", owner: "", reason: words.queue.anyReason, count: groups.reduce((sum, { count }) => sum + count, 0) };
  const shownGroups = groups.filter(({ key }, index) => index < MAX_GROUPS || key === selectedKey);
  return (
    <fieldset className="by-reason" disabled={disabled}>
      <legend>{words.queue.byReason}</legend>
      {[allReasons, ...shownGroups].map(({ key, owner, reason, count }) => (
        <label key={key}>
          <input type="radio" name={name} checked={key === selectedKey} onChange={() => onSelect(key)} />
          <b>{words.format.count(count)}</b>
          <span lang={key ? "en" : undefined}>{toPlainText(reason.length > MAX_LENGTH ? `${reason.slice(0, MAX_LENGTH)} …` : reason)}</span>
          <span className="quiet">{toPlainText(owner)}</span>
        </label>
      ))}
    </fieldset>
  );
}

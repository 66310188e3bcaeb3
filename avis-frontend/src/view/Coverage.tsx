import type { ShowCoverage } from "@aion/page";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";

/** Shows how many alarm limits are being checked. Expands to list the unchecked ones with their reasons. */
export function Coverage({ rules = [] }: { rules?: readonly (ShowCoverage & { device?: string })[] | undefined }) {
  const { alarms, format, andMore } = useWords();
  const sum = (numbers: number[]) => numbers.reduce((total, value) => total + value, 0);
  const limitCount = sum(rules.map((rule) => rule.limits));
  const checkedCount = sum(rules.map((rule) => rule.checked));
  // A rule's `blind` entries describe its unchecked limits.
  const unchecked = rules.flatMap(({ device, service, blind: unchecked }) => unchecked.map((entry) => ({ ...entry, name: [device, entry.machine || service, entry.tag].filter(Boolean).join(", ") })));
  const unlistedCount = limitCount - checkedCount - sum(unchecked.map((entry) => entry.limits));
  const sentence = alarms.coverage(format.count(checkedCount), format.count(limitCount));
  if (checkedCount === limitCount) return rules.length > 0 && <p className="coverage quiet">{sentence}</p>;
  return (
    <details className="coverage">
      <summary>{sentence}</summary>
      {unchecked.map(({ name, cause, reason }, index) => (
        <p key={index}>
          <b>{escapeHidden(name)}</b>: {alarms.uncheckedCauses[cause] ?? escapeHidden(reason)}
        </p>
      ))}
      {unlistedCount > 0 && <p className="quiet">{andMore(format.count(unlistedCount))}</p>}
    </details>
  );
}

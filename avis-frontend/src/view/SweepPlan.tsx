import { useState } from "react";
import * as api from "../api/disk";
import type { PlanLine } from "../api/disk";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { deviceNow } from "../words/plantTime";
import { ConfirmButton } from "./ConfirmButton";
import { usePolled } from "./usePolled";

/** Planning scans all files, so the interval is long. A recent plan is also reused when the user returns to the tab. */
const POLL_INTERVAL_MS = 10 * 60_000;

/** A sweep plan and the time at which it was computed. */
interface TimedPlan {
  plan: api.SweepPlan;
  at: number;
}

const loadPlan = async (): Promise<TimedPlan> => ({ plan: await api.fetchSweepPlan(), at: deviceNow() });

interface SweepPlanProps {
  /** Changing this value recomputes the plan. */
  reloadCount: number;
  canEdit: boolean;
  reload: () => void;
}

const sumOf = (lines: readonly PlanLine[], field: "files" | "bytes") => lines.reduce((sum, line) => sum + line[field], 0);

/** Shows which files the data-sweeper would delete now and which it would keep. `canEdit` is whether the user may make changes. */
export function SweepPlan({ reloadCount, canEdit, reload }: SweepPlanProps) {
  const words = useWords();
  const { count, bytes } = words.format;
  const [notice, setNotice] = useState("");
  const { value: polledPlan, failure } = usePolled<TimedPlan>(`plan ${reloadCount}`, async (previous) => (previous && deviceNow() - previous.at < POLL_INTERVAL_MS / 2 ? previous : loadPlan()), POLL_INTERVAL_MS);
  // The plan is reloaded before a deletion, so that the confirmation shows current figures. The reloaded plan is valid only while its
  // `reloadCount` is the current one.
  const [refreshedPlan, setRefreshedPlan] = useState<(TimedPlan & { reloadCount: number }) | null>(null);
  const shownPlan = refreshedPlan?.reloadCount === reloadCount && refreshedPlan.at > (polledPlan?.at ?? 0) ? refreshedPlan : polledPlan;
  // In a plan, `faults` are the errors in data-sweeper.yml, and `troubles` describe the folders that cannot be swept.
  const plan = shownPlan?.plan;
  // `goes` means that the sweep would delete the line's files.
  const toDelete = plan?.files.filter((line) => line.goes) ?? [];
  const toKeep = plan?.files.filter((line) => !line.goes) ?? [];
  const refreshPlan = async () => {
    setNotice(words.disk.scanning);
    try {
      setRefreshedPlan({ ...(await loadPlan()), reloadCount });
    } finally {
      setNotice("");
    }
  };
  const sweep = async () => {
    const result = await api.sweepNow();
    setNotice(words.disk.deleted(words.disk.files(count(result.files)), bytes(result.bytes)));
  };
  const placeholder = failure ? <p className="bad">{failure}</p> : <p className="quiet">{words.disk.scanning}</p>;
  return (
    <>
      <section aria-label={words.disk.toDeleteTitle}>
        <div className="head">
          <div>
            <h2>{words.disk.toDeleteTitle}</h2>
            <p className="quiet">
              {words.disk.toDeleteHelp} {shownPlan && words.disk.plannedAt(words.format.eventTime(shownPlan.at))}
            </p>
          </div>
          {canEdit && toDelete.length > 0 && (
            <ConfirmButton
              prepare={refreshPlan}
              call={sweep}
              onDone={reload}
              question={words.disk.confirmDelete(words.disk.files(count(sumOf(toDelete, "files"))), bytes(sumOf(toDelete, "bytes")))}
              cancelLabel={words.disk.cancel}
            >
              {words.disk.deleteNow}
            </ConfirmButton>
          )}
        </div>
        <p role="status">{notice}</p>
        {plan?.faults.map((fault) => (
          <p key={fault} className="bad">
            {fault}
          </p>
        ))}
        {plan?.note && <p className="note">{words.disk.note(plan.note)}</p>}
        {plan ? <PlanLines lines={toDelete} emptyText={words.disk.nothingToDelete} /> : placeholder}
      </section>
      {plan && (
        <section aria-label={words.disk.toKeepTitle}>
          <h2>{words.disk.toKeepTitle}</h2>
          <PlanLines lines={toKeep} emptyText={words.disk.nothingToKeep} />
          {plan.troubles.map((trouble) => (
            <p key={trouble} className="bad">
              {trouble}
            </p>
          ))}
        </section>
      )}
    </>
  );
}

function PlanLines({ lines, emptyText }: { lines: readonly PlanLine[]; emptyText: string }) {
  const words = useWords();
  const { count, bytes } = words.format;
  if (lines.length === 0) return <p>{emptyText}</p>;
  return (
    <ul className="amounts">
      {lines.map(({ rule, verdict, reason, files, bytes: size, example }) => (
        <li key={`${rule} ${reason}`}>
          <b>{bytes(size)}</b>
          <span className="quiet">{words.disk.files(count(files))}</span>
          <div>
            <p>{words.disk.verdict(verdict, reason)}</p>
            {rule && <p className="quiet">{words.disk.ruleName(rule)}</p>}
            {example && (
              <p className="quiet">
                {words.disk.examplePrefix} <code>{escapeHidden(example)}</code>
              </p>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

import { useState } from "react";
import * as calls from "../api/disk";
import type { PlanLine } from "../api/disk";
import { visible } from "../model/readable";
import { useWords } from "../words";
import { deviceNow } from "../words/plantTime";
import { ConfirmButton } from "./ConfirmButton";
import { usePolled } from "./usePolled";

/** Planning scans all files, so the interval is long. A recent plan is also reused when the user returns to the tab. */
const POLL_MS = 10 * 60_000;

/** A sweep plan and the time at which it was computed. */
interface TimedPlan {
  plan: calls.SweepPlan;
  at: number;
}

const loadPlan = async (): Promise<TimedPlan> => ({ plan: await calls.plan(), at: deviceNow() });

interface SweepPlanProps {
  /** Changing this value recomputes the plan. */
  reloads: number;
  canEdit: boolean;
  reload: () => void;
}

const sumOf = (lines: readonly PlanLine[], field: "files" | "bytes") => lines.reduce((sum, line) => sum + line[field], 0);

/** Shows which files the data-sweeper would delete now and which it would keep. `canEdit` is whether the user may make changes. */
export function SweepPlan({ reloads, canEdit, reload }: SweepPlanProps) {
  const words = useWords();
  const { count, bytes } = words.format;
  const [notice, setNotice] = useState("");
  const { value: polled, failure } = usePolled<TimedPlan>(`plan ${reloads}`, async (before) => (before && deviceNow() - before.at < POLL_MS / 2 ? before : loadPlan()), POLL_MS);
  // The plan is reloaded before a deletion, so that the confirmation shows current figures. The reloaded plan is valid only while its
  // `reloadCount` is the current one.
  const [newest, setNewest] = useState<(TimedPlan & { round: number }) | null>(null);
  const shown = newest?.round === reloads && newest.at > (polled?.at ?? 0) ? newest : polled;
  const value = shown?.plan;
  // `goes` means that the sweep would delete the line's files.
  const toDelete = value?.files.filter((line) => line.goes) ?? [];
  const toKeep = value?.files.filter((line) => !line.goes) ?? [];
  const refreshPlan = async () => {
    setNotice(words.disk.allFiles);
    try {
      setNewest({ ...(await loadPlan()), round: reloads });
    } finally {
      setNotice("");
    }
  };
  const sweep = async () => {
    const swept = await calls.sweepNow();
    setNotice(words.disk.swept(words.disk.files(count(swept.files)), bytes(swept.bytes)));
  };
  const placeholder = failure ? <p className="bad">{failure}</p> : <p className="quiet">{words.disk.allFiles}</p>;
  return (
    <>
      <section aria-label={words.disk.goes}>
        <div className="head">
          <div>
            <h2>{words.disk.goes}</h2>
            <p className="quiet">
              {words.disk.goesMeans} {shown && words.disk.plannedAt(words.format.when(shown.at))}
            </p>
          </div>
          {canEdit && toDelete.length > 0 && (
            <ConfirmButton
              prepare={refreshPlan}
              call={sweep}
              done={reload}
              question={words.disk.sweepAsks(words.disk.files(count(sumOf(toDelete, "files"))), bytes(sumOf(toDelete, "bytes")))}
              cancelLabel={words.disk.cancel}
            >
              {words.disk.sweep}
            </ConfirmButton>
          )}
        </div>
        <p role="status">{notice}</p>
        {value?.faults.map((fault) => (
          <p key={fault} className="bad">
            {fault}
          </p>
        ))}
        {value?.note && <p className="note">{value.note}</p>}
        {value ? <Lines lines={toDelete} none={words.disk.nothingGoes} /> : placeholder}
      </section>
      {value && (
        <section aria-label={words.disk.stays}>
          <h2>{words.disk.stays}</h2>
          <Lines lines={toKeep} none={words.disk.nothingStays} />
          {value.troubles.map((trouble) => (
            <p key={trouble} className="bad">
              {trouble}
            </p>
          ))}
        </section>
      )}
    </>
  );
}

function Lines({ lines, none }: { lines: readonly PlanLine[]; none: string }) {
  const words = useWords();
  const { count, bytes } = words.format;
  if (lines.length === 0) return <p>{none}</p>;
  return (
    <ul className="amounts">
      {lines.map(({ rule, reason, files, bytes: size, example }) => (
        <li key={`${rule} ${reason}`}>
          <b>{bytes(size)}</b>
          <span className="quiet">{words.disk.files(count(files))}</span>
          <div>
            <p>{reason.charAt(0).toUpperCase() + reason.slice(1)}</p>
            {rule && <p className="quiet">{rule}</p>}
            {example && (
              <p className="quiet">
                {words.disk.such} <code>{visible(example)}</code>
              </p>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

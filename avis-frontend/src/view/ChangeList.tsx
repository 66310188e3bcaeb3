import { useSyncExternalStore } from "react";
import type { Difference, FileChange } from "../api/file";
import { currentPulse, onPulse } from "../api/pulse";
import { partsOf, plansOf, type ChangedPart } from "../model/difference";
import { useWords, type Words } from "../words";
import { SIGNS } from "./ChangeGraph";
import { Commands } from "./Commands";

const SIGN_OF = { ADDED: "+", REMOVED: "−", CHANGED: "~", RENAMED: "~" } as const;

/** Lists the changes by device and microservice like `aionctl diff`, with their effects on the running services. */
export function ChangeList({ difference }: { difference: Pick<Difference, "changes" | "workers"> }) {
  const words = useWords();
  if (!difference.workers?.length) return <Parts changes={difference.changes} here />;
  return plansOf(difference).map(({ workers, changes }) => (
    <div key={workers[0] ?? ""} className="device-plan">
      <h3>{workers.length > 0 ? words.file.onWorkers(workers) : words.file.onThisDevice}</h3>
      {changes.length > 0 ? <Parts changes={changes} here={workers.length === 0} /> : <p className="quiet">{words.file.noDifference}</p>}
    </div>
  ));
}

/** Lists one device's changes. Queue lengths are known only for the local device. */
function Parts({ changes, here }: { changes: readonly FileChange[]; here: boolean }) {
  const words = useWords();
  return (
    <ul className="changes">
      {partsOf(changes).map((part) => (
        <li key={`${part.subject} ${part.name}`}>
          <h3>
            <span className="mono" aria-hidden="true">
              {SIGNS[part.mark]}
            </span>
            {part.subject === "file" ? words.file.file : part.subject === "device" ? words.file.device(part.name) : part.name}
            <span className="quiet">{part.renamedFrom ? words.file.renamedFrom(part.renamedFrom) : words.file.mark[part.mark]}</span>
          </h3>
          {part.lines.length > 0 && (
            <ul className="mono">
              {part.lines.map((change, index) => (
                <li key={index}>
                  {SIGN_OF[change.kind]} {textOf(change, words)}
                </li>
              ))}
            </ul>
          )}
          <Effects part={part} here={here} />
        </li>
      ))}
    </ul>
  );
}

/** The number of lines of a past change to show before collapsing the rest. */
const VISIBLE_LINES = 4;

/** Lists the changes of a past revision, one per line. */
export function ChangeLines({ changes }: { changes: readonly FileChange[] }) {
  const words = useWords();
  const lines = changes.map((change, index) => {
    const { kind, subject, name, key, before } = change;
    const whole = kind === "RENAMED" ? words.file.renamedFrom(before) : words.file.mark[kind === "ADDED" ? "added" : "removed"];
    return (
      <div key={index} className="mono quiet">
        {SIGN_OF[kind]} {subject === "device" ? words.file.device(name) : name} {key || subject === "edge" ? textOf(change, words) : whole}
      </div>
    );
  });
  if (lines.length === 0) return <div className="quiet">{words.history.onlyLayout}</div>;
  return (
    <>
      {lines.slice(0, VISIBLE_LINES)}
      {lines.length > VISIBLE_LINES && (
        <details>
          <summary>{words.file.olderOnes(lines.length - VISIBLE_LINES)}</summary>
          {lines.slice(VISIBLE_LINES)}
        </details>
      )}
    </>
  );
}

function textOf({ subject, key, before, after }: FileChange, words: Words): string {
  if (subject === "edge") return words.file.handsTo(key, after || before);
  return `${key}: ${[before, after].filter(Boolean).join(" → ")}`;
}

function Effects({ part, here }: { part: ChangedPart; here: boolean }) {
  const words = useWords();
  const { live } = useSyncExternalStore(onPulse, currentPulse);
  const waiting = here && part.mark === "removed" ? (live?.nodes.get(part.name)?.counts.waiting ?? 0) : 0;
  const notes = part.effects.map((effect) => words.file.effect[effect]);
  if (waiting > 0) notes.push(words.file.stillWait(words.format.count(waiting), part.name));
  return (
    notes.length > 0 && (
      <p>
        <Commands text={notes.join(" ")} />
      </p>
    )
  );
}

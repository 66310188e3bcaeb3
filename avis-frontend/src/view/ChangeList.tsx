import { useSyncExternalStore } from "react";
import type { Difference, FileChange } from "../api/file";
import { currentSnapshot, onSnapshot } from "../api/snapshot";
import { groupBySubject, plansOf, type SubjectChanges } from "../model/difference";
import { useWords, type Words } from "../words";
import { DIFF_SIGNS } from "./ChangeGraph";
import { TextWithCode } from "./TextWithCode";

const SIGN_BY_KIND = { ADDED: "+", REMOVED: "−", CHANGED: "~", RENAMED: "~" } as const;

/** Lists the changes by device and microservice like `aionctl diff`, with their effects on the running services. */
export function ChangeList({ difference }: { difference: Pick<Difference, "changes" | "workers"> }) {
  const words = useWords();
  if (!difference.workers?.length) return <DeviceChanges changes={difference.changes} isLocal />;
  return plansOf(difference).map(({ workers, changes }) => (
    <div key={workers[0] ?? ""} className="device-plan">
      <h3>{workers.length > 0 ? words.file.onWorkers(workers) : words.file.onThisDevice}</h3>
      {changes.length > 0 ? <DeviceChanges changes={changes} isLocal={workers.length === 0} /> : <p className="quiet">{words.file.noDifference}</p>}
    </div>
  ));
}

/** Lists one device's changes. Queue lengths are known only for the local device. */
function DeviceChanges({ changes, isLocal }: { changes: readonly FileChange[]; isLocal: boolean }) {
  const words = useWords();
  return (
    <ul className="changes">
      {groupBySubject(changes).map((group) => (
        <li key={`${group.subject} ${group.name}`}>
          <h3>
            <span className="mono" aria-hidden="true">
              {DIFF_SIGNS[group.mark]}
            </span>
            {group.subject === "file" ? words.file.wholeDevice : group.subject === "device" ? words.file.device(group.name) : group.name}
            <span className="quiet">{group.renamedFrom ? words.file.renamedFrom(group.renamedFrom) : words.file.mark[group.mark]}</span>
          </h3>
          {group.lines.length > 0 && (
            <ul className="mono">
              {group.lines.map((change, index) => (
                <li key={index}>
                  {SIGN_BY_KIND[change.kind]} {changeText(change, words)}
                </li>
              ))}
            </ul>
          )}
          <Effects group={group} isLocal={isLocal} />
        </li>
      ))}
    </ul>
  );
}

/** The number of a past revision's changes to show before collapsing the rest. */
const VISIBLE_LINES = 4;

/** Lists the changes of a past revision, one per line. */
export function ChangeLines({ changes }: { changes: readonly FileChange[] }) {
  const words = useWords();
  const lines = changes.map((change, index) => {
    const { kind, subject, name, key, before } = change;
    const subjectText = kind === "RENAMED" ? words.file.renamedFrom(before) : words.file.mark[kind === "ADDED" ? "added" : "removed"];
    return (
      <div key={index} className="mono quiet">
        {SIGN_BY_KIND[kind]} {subject === "device" ? words.file.device(name) : name} {key || subject === "edge" ? changeText(change, words) : subjectText}
      </div>
    );
  });
  if (lines.length === 0) return <div className="quiet">{words.history.onlyLayout}</div>;
  return (
    <>
      {lines.slice(0, VISIBLE_LINES)}
      {lines.length > VISIBLE_LINES && (
        <details>
          <summary>{words.file.moreCount(lines.length - VISIBLE_LINES)}</summary>
          {lines.slice(VISIBLE_LINES)}
        </details>
      )}
    </>
  );
}

function changeText({ subject, key, before, after }: FileChange, words: Words): string {
  if (subject === "edge") return words.file.edgeChange(key, after || before);
  return `${key}: ${[before, after].filter(Boolean).join(" → ")}`;
}

function Effects({ group, isLocal }: { group: SubjectChanges; isLocal: boolean }) {
  const words = useWords();
  const { live } = useSyncExternalStore(onSnapshot, currentSnapshot);
  const waiting = isLocal && group.mark === "removed" ? (live?.nodes.get(group.name)?.counts.waiting ?? 0) : 0;
  const notes = group.effects.map((effect) => words.file.effect[effect]);
  if (waiting > 0) notes.push(words.file.stillQueued(words.format.count(waiting), group.name));
  return (
    notes.length > 0 && (
      <p>
        <TextWithCode text={notes.join(" ")} />
      </p>
    )
  );
}

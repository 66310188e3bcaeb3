import { useState, useSyncExternalStore } from "react";
import * as api from "../api/calls";
import type { Explanation } from "../api/records";
import { onSessionChange, signInState } from "../api/session";
import { toPlainText } from "../model/safeText";
import { useWords } from "../words";
import { JAPANESE_CAUSES } from "../words/causes";
import { CallButton } from "./CallButton";
import { ConfirmButton } from "./ConfirmButton";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 4_000;

/** The cause of a problem, its remedy, and the instances that it affects. */
export interface Diagnosis {
  code: string;
  description: string;
  remedy: string;
  instanceNumbers: number[];
}

/**
 * Groups the instances by the code and remedy of their first cause. Instances of a service usually fail in the same way, with messages that
 * differ only in the instance's name.
 */
export function diagnosesOf({ name, instances }: Explanation): Diagnosis[] {
  const diagnoses = new Map<string, Diagnosis>();
  for (const { number, causes } of instances) {
    // AION describes the problem in `what`, and the remedy in `todo`.
    for (const { code, what, todo } of causes.slice(0, 1)) {
      const key = `${code} ${todo}`;
      const existing = diagnoses.get(key);
      if (!existing) diagnoses.set(key, { code, description: withoutName(what, name), remedy: todo, instanceNumbers: [number] });
      else if (!existing.instanceNumbers.includes(number)) existing.instanceNumbers.push(number);
    }
  }
  return [...diagnoses.values()];
}

/** Removes the leading service or instance name from a message, because the panel's title already shows it. */
function withoutName(message: string, service: string): string {
  const remainder = message.startsWith(service) ? message.slice(service.length).replace(/^-\d+(\.\d+)?/, "").replace(/^:?\s+/, "") : message;
  return remainder.charAt(0).toUpperCase() + remainder.slice(1);
}

/** Causes that a restart can't fix, because they need a change to services.yml or lie outside the instance. */
const CAUSES_WITHOUT_RESTART = new Set(["definition-invalid", "broker-full", "broker-unreachable", "disk-read-only"]);

/** Returns the instances that a restart may help: those that are backing off, have failed, or are running with a problem. */
export function restartableInstances({ instances }: Explanation): { numbers: number[]; areAllRunning: boolean } {
  const candidates = instances.filter(
    ({ state, causes: [cause] }) => ["backing-off", "failed", "running"].includes(state) && cause && !CAUSES_WITHOUT_RESTART.has(cause.code),
  );
  return { numbers: [...new Set(candidates.map(({ number }) => number))], areAllRunning: candidates.every(({ state }) => state === "running") };
}

/** Shows why a service is not running properly and how to fix it. Offers a restart also for a healthy service if it `hasProcess`. */
export function ServiceDiagnosis({ service, instanceCount, hasProcess = false }: { service: string; instanceCount: number; hasProcess?: boolean }) {
  const words = useWords();
  const session = useSyncExternalStore(onSessionChange, signInState);
  const { value, failure, receivedAt } = usePolled(`why ${service}`, () => api.fetchExplanation(service), POLL_INTERVAL_MS);
  // The `receivedAt` of the diagnosis that was shown when the user requested a restart. The notice stays until a newer diagnosis arrives.
  const [restartedDiagnosisAt, setRestartedDiagnosisAt] = useState<number>();
  if (!value) return failure ? <p className="quiet">{failure}</p> : null;
  const diagnoses = diagnosesOf(value);
  const restartable = restartableInstances(value);
  const mayRestart = session === "in" && (hasProcess || restartable.numbers.length > 0);
  if (diagnoses.length === 0 && !mayRestart) return null;
  const restart = (numbers: number[]) => Promise.all([...new Set(numbers)].map((number) => api.restartInstance(service, number)));
  const onRestarted = () => setRestartedDiagnosisAt(receivedAt);
  return (
    <section className="reasons">
      {diagnoses.map(({ code, description, remedy, instanceNumbers }) => (
        <div key={code + remedy}>
          {instanceCount > 1 && <p className="quiet">{instanceNumbers.map(words.instance).join(", ")}</p>}
          {words.language === "ja" && JAPANESE_CAUSES[code] && <p className="why">{JAPANESE_CAUSES[code]}</p>}
          <CauseText text={description} isSecondary={words.language === "ja" && code in JAPANESE_CAUSES} />
          {remedy && <p className="do quiet" lang="en">
              {remedy}
            </p>}
        </div>
      ))}
      {mayRestart && (
        <p className="act">
          {restartable.numbers.length > 0 ? (
            <CallButton primary call={() => restart(restartable.numbers)} onDone={onRestarted}>
              {restartable.areAllRunning ? words.restart : words.tryNow}
            </CallButton>
          ) : (
            <ConfirmButton call={() => restart(value.instances.filter(({ state }) => state !== "draining").map(({ number }) => number))} onDone={onRestarted} question={words.confirmRestart(service)} cancelLabel={words.file.cancel} danger={false}>
              {words.restart}
            </ConfirmButton>
          )}
          <span className="quiet" aria-live="polite">
            {restartedDiagnosisAt === receivedAt && words.restartRequested}
          </span>
        </p>
      )}
    </section>
  );
}

/**
 * Renders a cause that AION reports. Moves the appended output lines into a block below it. Omits the retry time, which the title shows.
 */
export function CauseText({ text, isSecondary }: { text: string; isSecondary: boolean }) {
  const linesIndex = text.indexOf("; last lines: ");
  const sentence = (linesIndex < 0 ? text : text.slice(0, linesIndex)).replace(/, next try in [^;]*/, "");
  const lines = linesIndex < 0 ? "" : text.slice(linesIndex + "; last lines: ".length).replaceAll(" | ", "\n");
  return (
    <>
      <p className={isSecondary ? "do" : "why"} lang="en">
        {toPlainText(sentence)}
      </p>
      {lines && <pre className="said">{toPlainText(lines)}</pre>}
    </>
  );
}

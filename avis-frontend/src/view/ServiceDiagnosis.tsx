import { useState, useSyncExternalStore } from "react";
import * as calls from "../api/calls";
import type { Explanation } from "../api/records";
import { onSignIn, signInState } from "../api/session";
import { readable } from "../model/readable";
import { useWords } from "../words";
import { CAUSES } from "../words/causes";
import { CallButton } from "./CallButton";
import { usePolled } from "./usePolled";

const POLL_MS = 4_000;

/** The cause of a problem, its remedy, and the instances that it affects. */
export interface Reason {
  code: string;
  what: string;
  todo: string;
  numbers: number[];
}

/**
 * Groups the instances by their first cause. Instances of a service usually fail in the same way, with messages that differ only in the
 * name.
 */
export function reasonsOf({ name, instances }: Explanation): Reason[] {
  const reasons = new Map<string, Reason>();
  for (const { number, causes } of instances) {
    for (const { code, what, todo } of causes.slice(0, 1)) {
      const key = `${code} ${todo}`;
      const known = reasons.get(key);
      if (!known) reasons.set(key, { code, what: withoutName(what, name), todo, numbers: [number] });
      else if (!known.numbers.includes(number)) known.numbers.push(number);
    }
  }
  return [...reasons.values()];
}

/** Removes the leading service or instance name from a message, because the panel's title already shows it. */
function withoutName(what: string, service: string): string {
  const rest = what.startsWith(service) ? what.slice(service.length).replace(/^-\d+(\.\d+)?/, "").replace(/^:?\s+/, "") : what;
  return rest.charAt(0).toUpperCase() + rest.slice(1);
}

/** Causes that a restart can't fix, because they need a change to services.yml or lie outside the instance. */
const NO_RESTART = new Set(["definition-invalid", "broker-full", "broker-unreachable", "disk-read-only"]);

/** Returns the instances that a restart may help: those that are backing off, have failed, or are running with a problem. */
export function toRestart({ instances }: Explanation): { numbers: number[]; runs: boolean } {
  const candidates = instances.filter(
    ({ state, causes: [cause] }) => ["backing-off", "failed", "running"].includes(state) && cause && !NO_RESTART.has(cause.code),
  );
  return { numbers: [...new Set(candidates.map(({ number }) => number))], runs: candidates.every(({ state }) => state === "running") };
}

/** Shows why a service is not running properly and how to fix it. Renders nothing if all instances are healthy. */
export function ServiceDiagnosis({ service, instances }: { service: string; instances: number }) {
  const words = useWords();
  const session = useSyncExternalStore(onSignIn, signInState);
  const { value, failure, heard } = usePolled(`why ${service}`, () => calls.explain(service), POLL_MS);
  // When the diagnosis arrived that was displayed as the user requested a restart. The notice stays until a newer diagnosis arrives.
  const [restarted, setRestarted] = useState<number>();
  if (!value) return failure ? <p className="quiet">{failure}</p> : null;
  const reasons = reasonsOf(value);
  if (reasons.length === 0) return null;
  const restartable = toRestart(value);
  return (
    <section className="reasons">
      {reasons.map(({ code, what, todo, numbers }) => (
        <div key={code + todo}>
          {instances > 1 && <p className="quiet">{numbers.map(words.instance).join(", ")}</p>}
          {words.language === "ja" && CAUSES[code] && <p className="why">{CAUSES[code]}</p>}
          <CauseText what={what} secondary={words.language === "ja" && code in CAUSES} />
          {todo && <p className="do quiet" lang="en">
              {todo}
            </p>}
        </div>
      ))}
      {session === "in" && restartable.numbers.length > 0 && (
        <p className="act">
          <CallButton main call={() => Promise.all(restartable.numbers.map((number) => calls.restart(service, number)))} done={() => setRestarted(heard)}>
            {restartable.runs ? words.restart : words.tryNow}
          </CallButton>
          <span className="quiet" aria-live="polite">
            {restarted === heard && words.restartAsked}
          </span>
        </p>
      )}
    </section>
  );
}

/**
 * Renders a cause that AION reports. Moves the appended output lines into a block below it. Omits the retry time, which the title shows.
 */
export function CauseText({ what, secondary }: { what: string; secondary: boolean }) {
  const at = what.indexOf("; last lines: ");
  const sentence = (at < 0 ? what : what.slice(0, at)).replace(/, next try in [^;]*/, "");
  const lines = at < 0 ? "" : what.slice(at + "; last lines: ".length).replaceAll(" | ", "\n");
  return (
    <>
      <p className={secondary ? "do" : "why"} lang="en">
        {readable(sentence)}
      </p>
      {lines && <pre className="said">{readable(lines)}</pre>}
    </>
  );
}

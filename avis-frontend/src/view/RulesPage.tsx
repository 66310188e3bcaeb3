import { useEffect, useState } from "react";
import { errorMessage } from "../api/calls";
import { getDraft, storeDraft } from "../api/drafts";
import * as api from "../api/picks";
import type { RuleFault, Service } from "../api/records";
import { ensureDraft, relocateFaults, type RulesDraft } from "../model/rules";
import { useWords } from "../words";
import { TextAreaEditor, selectLine } from "./TextAreaEditor";
import { ErrorMessage } from "./ErrorMessage";
import { PickHead } from "./PickHead";
import { PickRow, hasSeveralInstances } from "./PickRow";
import { PICKS_URL } from "./route";
import { usePolled } from "./usePolled";

const EDITOR_ID = "rules";
const EXAMPLE = `rules:
  - name: no label
    from: label-reader
    pattern: no label for [0-9]+ s
    times: 10 in 5m
    severity: error
    reason: The camera sees bottles without a label
`;

/**
 * Edits the operator's custom rules, which mark further log lines as important ("picks"). `canEdit` is whether the user may make changes.
 */
export function RulesPage({ services, canEdit }: { services: readonly Service[]; canEdit: boolean }) {
  const words = useWords();
  const { value, failure } = usePolled("rules", api.fetchRules, 0);
  return (
    <main>
      <div className="rules">
        <div>
          <h2>{words.picks.rulesTitle}</h2>
          <p className="quiet">{words.picks.rulesHelp}</p>
        </div>
        {value ? (
          <Rules stored={value} services={services} canEdit={canEdit} />
        ) : (
          <p className={failure ? "bad" : "quiet"} role={failure ? "alert" : undefined}>
            {failure ?? words.loading}
          </p>
        )}
        <p>
          <a className="link" href={PICKS_URL}>
            {words.picks.back}
          </a>
        </p>
      </div>
    </main>
  );
}

interface Validation {
  text: string;
  faults: readonly RuleFault[];
}

function Rules({ stored, services, canEdit }: { stored: api.Rules; services: readonly Service[]; canEdit: boolean }) {
  const words = useWords();
  const { count } = words.format;
  const [initialDraft] = useState(() => ensureDraft(getDraft<RulesDraft>(EDITOR_ID), stored.text));
  // The stored rules on which the user's text is based. A draft stores this text as `known`.
  const [baseText, setBaseText] = useState(initialDraft.known);
  const [text, setText] = useState(initialDraft.text);
  const [validation, setValidation] = useState<Validation>(stored);
  const [dryRunResult, setDryRunResult] = useState<api.RuleTrial | null>(null);
  // Rules that another user has saved meanwhile. The first attempt to save only reports the conflict, and a second attempt overwrites them.
  const [conflictingText, setConflictingText] = useState<string | null>(null);
  const [runningAction, setRunningAction] = useState<"" | "trying" | "saving">("");
  const [notice, setNotice] = useState("");
  const [failure, setFailure] = useState("");
  const faults = relocateFaults(validation.faults, validation.text, text);
  /** The latest stored version of the rules that the user has been told about. */
  const lastSeenText = conflictingText ?? baseText;
  useEffect(() => storeDraft(EDITOR_ID, text === lastSeenText ? null : { text, known: baseText }), [text, lastSeenText, baseText]);

  const onChange = (next: string) => {
    setText(next);
    setNotice("");
  };
  const runAction = async (action: typeof runningAction, call: () => Promise<void>) => {
    if (runningAction) return;
    setRunningAction(action);
    setNotice("");
    setFailure("");
    setDryRunResult(null);
    try {
      await call();
    } catch (error) {
      setFailure(errorMessage(error));
    }
    setRunningAction("");
  };
  const showFaults = (faults: readonly RuleFault[]) => {
    setValidation({ text, faults });
    if (faults[0]) selectLine(EDITOR_ID, faults[0].line);
  };
  const dryRun = () =>
    runAction("trying", async () => {
      const result = await api.tryRules(text);
      showFaults(result.faults);
      if (result.faults.length === 0 || result.lines > 0) setDryRunResult(result);
    });
  const save = () =>
    runAction("saving", async () => {
      const { text: storedText } = await api.fetchRules();
      if (storedText !== lastSeenText) {
        setConflictingText(storedText);
        return;
      }
      const result = await api.saveRules(text);
      showFaults(result.faults);
      if (!result.saved) return;
      // Update the draft directly, because the user may have left the page. Keep anything typed since the save started.
      const draft = getDraft<RulesDraft>(EDITOR_ID);
      storeDraft(EDITOR_ID, draft && draft.text !== text ? { ...draft, known: text } : null);
      setConflictingText(null);
      setBaseText(text);
      setNotice(words.picks.saved);
    });

  return (
    <>
      <TextAreaEditor
        id={EDITOR_ID}
        label={words.picks.rules}
        value={text}
        faults={faults}
        onChange={onChange}
        onSubmit={() => void dryRun()}
        readOnly={!canEdit}
      />
      {canEdit && (
        <p className="act">
          {!text.trim() && (
            <button type="button" className="plain" onClick={() => onChange(EXAMPLE)}>
              {words.picks.example}
            </button>
          )}
          <button type="button" className="plain" disabled={runningAction !== ""} onClick={() => void dryRun()}>
            {words.picks.tryRules}
          </button>
          <button type="button" disabled={runningAction !== "" || text === lastSeenText} onClick={() => void save()}>
            {words.picks.save}
          </button>
          <span role="status">
            {runningAction === "trying"
              ? words.picks.trying
              : notice || [faults.length > 0 && words.picks.faults(faults.length), text !== lastSeenText && words.picks.unsaved].filter(Boolean).join(" ")}
          </span>
        </p>
      )}
      <ErrorMessage text={failure} />
      {conflictingText !== null && (
        <p className="act" role="alert">
          <span>{words.picks.changedMeanwhile}</span>
          <button
            type="button"
            className="plain"
            onClick={() => {
              setBaseText(conflictingText);
              setText(conflictingText);
              setValidation({ text: conflictingText, faults: [] });
              setConflictingText(null);
            }}
          >
            {words.picks.takeTheirs}
          </button>
        </p>
      )}
      {dryRunResult && (
        <section className="tried" aria-label={words.picks.tryRules}>
          <p role="status">{words.picks.wouldPick(dryRunResult.picks.length, count(dryRunResult.picks.length), count(dryRunResult.lines))}</p>
          {dryRunResult.picks.length > 0 && <PickHead range={dryRunResult} />}
          <ol>
            {dryRunResult.picks.map((pick) => (
              <PickRow key={pick.id} pick={pick} until={dryRunResult.until} isMultiInstance={hasSeveralInstances(pick.service, services)} />
            ))}
          </ol>
        </section>
      )}
    </>
  );
}

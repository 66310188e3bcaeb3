import { useState } from "react";
import { errorMessage } from "../api/calls";
import { isEditConflict, type StoredFile } from "../api/file";
import * as api from "../api/picks";
import type { RuleFault, Service } from "../api/records";
import { toFileText } from "../model/lineEndings";
import { relocateFaults } from "../model/rules";
import { useWords } from "../words";
import { TextAreaEditor, selectLine } from "./TextAreaEditor";
import { ErrorMessage } from "./ErrorMessage";
import { MergeNotice } from "./MergeNotice";
import { PickHead } from "./PickHead";
import { PickRow, hasSeveralInstances } from "./PickRow";
import { PICKS_URL } from "./route";
import { useDraft } from "./useDraft";
import { useStoredFile } from "./useStoredFile";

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
  const { stored, failure, reload } = useStoredFile(api.fetchRules, canEdit);
  return (
    <main>
      <div className="rules">
        <div>
          <h2>{words.picks.rulesTitle}</h2>
          <p className="quiet">{words.picks.rulesHelp}</p>
        </div>
        {stored ? <Rules stored={stored} reload={reload} services={services} canEdit={canEdit} /> : !failure && <p className="quiet">{words.loading}</p>}
        <ErrorMessage text={failure} />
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

function Rules({ stored, reload, services, canEdit }: { stored: api.Rules & StoredFile; reload: () => Promise<void>; services: readonly Service[]; canEdit: boolean }) {
  const words = useWords();
  const { count } = words.format;
  const editing = useDraft("log rules", stored, canEdit);
  const { draft, isUnchanged, unresolved, update } = editing;
  const { base, text } = draft;
  const [lastValidation, setValidation] = useState<Validation | null>(null);
  const validation = lastValidation ?? stored;
  const [dryRunResult, setDryRunResult] = useState<api.RuleTrial | null>(null);
  const [runningAction, setRunningAction] = useState<"" | "trying" | "saving">("");
  const [savedText, setSavedText] = useState<string | null>(null);
  const notice = savedText === text ? words.picks.saved : "";
  const [failure, setFailure] = useState("");
  const faults = relocateFaults(validation.faults, validation.text, text);

  const onChange = (next: string) => update({ text: next });
  const runAction = async (action: typeof runningAction, call: () => Promise<void>) => {
    if (runningAction) return;
    setRunningAction(action);
    setSavedText(null);
    setFailure("");
    setDryRunResult(null);
    try {
      await call();
    } catch (error) {
      // An edit conflict needs no message, because the reload reveals it.
      if (!isEditConflict(error)) setFailure(errorMessage(error));
    }
    if (action === "saving") await reload();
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
      // A worker on an earlier release checks no version.
      if (base.version === null && (await api.fetchRules()).text !== base.text) return;
      update({ sent: text });
      const result = await api.saveRules(toFileText(text, editing.format), base.version);
      showFaults(result.faults);
      if (result.saved) setSavedText(text);
    });

  return (
    <>
      <MergeNotice {...editing} />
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
          <button type="button" disabled={runningAction !== "" || isUnchanged || unresolved !== null} onClick={() => void save()}>
            {words.picks.save}
          </button>
          <span role="status">
            {runningAction === "trying"
              ? words.picks.trying
              : notice || [faults.length > 0 && words.picks.faults(faults.length), !isUnchanged && words.picks.unsaved].filter(Boolean).join(" ")}
          </span>
        </p>
      )}
      <ErrorMessage text={failure} />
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

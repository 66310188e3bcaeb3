import { useEffect, useEffectEvent, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { errorMessage } from "../api/calls";
import { applyFile, isEditConflict, fetchStoredFaults, type Difference, type StoredFile } from "../api/file";
import type { TrialRequest } from "../api/trial";
import { toFileText } from "../model/lineEndings";
import { plansOf } from "../model/difference";
import { fileHeadline } from "../model/fileDraft";
import { definitionOf } from "../model/file";
import { relocateFaults } from "../model/rules";
import { trialHeadline, affectedDevices } from "../model/trial";
import { useWords } from "../words";
import { deviceNow } from "../words/plantTime";
import { ChangeGraph } from "./ChangeGraph";
import { ChangeList } from "./ChangeList";
import { CodeField } from "./CodeField";
import { TextWithCode } from "./TextWithCode";
import { ErrorMessage } from "./ErrorMessage";
import { MergeNotice } from "./MergeNotice";
import { Revisions } from "./Revisions";
import { PIPELINE_URL } from "./route";
import { useHeadline } from "./useHeadline";
import { TrialView } from "./TrialView";
import { usePolled } from "./usePolled";
import { useDifference } from "./useDifference";
import { useDraft } from "./useDraft";
import { useTrial } from "./useTrial";

const EXAMPLE = `microservices:
  clock:                # writes a line every 5 s
    always: yes
    withoutKanban: yes
    command: [sh, -c, "while sleep 5; do date; done"]
`;

interface FileEditorProps {
  serviceName: string | null;
  stored: StoredFile;
  failure: string;
  canEdit: boolean;
  reload: () => Promise<void>;
}

/**
 * Edits the current services.yml, and previews the effects of a change before it is applied. `canEdit` is whether the user may make
 * changes.
 */
export function FileEditor({ serviceName, stored, failure: loadFailure, canEdit, reload }: FileEditorProps) {
  const words = useWords();
  // AION sends no version if it has masked the secrets in the file. Such a file must not be saved.
  const isEditable = canEdit && stored.version !== null;
  const editing = useDraft("file", stored, isEditable);
  const { draft, isUnchanged, unresolved, update } = editing;
  const { base, text } = draft;
  // The draft's edition if the user has asked to apply it, until AION has checked the text. A merge starts a new edition.
  const [requestedEdition, setRequestedEdition] = useState<number | null>(null);
  const [busy, setBusy] = useState(false);
  const [differenceToConfirm, setDifferenceToConfirm] = useState<Difference | null>(null);
  const [applied, setApplied] = useState({ text: "", notice: "" });
  const notice = applied.text === text ? applied.notice : "";
  const [failure, setFailure] = useState("");
  const [jumpTarget, setJumpTarget] = useState<{ line: number; focus: boolean } | null>(null);
  // The request for a dry run ("trial") of the draft. While it is set, the trial's view replaces the editor.
  const [trialRequest, setTrialRequest] = useState<TrialRequest | null>(null);

  const { comparison, failure: checkFailure } = useDifference(isEditable && (!isUnchanged || text.trim()) ? text : null, stored);
  // The result of validating the draft and comparing it with the stored file, or null while that result is outdated.
  const currentDifference = comparison?.text === text && comparison.storedFile === stored ? comparison.difference : null;
  const diskFaults = usePolled(`faults ${isEditable}`, async () => (isEditable ? [] : fetchStoredFaults()), 0).value;
  const faults = useMemo(() => (isEditable ? (comparison ? relocateFaults(comparison.difference.faults, comparison.text, text) : []) : (diskFaults ?? [])), [isEditable, comparison, text, diskFaults]);
  const hasErrors = faults.some(({ severity }) => severity === "ERROR");
  const trial = useTrial(trialRequest, words.trial.connectionLost);
  const validation = isEditable ? currentDifference && { faults, changeCount: plansOf(currentDifference).flatMap((plan) => plan.changes).length } : { faults, changeCount: 0 };
  useHeadline(trial ? trialHeadline(trial, words) : fileHeadline({ stored, isUnchanged, validation, failure: loadFailure }, words));

  // Jump once to the microservice that the URL names.
  const [lastJumpedService, setLastJumpedService] = useState<string | null>(null);
  if (serviceName !== lastJumpedService) {
    setLastJumpedService(serviceName);
    const definition = serviceName ? definitionOf(text, serviceName) : null;
    if (definition) setJumpTarget({ line: definition.line, focus: true });
  }

  const onChange = (next: string) => {
    update({ text: next });
    setRequestedEdition(null);
    setFailure("");
  };
  const replaceText = (next?: string) => {
    editing.replaceText(next);
    setFailure("");
  };
  // A text can be applied if it has been validated, has no errors or conflicts, and changes something.
  const canApply = isEditable && !busy && !hasErrors && currentDifference !== null && !unresolved && (!isUnchanged || currentDifference.changed);
  // The confirmation belongs to one diff result, so it disappears when the text or the stored file changes.
  const isConfirming = canApply && differenceToConfirm === currentDifference;
  const submit = async (isConfirmed = false) => {
    if (!canApply || base.version === null) return;
    // `endsEverything` means that the change stops every running microservice.
    const needsConfirmation = currentDifference.endsEverything && !isConfirmed;
    setDifferenceToConfirm(needsConfirmation ? currentDifference : null);
    if (needsConfirmation) return;
    setBusy(true);
    setFailure("");
    update({ sent: text });
    try {
      const result = await applyFile(toFileText(text, editing.format), base.version);
      if (!result.faults.some(({ severity }) => severity === "ERROR")) setApplied({ text, notice: words.file.applied(words.format.timeOfDay(deviceNow())) });
    } catch (error) {
      // An edit conflict needs no message here, because the reload below reveals it.
      if (!isEditConflict(error)) setFailure(errorMessage(error));
    }
    await reload();
    setBusy(false);
  };
  const isChecking = isEditable && !busy && !isUnchanged && !unresolved && !currentDifference && !checkFailure;
  const isRequested = requestedEdition === draft.edition;
  const applyAsRequested = useEffectEvent(() => {
    setRequestedEdition(null);
    void submit();
  });
  useEffect(() => {
    if (!isRequested || isChecking) return;
    const timer = window.setTimeout(() => applyAsRequested());
    return () => window.clearTimeout(timer);
  }, [isRequested, isChecking]);
  // The first device that the change affects, for the dry run: "" is this device, and undefined means that there is nothing to try.
  const [trialDevice] = currentDifference && canApply ? affectedDevices(currentDifference) : [];
  const tryButton = useRef<HTMLButtonElement>(null);
  const leaveTrial = (shouldApply: boolean) => {
    flushSync(() => setTrialRequest(null));
    tryButton.current?.focus();
    if (shouldApply) void submit();
  };

  const editor = (
    <div className="file-desk" hidden={trial !== null}>
      <section className="file-text" aria-label={words.file.title}>
        <MergeNotice {...editing} />
        {canEdit && !isEditable && (
          <p>
            <TextWithCode text={words.file.secretsMasked} />
          </p>
        )}
        <CodeField
          label={words.file.title}
          text={text}
          edition={draft.edition}
          isUndoable={draft.isUndoable}
          {...(isEditable && { onChange })}
          onSubmit={() => setRequestedEdition(draft.edition)}
          faults={isEditable ? faults : undefined}
          jumpTo={jumpTarget}
        />
        {isEditable ? (
          <>
            <p className="act">
              {!text.trim() && (
                <button type="button" className="plain" onClick={() => replaceText(EXAMPLE)}>
                  {words.file.example}
                </button>
              )}
              <button type="button" disabled={!canApply && !isChecking} onClick={() => setRequestedEdition(draft.edition)}>
                {words.file.apply}
              </button>
              <button
                type="button"
                className="plain"
                ref={tryButton}
                disabled={trialDevice === undefined}
                onClick={() => setTrialRequest({ text, since: "24h", device: trialDevice ?? "", run: [] })}
              >
                {words.trial.tryIt}
              </button>
              {!isUnchanged && (
                <button type="button" className="plain" onClick={() => replaceText()}>
                  {words.file.discard}
                </button>
              )}
              <span role="status">{busy || isRequested ? words.file.applying : notice}</span>
              {notice && (
                <a className="link" href={PIPELINE_URL}>
                  {words.file.seePipeline}
                </a>
              )}
            </p>
            {isConfirming && (
              <p className="act notice" role="alert">
                <span>{words.file.endsEverything}</span>
                <button type="button" onClick={() => void submit(true)}>
                  {words.file.endAll}
                </button>
                <button type="button" className="plain" autoFocus onClick={() => setDifferenceToConfirm(null)}>
                  {words.file.cancel}
                </button>
              </p>
            )}
            <p className="quiet hint">{words.file.keyboardHelp}</p>
          </>
        ) : (
          !canEdit && <p className="quiet">{words.file.readOnlyHint}</p>
        )}
        <ErrorMessage text={failure ? `${words.file.cantApply} ${failure}` : checkFailure} />
      </section>
      <aside>
        {faults.length > 0 && (
          <section>
            <h2>{words.file.faults}</h2>
            <ul className="file-faults">
              {faults.map(({ severity, line, message, hint }, index) => (
                <li key={index}>
                  {isEditable ? (
                    <button type="button" className={`link ${severity.toLowerCase()}`} onClick={() => setJumpTarget({ line, focus: true })}>
                      {words.file.fault(`${line}`, message, hint)}
                    </button>
                  ) : (
                    // No link: the errors refer to the file on disk, but a read-only user sees the last valid file.
                    <span className={severity.toLowerCase()}>{words.file.fault(`${line}`, message, hint)}</span>
                  )}
                </li>
              ))}
            </ul>
          </section>
        )}
        {!isUnchanged && !hasErrors && comparison && (
          <section aria-busy={!currentDifference}>
            <h2>{words.file.applyChangesTitle}</h2>
            {comparison.difference.changes.length > 0 ? (
              <>
                <ChangeGraph difference={comparison.difference} />
                <ChangeList difference={comparison.difference} />
              </>
            ) : (
              <p className="quiet">{words.file.noDifference}</p>
            )}
          </section>
        )}
        <Revisions version={stored.text} />
      </aside>
    </div>
  );
  return (
    <>
      {editor}
      {trial && comparison && (
        <TrialView trial={trial} difference={comparison.difference} onRerun={setTrialRequest} onBack={() => leaveTrial(false)} onApply={canApply ? () => leaveTrial(true) : null} />
      )}
    </>
  );
}

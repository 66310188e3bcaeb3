import { useEffect, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { errorMessage } from "../api/calls";
import { getDraft, storeDraft } from "../api/drafts";
import { apply, isEditConflict, storedFaults, type Difference, type StoredFile } from "../api/file";
import type { TrialRequest } from "../api/trial";
import { toFileText, toEditorText } from "../model/breaks";
import { plansOf } from "../model/difference";
import { fileHeadline, draftOf, rebase, type Draft } from "../model/edited";
import { definitionOf } from "../model/file";
import { relocateFaults } from "../model/rules";
import { trialHeadline, triableDevices } from "../model/trial";
import { useWords } from "../words";
import { deviceNow } from "../words/plantTime";
import { ChangeGraph } from "./ChangeGraph";
import { ChangeList } from "./ChangeList";
import { CodeField } from "./CodeField";
import { Commands } from "./Commands";
import { Failure } from "./Failure";
import { Revisions } from "./Revisions";
import { toPipeline } from "./route";
import { useHeadline } from "./useHeadline";
import { TrialView } from "./TrialView";
import { usePolled } from "./usePolled";
import { useDifference } from "./useDifference";
import { useTrial } from "./useTrial";

const EXAMPLE = `microservices:
  clock:                # writes a line every 5 s
    always: yes
    withoutKanban: yes
    command: [sh, -c, "while sleep 5; do date; done"]
`;

const textOf = (stored: string) => toEditorText(stored).text;

interface FileEditorProps {
  part: string | null;
  stored: StoredFile;
  failure: string;
  canEdit: boolean;
  reload: () => Promise<void>;
}

/**
 * Edits the current services.yml, and previews the effects of a change before it is applied. `canEdit` is whether the user may make
 * changes.
 */
export function FileEditor({ part, stored, failure: loadFailure, canEdit, reload }: FileEditorProps) {
  const words = useWords();
  // A file without a version has masked secrets, and must not be saved.
  const editable = canEdit && stored.version !== null;
  const [draft, setDraft] = useState<Draft>(() => (editable && getDraft<Draft>("file")) || draftOf(stored, textOf(stored.text)));
  const [comparing, setComparing] = useState(false);
  const [busy, setBusy] = useState(false);
  const [toConfirm, setToConfirm] = useState<Difference | null>(null);
  const [notice, setNotice] = useState("");
  const [failure, setFailure] = useState("");
  const [place, setPlace] = useState<{ line: number; focus: boolean } | null>(null);
  // The request for a dry run ("trial") of the draft. While it is set, the trial's view replaces the editor.
  const [toTry, setToTry] = useState<TrialRequest | null>(null);

  // Rebase the draft if the stored file has changed.
  const rebased = rebase(draft, stored, textOf);
  if (rebased !== "conflict" && rebased !== draft) setDraft(rebased);
  const { base, text } = draft;
  const before = useMemo(() => toEditorText(base.text), [base]);
  const same = text === before.text;
  useEffect(() => {
    storeDraft("file", same ? null : draft);
  }, [draft, same]);
  useEffect(() => {
    if (same) return;
    const warn = (event: BeforeUnloadEvent) => event.preventDefault();
    window.addEventListener("beforeunload", warn);
    return () => window.removeEventListener("beforeunload", warn);
  }, [same]);

  const { compared, failure: checkFailure } = useDifference(editable && (!same || text.trim()) ? text : null, stored);
  // The validation result, or null while it is outdated.
  const current = compared?.text === text && compared.against === stored ? compared.difference : null;
  const diskFaults = usePolled(`faults ${editable}`, async () => (editable ? [] : storedFaults()), 0).value;
  const faults = useMemo(() => (editable ? (compared ? relocateFaults(compared.difference.faults, compared.text, text) : []) : (diskFaults ?? [])), [editable, compared, text, diskFaults]);
  const hasErrors = faults.some(({ severity }) => severity === "ERROR");
  const trial = useTrial(toTry, words.trial.brokeOff);
  const checked = editable ? current && { faults, changes: plansOf(current).flatMap((plan) => plan.changes).length } : { faults, changes: 0 };
  useHeadline(trial ? trialHeadline(trial, words) : fileHeadline({ stored, same, checked, failure: loadFailure }, words));

  // Jump once to the microservice that the URL names.
  const [shownPart, setShownPart] = useState<string | null>(null);
  if (part !== shownPart) {
    setShownPart(part);
    const definition = part ? definitionOf(text, part) : null;
    if (definition) setPlace({ line: definition.line, focus: true });
  }

  const change = (next: string) => {
    setDraft((old) => ({ ...old, text: next }));
    setNotice("");
    setFailure("");
  };
  const replaceText = (next: string) => {
    setDraft((old) => draftOf(stored, next, old));
    setComparing(false);
    setFailure("");
  };
  // Apply is enabled for a validated text without errors or conflicts that changes something.
  const canApply = editable && !busy && !hasErrors && current !== null && rebased !== "conflict" && (!same || current.changed);
  // The confirmation belongs to one diff result, so it disappears when the text or the stored file changes.
  const confirming = canApply && toConfirm === current;
  const submit = async (confirmed = false) => {
    if (!canApply || base.version === null) return;
    const mustAsk = current.endsEverything && !confirmed;
    setToConfirm(mustAsk ? current : null);
    if (mustAsk) return;
    setBusy(true);
    setFailure("");
    try {
      const done = await apply(toFileText(text, before.form), base.version);
      if (!done.faults.some(({ severity }) => severity === "ERROR")) setNotice(words.file.applied(words.format.seconds(deviceNow())));
      setComparing(false);
    } catch (reason) {
      // An edit conflict needs no message here, because the reload below reveals it.
      if (!isEditConflict(reason)) setFailure(errorMessage(reason));
    }
    await reload();
    setBusy(false);
  };
  // The first device that the change affects, for the dry run: "" is this device, and undefined means that there is nothing to try.
  const [device] = current && canApply ? triableDevices(current) : [];
  const tryButton = useRef<HTMLButtonElement>(null);
  const leaveTrial = (applying: boolean) => {
    flushSync(() => setToTry(null));
    tryButton.current?.focus();
    if (applying) void submit();
  };
  const other = useMemo(
    () => (comparing ? { text: before.text, buttons: { keep: words.file.keep, take: words.file.take } } : null),
    [comparing, before, words],
  );

  const editor = (
    <div className="file-desk" hidden={trial !== null}>
      <section className="file-text" aria-label={words.file.title}>
        {rebased === "conflict" && (
          <p className="act notice" role="alert">
            <span>{words.file.changedMeanwhile}</span>
            <button
              type="button"
              className="plain"
              onClick={() => {
                setDraft((old) => ({ ...old, base: stored }));
                setComparing(true);
              }}
            >
              {words.file.compareBoth}
            </button>
            <button type="button" className="plain" onClick={() => replaceText(textOf(stored.text))}>
              {words.file.takeAll}
            </button>
          </p>
        )}
        {comparing && <p role="status">{words.file.comparing}</p>}
        {canEdit && !editable && (
          <p>
            <Commands text={words.file.hidden} />
          </p>
        )}
        <CodeField
          label={words.file.title}
          text={text}
          edition={draft.edition}
          {...(editable && { change })}
          submit={() => void submit()}
          faults={editable ? faults : undefined}
          compareWith={other}
          jumpTo={place}
        />
        {editable ? (
          <>
            <p className="act">
              {!text.trim() && (
                <button type="button" className="plain" onClick={() => replaceText(EXAMPLE)}>
                  {words.file.example}
                </button>
              )}
              <button type="button" disabled={!canApply} onClick={() => void submit()}>
                {words.file.apply}
              </button>
              <button
                type="button"
                className="plain"
                ref={tryButton}
                disabled={device === undefined}
                onClick={() => setToTry({ text, since: "24h", device: device ?? "", run: [] })}
              >
                {words.trial.tryIt}
              </button>
              {!same && (
                <button type="button" className="plain" onClick={() => replaceText(textOf(stored.text))}>
                  {words.file.discard}
                </button>
              )}
              <span role="status">{busy ? words.file.applying : notice}</span>
              {notice && (
                <a className="link" href={toPipeline}>
                  {words.file.seePipeline}
                </a>
              )}
            </p>
            {confirming && (
              <p className="act notice" role="alert">
                <span>{words.file.endsEverything}</span>
                <button type="button" onClick={() => void submit(true)}>
                  {words.file.endAll}
                </button>
                <button type="button" className="plain" autoFocus onClick={() => setToConfirm(null)}>
                  {words.file.no}
                </button>
              </p>
            )}
            <p className="quiet hint">{words.file.keys}</p>
          </>
        ) : (
          !canEdit && <p className="quiet">{words.file.showOnly}</p>
        )}
        <Failure text={failure ? `${words.file.cantApply} ${failure}` : checkFailure} />
      </section>
      <aside>
        {faults.length > 0 && (
          <section>
            <h2>{words.file.faults}</h2>
            <ul className="file-faults">
              {faults.map(({ severity, line, message, hint }, index) => (
                <li key={index}>
                  {editable ? (
                    <button type="button" className={`link ${severity.toLowerCase()}`} onClick={() => setPlace({ line, focus: true })}>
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
        {!same && !hasErrors && compared && (
          <section aria-busy={!current}>
            <h2>{words.file.differs}</h2>
            {compared.difference.changes.length > 0 ? (
              <>
                <ChangeGraph difference={compared.difference} />
                <ChangeList difference={compared.difference} />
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
      {trial && compared && (
        <TrialView trial={trial} difference={compared.difference} rerun={setToTry} back={() => leaveTrial(false)} apply={canApply ? () => leaveTrial(true) : null} />
      )}
    </>
  );
}

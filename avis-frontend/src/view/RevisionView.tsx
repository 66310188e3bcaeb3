import { useState } from "react";
import { applyFile, fetchRevision, fetchRevisions, type StoredFile } from "../api/file";
import { toEditorText } from "../model/lineEndings";
import { useWords } from "../words";
import { CallButton } from "./CallButton";
import { ChangeGraph } from "./ChangeGraph";
import { ChangeList } from "./ChangeList";
import { CodeField } from "./CodeField";
import { ErrorMessage } from "./ErrorMessage";
import { navigate, fileUrl } from "./route";
import { useHeadline } from "./useHeadline";
import { usePolled } from "./usePolled";
import { useDifference } from "./useDifference";

interface RevisionViewProps {
  id: string;
  stored: StoredFile;
  canEdit: boolean;
  reload: () => Promise<void>;
}

/**
 * Compares an earlier revision of services.yml with the current file, and offers to roll back to it. `canEdit` is whether the user may make
 * changes.
 */
export function RevisionView({ id, stored, canEdit, reload }: RevisionViewProps) {
  const words = useWords();
  const { value: text, failure } = usePolled(`${id} ${canEdit}`, () => fetchRevision(id), 0);
  const savedAt = usePolled("revisions", fetchRevisions, 0).value?.find((revision) => revision.id === id)?.at;
  // The version that the user saw when asking for the rollback. The rollback must not undo a later change.
  const [seenVersion, setSeenVersion] = useState<string | null>(null);
  const isConfirming = seenVersion !== null;
  const isCurrent = text === stored.text;
  // The last argument marks the comparison as a rollback.
  const { comparison, failure: checkFailure } = useDifference(canEdit && text !== undefined && !isCurrent ? text : null, stored, true);
  useHeadline({ tone: "rest", title: savedAt ? words.file.revisionOf(words.format.timestamp(Date.parse(savedAt))) : words.file.title, detail: isCurrent ? words.file.matchesCurrent : "", link: null });
  const rollBack = async () => {
    if (text === undefined || seenVersion === null) return;
    // The last argument marks the change as a rollback.
    const { faults } = await applyFile(text, seenVersion, true).finally(reload);
    const error = faults.find(({ severity }) => severity === "ERROR");
    if (error) throw new Error(words.file.fault(`${error.line}`, error.message, error.hint));
  };
  const difference = comparison?.difference;
  return (
    <div className="file-desk">
      <section className="file-text">
        {text === undefined ? (
          <p className={failure ? "bad" : "quiet"} role={failure ? "alert" : undefined}>
            {failure ?? words.loading}
          </p>
        ) : (
          <>
            {!isCurrent && <p className="quiet">{words.file.revisionHelp}</p>}
            <CodeField label={words.file.title} text={toEditorText(text).text} compareWith={isCurrent ? null : toEditorText(stored.text).text} />
          </>
        )}
        <p className="act">
          {canEdit && text !== undefined && !isCurrent && !isConfirming && (
            <button type="button" onClick={() => setSeenVersion(stored.version)}>
              {words.file.rollBack}
            </button>
          )}
          {isConfirming && (
            <>
              {difference?.endsEverything && <strong role="alert">{words.file.endsEverything}</strong>}
              <span>{words.file.confirmRollback}</span>
              <CallButton autoFocus call={rollBack} onDone={() => navigate(fileUrl())}>
                {words.file.rollbackButton}
              </CallButton>
              <button type="button" className="plain" onClick={() => setSeenVersion(null)}>
                {words.file.cancel}
              </button>
            </>
          )}
          <a className="link" href={fileUrl()}>
            {words.file.back}
          </a>
        </p>
        <ErrorMessage text={checkFailure} />
      </section>
      <aside>
        {difference && (
          <section>
            <h2>{words.file.rollbackChangesTitle}</h2>
            {difference.changes.length > 0 ? (
              <>
                <ChangeGraph difference={difference} />
                <ChangeList difference={difference} />
              </>
            ) : (
              <p className="quiet">{words.file.noDifference}</p>
            )}
          </section>
        )}
      </aside>
    </div>
  );
}

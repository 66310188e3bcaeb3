import { useMemo, useState } from "react";
import { apply, revision, revisions, type StoredFile } from "../api/file";
import { toEditorText } from "../model/breaks";
import { useWords } from "../words";
import { CallButton } from "./CallButton";
import { ChangeGraph } from "./ChangeGraph";
import { ChangeList } from "./ChangeList";
import { CodeField } from "./CodeField";
import { Failure } from "./Failure";
import { navigate, toFile } from "./route";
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
  const { value: text, failure } = usePolled(`${id} ${canEdit}`, () => revision(id), 0);
  const at = usePolled("revisions", revisions, 0).value?.find((one) => one.id === id)?.at;
  const [confirming, setConfirming] = useState(false);
  const same = text === stored.text;
  // The last argument marks the comparison as a rollback.
  const { compared, failure: checkFailure } = useDifference(canEdit && text !== undefined && !same ? text : null, stored, true);
  const other = useMemo(() => ({ text: toEditorText(stored.text).text, buttons: null }), [stored]);
  useHeadline({ tone: "rest", strong: at ? words.file.revisionOf(words.format.stamp(Date.parse(at))) : words.file.title, quiet: same ? words.file.isToday : "", about: null });
  const rollBack = async () => {
    if (text === undefined || stored.version === null) return;
    // The last argument marks the change as a rollback.
    const { faults } = await apply(text, stored.version, true).finally(reload);
    const error = faults.find(({ severity }) => severity === "ERROR");
    if (error) throw new Error(words.file.fault(`${error.line}`, error.message, error.hint));
  };
  const difference = compared?.difference;
  return (
    <div className="file-desk">
      <section className="file-text">
        {text === undefined ? (
          <p className={failure ? "bad" : "quiet"} role={failure ? "alert" : undefined}>
            {failure ?? words.loading}
          </p>
        ) : (
          <>
            {!same && <p className="quiet">{words.file.revisionMeans}</p>}
            <CodeField label={words.file.title} text={toEditorText(text).text} compareWith={same ? null : other} />
          </>
        )}
        <p className="act">
          {canEdit && text !== undefined && !same && !confirming && (
            <button type="button" onClick={() => setConfirming(true)}>
              {words.file.rollBack}
            </button>
          )}
          {confirming && (
            <>
              {difference?.endsEverything && <strong role="alert">{words.file.endsEverything}</strong>}
              <span>{words.file.sure}</span>
              <CallButton autoFocus call={rollBack} done={() => navigate(toFile())}>
                {words.file.yes}
              </CallButton>
              <button type="button" className="plain" onClick={() => setConfirming(false)}>
                {words.file.no}
              </button>
            </>
          )}
          <a className="link" href={toFile()}>
            {words.file.back}
          </a>
        </p>
        <Failure text={checkFailure} />
      </section>
      <aside>
        {difference && (
          <section>
            <h2>{words.file.wouldChange}</h2>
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

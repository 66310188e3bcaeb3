import { useEffect, useState } from "react";
import { errorMessage } from "../api/calls";
import { getDraft, storeDraft } from "../api/drafts";
import * as calls from "../api/picks";
import type { RuleFault, Service } from "../api/records";
import { ensureDraft, relocateFaults, type RulesDraft } from "../model/rules";
import { useWords } from "../words";
import { Editor, showLine } from "./Editor";
import { Failure } from "./Failure";
import { PickHead } from "./PickHead";
import { PickRow, hasSeveralInstances } from "./PickRow";
import { toPicks } from "./route";
import { usePolled } from "./usePolled";

const FIELD = "rules";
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
  const { value, failure } = usePolled("rules", calls.rules, 0);
  return (
    <main>
      <div className="rules">
        <div>
          <h2>{words.picks.rulesTitle}</h2>
          <p className="quiet">{words.picks.rulesMean}</p>
        </div>
        {value ? (
          <Rules stored={value} services={services} canEdit={canEdit} />
        ) : (
          <p className={failure ? "bad" : "quiet"} role={failure ? "alert" : undefined}>
            {failure ?? words.loading}
          </p>
        )}
        <p>
          <a className="link" href={toPicks}>
            {words.picks.back}
          </a>
        </p>
      </div>
    </main>
  );
}

interface Checked {
  text: string;
  faults: readonly RuleFault[];
}

function Rules({ stored, services, canEdit }: { stored: calls.Rules; services: readonly Service[]; canEdit: boolean }) {
  const words = useWords();
  const { count } = words.format;
  const [first] = useState(() => ensureDraft(getDraft<RulesDraft>(FIELD), stored.text));
  // The stored rules on which the user's text is based.
  const [known, setKnown] = useState(first.known);
  const [text, setText] = useState(first.text);
  const [checked, setChecked] = useState<Checked>(stored);
  const [tried, setTried] = useState<calls.RuleTrial | null>(null);
  // Rules that another user has saved meanwhile. The first attempt to save only reports the conflict, and a second attempt overwrites them.
  const [theirs, setTheirs] = useState<string | null>(null);
  const [busy, setBusy] = useState<"" | "trying" | "saving">("");
  const [notice, setNotice] = useState("");
  const [failure, setFailure] = useState("");
  const faults = relocateFaults(checked.faults, checked.text, text);
  /** The latest stored version of the rules that the user has been told about. */
  const lastSeen = theirs ?? known;
  useEffect(() => storeDraft(FIELD, text === lastSeen ? null : { text, known }), [text, lastSeen, known]);

  const change = (next: string) => {
    setText(next);
    setNotice("");
  };
  const act = async (action: typeof busy, call: () => Promise<void>) => {
    if (busy) return;
    setBusy(action);
    setNotice("");
    setFailure("");
    setTried(null);
    try {
      await call();
    } catch (reason) {
      setFailure(errorMessage(reason));
    }
    setBusy("");
  };
  const showFaults = (faults: readonly RuleFault[]) => {
    setChecked({ text, faults });
    if (faults[0]) showLine(FIELD, faults[0].line);
  };
  const dryRun = () =>
    act("trying", async () => {
      const found = await calls.tryRules(text);
      showFaults(found.faults);
      if (found.faults.length === 0 || found.lines > 0) setTried(found);
    });
  const save = () =>
    act("saving", async () => {
      const { text: newest } = await calls.rules();
      if (newest !== lastSeen) {
        setTheirs(newest);
        return;
      }
      const saved = await calls.saveRules(text);
      showFaults(saved.faults);
      if (!saved.saved) return;
      // Update the draft directly, because the user may have left the page. Keep anything typed since the save started.
      const draft = getDraft<RulesDraft>(FIELD);
      storeDraft(FIELD, draft && draft.text !== text ? { ...draft, known: text } : null);
      setTheirs(null);
      setKnown(text);
      setNotice(words.picks.saved);
    });

  return (
    <>
      <Editor
        id={FIELD}
        label={words.picks.rules}
        value={text}
        faults={faults}
        change={change}
        submit={() => void dryRun()}
        readOnly={!canEdit}
      />
      {canEdit && (
        <p className="act">
          {!text.trim() && (
            <button type="button" className="plain" onClick={() => change(EXAMPLE)}>
              {words.picks.example}
            </button>
          )}
          <button type="button" className="plain" disabled={busy !== ""} onClick={() => void dryRun()}>
            {words.picks.tryRules}
          </button>
          <button type="button" disabled={busy !== "" || text === lastSeen} onClick={() => void save()}>
            {words.picks.save}
          </button>
          <span role="status">
            {busy === "trying"
              ? words.picks.trying
              : notice || [faults.length > 0 && words.picks.faults(faults.length), text !== lastSeen && words.picks.unsaved].filter(Boolean).join(" ")}
          </span>
        </p>
      )}
      <Failure text={failure} />
      {theirs !== null && (
        <p className="act" role="alert">
          <span>{words.picks.changedMeanwhile}</span>
          <button
            type="button"
            className="plain"
            onClick={() => {
              setKnown(theirs);
              setText(theirs);
              setChecked({ text: theirs, faults: [] });
              setTheirs(null);
            }}
          >
            {words.picks.takeTheirs}
          </button>
        </p>
      )}
      {tried && (
        <section className="tried" aria-label={words.picks.tryRules}>
          <p role="status">{words.picks.wouldPick(tried.picks.length, count(tried.picks.length), count(tried.lines))}</p>
          {tried.picks.length > 0 && <PickHead found={tried} />}
          <ol>
            {tried.picks.map((pick) => (
              <PickRow key={pick.id} pick={pick} until={tried.until} several={hasSeveralInstances(pick.service, services)} />
            ))}
          </ol>
        </section>
      )}
    </>
  );
}

import { fetchRevisionChanges } from "../api/file";
import { controlRollout, type Rollout } from "../api/rollout";
import { plansOf } from "../model/difference";
import { toPlainText } from "../model/safeText";
import { isUnderWay } from "../model/rollout";
import { useWords } from "../words";
import { CallButton } from "./CallButton";
import { ChangeLines } from "./ChangeList";
import { Panel, PanelSection } from "./Panel";
import { fileUrl, PARKED_URL, revisionUrl, serviceUrl, workerUrl } from "./route";
import { ConfirmButton } from "./ConfirmButton";
import { usePolled } from "./usePolled";

interface RolloutPanelProps {
  rollout: Rollout;
  canEdit: boolean;
  /** Called after the user has paused, resumed, promoted or undone the rollout. */
  onChanged: () => void;
}

/**
 * Shows what a rollout (a stepwise deployment to the workers) changes or why it stopped, and the available actions. `canEdit` is whether
 * the user may make changes.
 */
export function RolloutPanel({ rollout, canEdit, onChanged }: RolloutPanelProps) {
  const words = useWords();
  // `evidence` holds the compared metrics. `away` names the unreachable workers, and `held` the workers that are pinned to their revision.
  // `rollout.trial` is the status of the dry run that tests a step without live kanban.
  const { state, summary, evidence, away, held } = rollout;
  const isStopped = state === "stopped";
  const cause = evidence.find(({ worse }) => worse);
  const [device] = cause?.devices ?? [];
  // The number of dead letters on each worker that has any.
  const deadLetterCounts = Object.entries(rollout.givenUp).filter(([, count]) => count > 0);
  return (
    <Panel title={isStopped ? words.rollout.whyStopped : words.rollout.whatChanges} closeUrl={null} takesFocus={false}>
      {(isStopped || isUnderWay(rollout)) && (
        <div>
          {isStopped && (
            <p className="why" lang="en">
              {toPlainText(cause?.text ?? summary)}
            </p>
          )}
          {isStopped && cause?.reason && <pre className="said">{toPlainText(cause.reason)}</pre>}
          {isStopped && cause && device && (
            <p className="do">
              <a className="link" href={workerUrl(device, serviceUrl(cause.microservice))}>
                {words.fleet.serviceOn(cause.microservice, device)}
              </a>
            </p>
          )}
          {rollout.trial && (
            <p className="why" lang="en">
              {toPlainText(rollout.trial)}
            </p>
          )}
          <p className="do quiet">{isStopped ? words.rollout.stoppedHelp : words.rollout.stopsByItself}</p>
        </div>
      )}
      {canEdit && state !== "done" && <Actions key={state} rollout={rollout} onChanged={onChanged} />}
      <Changes revision={rollout.revision} />
      {deadLetterCounts.length > 0 && (
        <PanelSection title={words.rollout.metrics.givenUp}>
          <ul className="ways">
            {deadLetterCounts.map(([name, count]) => (
              <li key={name}>
                <a className="link" href={workerUrl(name, PARKED_URL)}>
                  {name}
                </a>
                <span className="quiet">{words.rollout.deadLetterCount(words.format.count(count))}</span>
              </li>
            ))}
          </ul>
        </PanelSection>
      )}
      {away.length > 0 && (
        <PanelSection title={words.rollout.notCompared} aside={words.fleet.devices(away.length)}>
          <p>{words.rollout.unreachableWorkers(away.join(", "))}</p>
        </PanelSection>
      )}
      {held.length > 0 && (
        <PanelSection title={words.rollout.held} aside={words.fleet.devices(held.length)}>
          <p>{words.rollout.heldWorkers(held.join(", "))}</p>
        </PanelSection>
      )}
      <PanelSection title={words.cycle.inTerminal}>
        <code>aionctl rollout status</code>
      </PanelSection>
    </Panel>
  );
}

/**
 * Renders the buttons that control the rollout. Promoting the change to all workers is offered only if the current step has timed out
 * without receiving any kanban (`untried`).
 */
function Actions({ rollout, onChanged }: Omit<RolloutPanelProps, "canEdit">) {
  const { rollout: words, file } = useWords();
  const isPaused = rollout.state === "paused";
  return isUnderWay(rollout) ? (
    <p className="act steer">
      <CallButton primary call={() => controlRollout(isPaused ? "resume" : "pause")} onDone={onChanged}>
        {isPaused ? words.resume : words.pause}
      </CallButton>
      {rollout.untried && (
        <ConfirmButton call={() => controlRollout("promote")} onDone={onChanged} question={words.confirmPromote} cancelLabel={file.cancel} danger={false}>
          {words.promote}
        </ConfirmButton>
      )}
      <ConfirmButton call={() => controlRollout("undo")} onDone={onChanged} question={words.confirmRevert} cancelLabel={file.cancel} danger={false}>
        {words.revert}
      </ConfirmButton>
    </p>
  ) : (
    <p className="act steer">
      <a className="link" href={fileUrl()}>
        {words.edit}
      </a>
      <ConfirmButton call={() => controlRollout("resume")} onDone={onChanged} question={words.confirmRestart} cancelLabel={file.cancel} danger={false}>
        {words.restart}
      </ConfirmButton>
    </p>
  );
}

/** Lists the changes of a revision. Renders nothing if AION no longer has the revision or if only a program changed. */
function Changes({ revision }: { revision: string }) {
  const words = useWords();
  const { value } = usePolled(revision, () => fetchRevisionChanges(revision), 0);
  const [plan] = plansOf({ changes: value ?? [] });
  if (!plan) return null;
  return (
    <PanelSection
      title={words.file.title}
      aside={
        <a className="link" href={revisionUrl(revision)}>
          {words.queue.changeFile}
        </a>
      }
    >
      <ChangeLines changes={plan.changes} />
    </PanelSection>
  );
}

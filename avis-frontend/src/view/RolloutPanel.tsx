import { revisionChanges } from "../api/file";
import { controlRollout, type Rollout } from "../api/rollout";
import { plansOf } from "../model/difference";
import { readable } from "../model/readable";
import { isUnderWay } from "../model/rollout";
import { useWords } from "../words";
import { CallButton } from "./CallButton";
import { ChangeLines } from "./ChangeList";
import { Panel, Part } from "./Panel";
import { toFile, toParked, toRevision, toService, toWorker } from "./route";
import { ConfirmButton } from "./ConfirmButton";
import { usePolled } from "./usePolled";

interface RolloutPanelProps {
  rollout: Rollout;
  canEdit: boolean;
  /** Called after the user has paused, resumed, promoted or undone the rollout. */
  changed: () => void;
}

/**
 * Shows what a rollout (a stepwise deployment to the workers) changes or why it stopped, and the available actions. `canEdit` is whether
 * the user may make changes.
 */
export function RolloutPanel({ rollout, canEdit, changed }: RolloutPanelProps) {
  const words = useWords();
  // `evidence` holds the compared metrics. `away` names the unreachable workers, and `held` the workers that are pinned to their revision.
  // `rollout.trial` is the status of the dry run that tests a step without live kanban.
  const { state, summary, evidence, away, held } = rollout;
  const stopped = state === "stopped";
  const cause = evidence.find(({ worse }) => worse);
  const [device] = cause?.devices ?? [];
  // The number of dead letters on each worker that has any.
  const givenUp = Object.entries(rollout.givenUp).filter(([, count]) => count > 0);
  return (
    <Panel title={stopped ? words.rollout.whyStopped : words.rollout.whatChanges} close={null} opened={false}>
      {(stopped || isUnderWay(rollout)) && (
        <div>
          {stopped && (
            <p className="why" lang="en">
              {readable(cause?.text ?? summary)}
            </p>
          )}
          {stopped && cause?.reason && <pre className="said">{readable(cause.reason)}</pre>}
          {stopped && cause && device && (
            <p className="do">
              <a className="link" href={toWorker(device, toService(cause.microservice))}>
                {words.fleet.serviceOn(cause.microservice, device)}
              </a>
            </p>
          )}
          {rollout.trial && (
            <p className="why" lang="en">
              {readable(rollout.trial)}
            </p>
          )}
          <p className="do quiet">{stopped ? words.rollout.mendIt : words.rollout.stopsByItself}</p>
        </div>
      )}
      {canEdit && state !== "done" && <Actions key={state} rollout={rollout} changed={changed} />}
      <Changes revision={rollout.revision} />
      {givenUp.length > 0 && (
        <Part title={words.rollout.figure.givenUp}>
          <ul className="ways">
            {givenUp.map(([name, count]) => (
              <li key={name}>
                <a className="link" href={toWorker(name, toParked)}>
                  {name}
                </a>
                <span className="quiet">{words.rollout.keptOn(words.format.count(count))}</span>
              </li>
            ))}
          </ul>
        </Part>
      )}
      {away.length > 0 && (
        <Part title={words.rollout.notCompared} beside={words.fleet.devices(away.length)}>
          <p>{words.rollout.getItLater(away.join(", "))}</p>
        </Part>
      )}
      {held.length > 0 && (
        <Part title={words.rollout.held} beside={words.fleet.devices(held.length)}>
          <p>{words.rollout.keepIt(held.join(", "))}</p>
        </Part>
      )}
      <Part title={words.cycle.inTerminal}>
        <code>aionctl rollout status</code>
      </Part>
    </Panel>
  );
}

/** Renders the buttons. Promoting the change to all workers is offered only if the step has timed out without any kanban (`untried`). */
function Actions({ rollout, changed }: Omit<RolloutPanelProps, "canEdit">) {
  const { rollout: words, file } = useWords();
  const paused = rollout.state === "paused";
  return isUnderWay(rollout) ? (
    <p className="act steer">
      <CallButton main call={() => controlRollout(paused ? "resume" : "pause")} done={changed}>
        {paused ? words.goOn : words.pause}
      </CallButton>
      {rollout.untried && (
        <ConfirmButton call={() => controlRollout("promote")} done={changed} question={words.promoteAsks} cancelLabel={file.no} danger={false}>
          {words.promote}
        </ConfirmButton>
      )}
      <ConfirmButton call={() => controlRollout("undo")} done={changed} question={words.takeBackAsks} cancelLabel={file.no} danger={false}>
        {words.takeBack}
      </ConfirmButton>
    </p>
  ) : (
    <p className="act steer">
      <a className="link" href={toFile()}>
        {words.edit}
      </a>
      <ConfirmButton call={() => controlRollout("resume")} done={changed} question={words.beginAgainAsks} cancelLabel={file.no} danger={false}>
        {words.beginAgain}
      </ConfirmButton>
    </p>
  );
}

/** Lists the changes of a revision. Renders nothing if AION no longer has the revision or if only a program changed. */
function Changes({ revision }: { revision: string }) {
  const words = useWords();
  const { value } = usePolled(revision, () => revisionChanges(revision), 0);
  const [plan] = plansOf({ changes: value ?? [] });
  if (!plan) return null;
  return (
    <Part
      title={words.file.title}
      beside={
        <a className="link" href={toRevision(revision)}>
          {words.queue.changeFile}
        </a>
      }
    >
      <ChangeLines changes={plan.changes} />
    </Part>
  );
}

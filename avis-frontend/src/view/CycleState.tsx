import type { Cycle } from "../api/records";
import { complementOf } from "../model/cycle";
import { useWords } from "../words";
import { TextWithCode } from "./TextWithCode";
import { Icon } from "./Icon";

/** Shows the percentage of late cycles, and the percentage that the goal allows. */
export function CycleState({ cycle }: { cycle: Cycle }) {
  const words = useWords().cycle;
  if (cycle.onTime === null) return <p className="quiet">{words.notMeasured(cycle.service)}</p>;
  return (
    <p className={cycle.belowGoal ? "state retry" : "state"}>
      <Icon icon={cycle.belowGoal ? "warning" : "ok"} />
      {words.latePercent(complementOf(cycle.onTime), complementOf(cycle.goal))}
    </p>
  );
}

/**
 * Shows why a cycle misses its goal, and what to do. The cause `core` means that no CPU core was free, and `rival` is then the busiest
 * other program. Renders nothing while the goal is met.
 */
export function CycleCause({ cycle }: { cycle: Cycle }) {
  const words = useWords().cycle;
  const code = cycle.causes[0]?.cause ?? "";
  const cause = words.causes[code];
  if (!cycle.belowGoal || !cause) return null;
  return (
    <div>
      <p className="why">
        {cause.description} {code === "core" && cycle.rival && words.busiestOtherProgram(cycle.rival)}
      </p>
      <p className="do quiet">
        <TextWithCode text={cause.remedy} />
      </p>
    </div>
  );
}

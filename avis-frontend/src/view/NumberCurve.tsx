import { useState } from "react";
import { finishedBy, nullIfNotFound } from "../api/calls";
import { curve } from "../api/pages";
import { curveOfKanban, HOUR } from "../model/curve";
import { visible } from "../model/readable";
import { useWords } from "../words";
import { Commands } from "./Commands";
import CurveChart from "./CurveChart";
import { NoNews } from "./NoNews";
import { Spans } from "./Spans";
import { useAsked } from "./useAsked";

const EVERY = 10_000;
/** The most that the log gives at once. */
const KANBAN = 1_000;

/** The curve of a number in a microservice's kanban: the one that AION keeps for a screen, or else one from the log. */
export default function NumberCurve({ service, keys }: { service: string; keys: readonly string[] }) {
  const words = useWords();
  const [span, setSpan] = useState(HOUR);
  const [kept, setKept] = useState(false);
  const field = keys.join(".");
  const ask = async () => {
    const found = await curve(service, field, span).catch(nullIfNotFound);
    setKept(found !== null);
    return found ?? curveOfKanban(await finishedBy(service, KANBAN), keys);
  };
  const { value, failure, heard } = useAsked(`curve ${service} ${field} ${span}`, ask, EVERY);
  return (
    <>
      {kept && <Spans span={span} choose={setSpan} />}
      <CurveChart curve={value} label={visible(field)} withTimes />
      {value && !kept && (
        <p className="quiet">
          <Commands text={words.screen.fromLog(words.format.count(value.points.length))} />
        </p>
      )}
      <NoNews failure={failure} heard={heard} />
    </>
  );
}

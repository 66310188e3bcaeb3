import type { TrialDifference, TrialResult, TriedService } from "../api/trial";
import { visible } from "../model/readable";
import { deadLetterCount, placeOf } from "../model/trial";
import { useWords } from "../words";

/** Shows the result of a dry run, which replays logged kanban through a changed services.yml: when and how the outputs differ. */
export function TrialFindings({ result }: { result: TrialResult }) {
  const { trial: words, format } = useWords();
  // The services that were executed (`ran`), those whose input was only compared (`watched`), and those without a conclusive result.
  const { ran, watched, untried } = result;
  const changed = ran.filter(({ differences }) => differences.length > 0);
  if (ran.length + watched.length === 0) return <p>{words.noRuleChanged}</p>;
  return (
    <>
      <p className="quiet">
        {words.tried(format.count(result.kanban), format.moment(Date.parse(result.from)), format.time(result.tookMillis))}{" "}
        {result.leftOut > 0 && words.leftOut(format.count(result.leftOut))}
      </p>
      {untried.length > 0 && (
        <table className="tried receivers">
          <caption>{words.notTried}</caption>
          <tbody>
            {untried.map(({ name, reason }) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td>{words.whyUntried[reason]}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {changed.length > 0 && (
        <div>
          <h2>{words.where}</h2>
          {changed.map((service) => (
            <OutputTimelines key={service.name} service={service} result={result} />
          ))}
          <p className="past-ends quiet">
            <span>{format.moment(Date.parse(result.from))}</span>
            <span>{format.moment(Date.parse(result.to))}</span>
          </p>
        </div>
      )}
      {ran.length > 0 && (
        <table className="tried">
          <caption>{words.eachWouldDo}</caption>
          <thead>
            <tr>
              {words.columns.map((title) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {ran.map((service) => (
              <Row key={service.name} service={service} untried={untried.some(({ name }) => name === service.name)} />
            ))}
          </tbody>
        </table>
      )}
      {watched.length > 0 && (
        <table className="tried receivers">
          <caption>
            {words.wouldLeave} <span className="quiet">{words.didNotRun}</span>
          </caption>
          <tbody>
            {watched.map(({ name, got, wouldGet, givenUp, gaveUpBefore }) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td className={got === wouldGet ? "quiet" : "now"}>
                  {got === wouldGet ? words.asMany(format.count(got)) : words.insteadOf(format.count(wouldGet), format.count(got))}
                  <Differences kinds={givenUp} harm={deadLetterCount({ givenUp }) > gaveUpBefore} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}

/** Draws the timelines of the old and new output, one above the other. Output that occurs in only one is marked darker and taller. */
function OutputTimelines({ service: { name, timeline }, result }: { service: TriedService; result: TrialResult }) {
  const { trial: words } = useWords();
  return (
    <div className="pasts" role="img" aria-label={words.pastsOf(name)}>
      <b>{name}</b>
      {(["gone", "added"] as const).map((side) => (
        <div key={side}>
          <span>{words.past[side]}</span>
          <div className="past">
            {timeline
              .filter((mark) => mark.same + mark[side] > 0)
              .map((mark) => {
                const { left, width } = placeOf(mark, result);
                return <i key={mark.first} className={mark[side] > 0 ? "differs" : undefined} style={{ left: `${left}%`, width: `${width}%` }} />;
              })}
          </div>
        </div>
      ))}
    </div>
  );
}

/** Lists each kind of difference with an example. Dead letters (`GIVEN_UP`) are highlighted if the change causes more of them. */
function Differences({ kinds, harm }: { kinds: TrialDifference[]; harm: boolean }) {
  const { trial: words, format } = useWords();
  return kinds.map((kind, index) => (
    <details key={index}>
      <summary className={kind.type === "GIVEN_UP" && harm ? "bad" : undefined}>
        {words.difference[kind.type](format.count(kind.count), visible(kind.subject), visible(kind.earlier))}
      </summary>
      <p className="quiet">{words.firstAt(format.stamp(Date.parse(kind.first)))}</p>
      <code>{visible(kind.example)}</code>
    </details>
  ));
}

function Row({ service, untried }: { service: TriedService; untried: boolean }) {
  const { trial: words, format } = useWords();
  const { name, finished, wouldFinish, differences, givenUp, gaveUpBefore, notCompared, tookMicros, wouldTakeMicros } = service;
  const kinds = [...givenUp, ...differences];
  const harm = deadLetterCount(service) > gaveUpBefore;
  return (
    <tr>
      <th scope="row">{name}</th>
      <td data-label={words.columns[1]}>{format.count(finished)}</td>
      <td data-label={words.columns[2]} className={finished === wouldFinish ? undefined : "now"}>
        {format.count(wouldFinish)}
      </td>
      <td>
        {differences.length === 0 && !harm && <p className="quiet">{untried ? words.notTried : words.same}</p>}
        <Differences kinds={kinds} harm={harm} />
        {gaveUpBefore > 0 && <p className="quiet">{words.givesUpToday(format.count(gaveUpBefore))}</p>}
        {tookMicros > 0 && wouldTakeMicros > 0 && <p>{words.takes(format.time(wouldTakeMicros / 1_000), format.time(tookMicros / 1_000))}</p>}
        {notCompared > 0 && <p className="quiet">{words.notCompared(format.count(notCompared))}</p>}
      </td>
    </tr>
  );
}

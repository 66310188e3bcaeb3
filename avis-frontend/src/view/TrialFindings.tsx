import type { TrialDifference, TrialResult, TriedService } from "../api/trial";
import { escapeHidden } from "../model/safeText";
import { deadLetterCount, extentOf } from "../model/trial";
import { useWords } from "../words";

/** Shows the result of a dry run, which replays logged kanban through a changed services.yml: when and how the outputs differ. */
export function TrialFindings({ result }: { result: TrialResult }) {
  const { trial: words, format } = useWords();
  // `ran` lists the services that were executed, and `watched` those whose input was only compared. `untried` lists those without a
  // conclusive result. For a watched service, `got` and `wouldGet` count the inputs without and with the change.
  const { ran, watched, untried } = result;
  const changedServices = ran.filter(({ differences }) => differences.length > 0);
  if (ran.length + watched.length === 0) return <p>{words.noRuleChanged}</p>;
  return (
    <>
      <p className="quiet">
        {words.summary(format.count(result.kanban), format.dateTime(Date.parse(result.from)), format.shortDuration(result.tookMillis))}{" "}
        {result.leftOut > 0 && words.leftOut(format.count(result.leftOut))}
      </p>
      {untried.length > 0 && (
        <table className="tried receivers">
          <caption>{words.notTried}</caption>
          <tbody>
            {untried.map(({ name, reason }) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td>{words.untriedReasons[reason]}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {changedServices.length > 0 && (
        <div>
          <h2>{words.timelineTitle}</h2>
          {changedServices.map((service) => (
            <OutputTimelines key={service.name} service={service} result={result} />
          ))}
          <p className="past-ends quiet">
            <span>{format.dateTime(Date.parse(result.from))}</span>
            <span>{format.dateTime(Date.parse(result.to))}</span>
          </p>
        </div>
      )}
      {ran.length > 0 && (
        <table className="tried">
          <caption>{words.resultsTitle}</caption>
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
              <Row key={service.name} service={service} isUntried={untried.some(({ name }) => name === service.name)} />
            ))}
          </tbody>
        </table>
      )}
      {watched.length > 0 && (
        <table className="tried receivers">
          <caption>
            {words.receiversTitle} <span className="quiet">{words.didNotRun}</span>
          </caption>
          <tbody>
            {watched.map(({ name, got, wouldGet, givenUp, gaveUpBefore }) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td className={got === wouldGet ? "quiet" : "now"}>
                  {got === wouldGet ? words.sameCount(format.count(got)) : words.insteadOf(format.count(wouldGet), format.count(got))}
                  <Differences kinds={givenUp} hasMoreDeadLetters={deadLetterCount({ givenUp }) > gaveUpBefore} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}

/**
 * Draws two timelines, one above the other: the outputs without and with the change. Periods with missing (`gone`) or new (`added`) outputs
 * are drawn darker and taller.
 */
function OutputTimelines({ service: { name, timeline }, result }: { service: TriedService; result: TrialResult }) {
  const { trial: words } = useWords();
  return (
    <div className="pasts" role="img" aria-label={words.timelineLabel(name)}>
      <b>{name}</b>
      {(["gone", "added"] as const).map((side) => (
        <div key={side}>
          <span>{words.timelineRows[side]}</span>
          <div className="past">
            {timeline
              .filter((period) => period.same + period[side] > 0)
              .map((period) => {
                const { left, width } = extentOf(period, result);
                return <i key={period.first} className={period[side] > 0 ? "differs" : undefined} style={{ left: `${left}%`, width: `${width}%` }} />;
              })}
          </div>
        </div>
      ))}
    </div>
  );
}

/**
 * Lists each kind of difference with an example. `earlier` is the previous connection key, and `first` is the time of the first occurrence.
 * Dead letters (`GIVEN_UP`) are highlighted if the change causes more of them.
 */
function Differences({ kinds, hasMoreDeadLetters }: { kinds: TrialDifference[]; hasMoreDeadLetters: boolean }) {
  const { trial: words, format } = useWords();
  return kinds.map((kind, index) => (
    <details key={index}>
      <summary className={kind.type === "GIVEN_UP" && hasMoreDeadLetters ? "bad" : undefined}>
        {words.difference[kind.type](format.count(kind.count), escapeHidden(kind.subject), escapeHidden(kind.earlier))}
      </summary>
      <p className="quiet">{words.firstAt(format.timestamp(Date.parse(kind.first)))}</p>
      <code>{escapeHidden(kind.example)}</code>
    </details>
  ));
}

function Row({ service, isUntried }: { service: TriedService; isUntried: boolean }) {
  const { trial: words, format } = useWords();
  // `finished` and `wouldFinish` count the outputs without and with the change. `givenUp` lists the kanban that would be dead-lettered with
  // the change, and `gaveUpBefore` counts the dead letters without the change. `notCompared` counts the outputs that were skipped at the
  // start and end of the time range.
  const { name, finished, wouldFinish, differences, givenUp, gaveUpBefore, notCompared, tookMicros, wouldTakeMicros } = service;
  const kinds = [...givenUp, ...differences];
  const hasMoreDeadLetters = deadLetterCount(service) > gaveUpBefore;
  return (
    <tr>
      <th scope="row">{name}</th>
      <td data-label={words.columns[1]}>{format.count(finished)}</td>
      <td data-label={words.columns[2]} className={finished === wouldFinish ? undefined : "now"}>
        {format.count(wouldFinish)}
      </td>
      <td>
        {differences.length === 0 && !hasMoreDeadLetters && <p className="quiet">{isUntried ? words.notTried : words.same}</p>}
        <Differences kinds={kinds} hasMoreDeadLetters={hasMoreDeadLetters} />
        {gaveUpBefore > 0 && <p className="quiet">{words.alreadyGivesUp(format.count(gaveUpBefore))}</p>}
        {tookMicros > 0 && wouldTakeMicros > 0 && <p>{words.timePerKanban(format.shortDuration(wouldTakeMicros / 1_000), format.shortDuration(tookMicros / 1_000))}</p>}
        {notCompared > 0 && <p className="quiet">{words.notCompared(format.count(notCompared))}</p>}
      </td>
    </tr>
  );
}

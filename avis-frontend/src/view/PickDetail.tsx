import type { LogPick } from "../api/records";
import { longestConstantOf } from "../model/picks";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { Fact } from "./Fact";
import { logsUrl } from "./route";

/** Shows the details of an expanded pick (a group of important log lines): its first and last occurrence, instances and pattern. */
export function PickDetail({ pick, children }: { pick: LogPick; children?: React.ReactNode }) {
  const words = useWords();
  const { count, compactCount, timestamp } = words.format;
  const { code: exitCode } = pick.reason.values;
  const searchText = longestConstantOf(pick.pattern);
  // `number` is the instance that wrote the lines, if there is exactly one. `numbers` lists all instances that wrote them.
  const instanceParam = pick.number === null ? "" : `${pick.number}`;
  return (
    <>
      <dl className="facts">
        {compactCount(pick.count) !== count(pick.count) && <Fact name={words.picks.countColumn} value={count(pick.count)} />}
        <Fact name={words.picks.first} value={timestamp(Date.parse(pick.first))} />
        <Fact name={words.picks.last} value={timestamp(Date.parse(pick.last))} />
        {pick.numbers.length > 0 && (
          <div>
            <dt>{words.picks.instancesLabel}</dt>
            <dd className="writers">
              {pick.numbers.map((instanceNumber) => (
                <a key={instanceNumber} className="link" href={logsUrl({ service: pick.service, number: `${instanceNumber}`, text: searchText })}>
                  {words.instance(instanceNumber)}
                </a>
              ))}
            </dd>
          </div>
        )}
        {exitCode != null && <Fact name={words.picks.exitCode} value={exitCode} />}
      </dl>
      <div className="detail">
        <p>
          {pick.pattern && (
            <>
              <span className="quiet">{words.picks.pattern}</span> <code>{escapeHidden(pick.pattern)}</code>{" "}
            </>
          )}
          <a className="link" href={logsUrl({ service: pick.service, number: instanceParam, text: searchText })}>
            {pick.pattern ? words.picks.showSimilar : words.newestLinesOf(pick.service)}
          </a>
        </p>
        {children}
      </div>
    </>
  );
}

import type { Page, Show, ShowAlarm, Status } from "@aion/page";
import { useState } from "react";
import { visible } from "../model/readable";
import { Icon, type Mark } from "../view/Icon";
import { useWords, type Words } from "../words";

const textOf = ({ text, by }: ShowAlarm) => visible(by ? `${text} (${by})` : text);

function timesOf({ since, seen }: ShowAlarm, now: number, { screen, format }: Words) {
  const raised = screen.since(format.clock(since, now), format.lasting(now - since));
  return seen ? `${raised} ${screen.seenAt(format.clock(seen.at, now), visible(seen.user))}` : raised;
}

interface HeadlineProps {
  page: Page;
  status: Status;
  show: Show | null;
  hasAlarms: boolean;
  now: number;
}

/** The sentence at the top. Without a connection it says so, because no alarm could reach it. */
export function Headline({ page, status, show, hasAlarms, now }: HeadlineProps) {
  const words = useWords();
  const [failure, setFailure] = useState("");
  const alarms = status.online ? (show?.alarms ?? []) : [];
  const unseen = alarms.filter(({ seen }) => !seen).map(({ id }) => id);
  const [mark, strong, quiet] = ((): [Mark | null, string, string] => {
    if (!status.online && status.message) return ["stale", status.message, words.screen.asOf(words.format.when(now - page.age()))];
    if (!status.online || !show) return ["waiting", words.asking, ""];
    if (alarms[0]) return ["failed", textOf(alarms[0]), timesOf(alarms[0], now, words)];
    if (!hasAlarms) return [null, visible(show.title), ""];
    return show.alarms ? ["ok", words.screen.noAlarm, ""] : ["stale", words.screen.alarmsUnknown, ""];
  })();
  const see = () =>
    page.show.seen(unseen).then(
      () => setFailure(""),
      (reason: Error) => setFailure(reason.message),
    );
  return (
    <header>
      <h1 className={mark ?? undefined}>
        {mark && <Icon mark={mark} />}
        <span>
          <b aria-live="assertive">{strong}</b> <span className="quiet">{quiet}</span>
        </span>
      </h1>
      {unseen.length > 0 && (
        <>
          <p role="alert" className="bad">
            {failure}
          </p>
          <button type="button" onClick={() => void see()}>
            {words.screen.seen}
          </button>
        </>
      )}
    </header>
  );
}

/** The alarms that the headline has no room for. Without a connection, all that were raised at the last news. */
export function OtherAlarms({ show, live, now }: { show: Show; live: boolean; now: number }) {
  const words = useWords();
  const { alarms = [], raised = 0 } = show;
  const others = alarms.slice(live ? 1 : 0);
  if (others.length === 0) return null;
  return (
    <ul className={live ? "alarms" : "alarms quiet"}>
      {others.map((alarm) => (
        <li key={alarm.id}>
          <Icon mark={live ? "failed" : "stale"} />
          <span>
            <b>{textOf(alarm)}</b> {live && <span className="quiet">{timesOf(alarm, now, words)}</span>}
          </span>
        </li>
      ))}
      {raised > alarms.length && <li className="quiet">{words.andMore(words.format.count(raised - alarms.length))}</li>}
    </ul>
  );
}

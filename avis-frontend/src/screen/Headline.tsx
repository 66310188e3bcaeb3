import type { Page, Show, ShowAlarm, Status } from "@aion/page";
import { isActive, textOf, describeAlarm } from "../model/alarms";
import { visible } from "../model/readable";
import { sortThings, isRepeat, silentSince } from "../model/things";
import { AlarmButtons, AlarmLine, AlarmLink, Priority, type AlarmCalls } from "../view/AlarmLine";
import { Icon, type Mark } from "../view/Icon";
import { useWords, type Words } from "../words";

type Sentence = [mark: Mark | null, strong: string, quiet: string];

/**
 * Returns the icon, title and detail of the headline. A raised alarm comes first, then rules that can't evaluate (`blind`), unchecked
 * limits and inactive alarms. `hasAlarms` is whether the screen is configured to show alarms.
 */
function sentenceOf(show: Show, hasAlarms: boolean, now: number, words: Words): Sentence {
  const silent = show.items.filter(isRepeat).flatMap((repeat) => sortThings({ ...repeat, things: repeat.things.filter((thing) => silentSince(thing) !== null) }, now));
  const quiet = silent[0] ? words.alarms.silent(visible(silent[0].name), silent.length - 1) : "";
  const [first] = show.alarms ?? [];
  // `thing` is set if the alarm belongs to a tile or row, which already shows its details.
  if (first?.thing) return ["failed", words.screen.alarm(textOf(first, words), (show.raised ?? 1) - 1), quiet];
  if (first) return ["failed", textOf(first, words), describeAlarm(first, now, words)];
  if (!hasAlarms) return [null, visible(show.title), quiet];
  if (!show.alarms || show.blind?.length) return ["stale", words.screen.alarmsUnknown, ""];
  if (show.coverage?.some(({ checked, limits }) => checked < limits)) return ["stale", words.alarms.partlyBlind, quiet];
  if (show.inactive?.length) return ["waiting", words.alarms.noneActive, quiet];
  return [quiet ? "stale" : "ok", words.screen.noAlarm, quiet];
}

interface HeadlineProps {
  page: Page;
  status: Status;
  show: Show | null;
  hasAlarms: boolean;
  calls: AlarmCalls;
  now: number;
}

/**
 * The headline of a dashboard ("screen"). While the connection is down, it reports the outage instead of alarms, because new alarms can't
 * arrive.
 */
export function Headline({ page, status, show, hasAlarms, calls, now }: HeadlineProps) {
  const words = useWords();
  const first = status.online ? show?.alarms?.[0] : undefined;
  const [mark, strong, quiet] = ((): Sentence => {
    if (!status.online && status.message) return ["stale", status.message, words.screen.asOf(words.format.when(now - page.age()))];
    return status.online && show ? sentenceOf(show, hasAlarms, now, words) : ["waiting", words.asking, ""];
  })();
  // An alarm that belongs to a tile or row has its buttons there.
  const standalone = first?.thing ? undefined : first;
  return (
    <header>
      <h1 className={mark ?? undefined}>
        {mark && <Icon mark={mark} />}
        <span>
          <b aria-live="assertive"><AlarmLink alarm={first}>{strong}</AlarmLink></b>
          {standalone && <Priority alarm={standalone} />} <span className="quiet">{quiet}</span>
        </span>
      </h1>
      {standalone && <AlarmButtons key={standalone.id} alarm={standalone} calls={calls} />}
    </header>
  );
}

interface OtherAlarmsProps {
  show: Show;
  /** The alarms of the opened tile or row. */
  opened: readonly ShowAlarm[];
  calls: AlarmCalls;
  live: boolean;
  now: number;
}

/**
 * Lists the alarms that neither the headline nor a tile shows, and the rules that can't evaluate. Offline, it lists the last known ones.
 */
export function OtherAlarms({ show: { alarms = [], inactive = [], blind = [], unlisted = 0 }, opened, calls, live, now }: OtherAlarmsProps) {
  const words = useWords();
  // While online, the headline shows the first alarm.
  const others = [...opened, ...[...alarms.slice(live ? 1 : 0), ...inactive].filter(({ thing }) => !thing)].sort((one, other) => Number(isActive(other)) - Number(isActive(one)));
  if (others.length + blind.length === 0) return null;
  return (
    <ul className={live ? "alarms" : "alarms quiet"}>
      {blind.map(({ service, reason }) => (
        <li key={service} className="alarm-line">
          <Icon mark="warning" />
          <p>{words.alarms.blind(service, visible(reason))}</p>
        </li>
      ))}
      {others.map((alarm) => (
        <AlarmLine key={alarm.id} alarm={alarm} calls={calls} live={live} now={now} />
      ))}
      {unlisted > 0 && <li className="quiet">{words.andMore(words.format.count(unlisted))}</li>}
    </ul>
  );
}

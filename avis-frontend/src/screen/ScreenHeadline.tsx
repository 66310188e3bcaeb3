import type { Page, Show, ShowAlarm, ShowThing, Status } from "@aion/page";
import { isActive, alarmText, describeAlarm } from "../model/alarms";
import { escapeHidden } from "../model/safeText";
import { sortThings, isBlind, isRepeat, silentSince } from "../model/things";
import { AlarmButtons, AlarmLine, AlarmLink, Priority, type AlarmCalls } from "../view/AlarmLine";
import { Icon, type IconName } from "../view/Icon";
import { useWords, type Words } from "../words";

type HeadlineParts = [icon: IconName | null, title: string, detail: string];

const joinSentences = (...sentences: string[]) => sentences.filter(Boolean).join(" ");

/**
 * Returns the icon, title and detail of the headline. In order of precedence, it reports a raised alarm, unreachable sources, rules that
 * can't be evaluated (`blind`), unchecked limits, and inactive alarms. `hasAlarms` is whether the screen is configured to show alarms.
 */
function headlinePartsOf(show: Show, hasAlarms: boolean, now: number, words: Words): HeadlineParts {
  const nameThings = (filter: (thing: ShowThing) => boolean, sentence: (name: string, more: number) => string) => {
    const [first, ...others] = show.items.filter(isRepeat).flatMap((repeat) => sortThings({ ...repeat, things: repeat.things.filter(filter) }, now));
    return first ? sentence(escapeHidden(first.name), others.length) : "";
  };
  const sources = show.unreachable ? words.screen.unreachableSources(show.unreachable) : words.screen.sourcesUnknown;
  const things = joinSentences(nameThings((thing) => isBlind(thing, show.coverage), words.alarms.blindThings), nameThings((thing) => silentSince(thing) !== null, words.alarms.sendsNoValues));
  const detail = joinSentences(sources, things);
  const [firstAlarm] = show.alarms ?? [];
  // `thing` names the tile or row, such as a machine's, that already shows the alarm's details. `raised` counts the raised alarms.
  if (firstAlarm?.thing) return ["failed", words.screen.alarm(alarmText(firstAlarm, words), (show.raised ?? 1) - 1), detail];
  if (firstAlarm) return ["failed", alarmText(firstAlarm, words), joinSentences(describeAlarm(firstAlarm, now, words), sources)];
  if (show.unreachable?.length) return ["stale", sources, things];
  if (!hasAlarms) return [null, escapeHidden(show.title), detail];
  if (!show.alarms || show.blind?.length) return ["stale", words.screen.alarmsUnknown, things];
  if (show.coverage?.some(({ checked, limits }) => checked < limits)) return ["stale", words.alarms.someLimitsUnchecked, detail];
  if (show.inactive?.length) return ["waiting", words.alarms.noneActive, detail];
  return [detail ? "stale" : "ok", words.screen.noAlarm, detail];
}

interface ScreenHeadlineProps {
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
export function ScreenHeadline({ page, status, show, hasAlarms, calls, now }: ScreenHeadlineProps) {
  const words = useWords();
  const firstAlarm = status.online ? show?.alarms?.[0] : undefined;
  const [icon, title, detail] = ((): HeadlineParts => {
    if (!status.online && status.message) return ["stale", status.message, words.screen.asOf(words.format.eventTime(now - page.age()))];
    return status.online && show ? headlinePartsOf(show, hasAlarms, now, words) : ["waiting", words.connecting, ""];
  })();
  // An alarm that belongs to a tile or row has its buttons there.
  const standaloneAlarm = firstAlarm?.thing ? undefined : firstAlarm;
  return (
    <header>
      <h1 className={icon ?? undefined}>
        {icon && <Icon icon={icon} />}
        <span>
          <b aria-live="assertive"><AlarmLink alarm={firstAlarm}>{title}</AlarmLink></b>
          {standaloneAlarm && <Priority alarm={standaloneAlarm} />} <span className="quiet">{detail}</span>
        </span>
      </h1>
      {standaloneAlarm && <AlarmButtons key={standaloneAlarm.id} alarm={standaloneAlarm} calls={calls} />}
    </header>
  );
}

interface OtherAlarmsProps {
  show: Show;
  /** The alarms of the opened tile or row. */
  openedAlarms: readonly ShowAlarm[];
  calls: AlarmCalls;
  isOnline: boolean;
  now: number;
}

/**
 * Lists the alarms of the opened tile or row, the alarms that neither the headline nor a tile or row shows, and the rules that can't be
 * evaluated (`blind`). While offline, it lists the last known alarms. `unlisted` counts the alarms that AION left out.
 */
export function OtherAlarms({ show: { alarms = [], inactive = [], blind = [], unlisted = 0 }, openedAlarms, calls, isOnline, now }: OtherAlarmsProps) {
  const words = useWords();
  // While online, the headline shows the first alarm.
  const others = [...openedAlarms, ...[...alarms.slice(isOnline ? 1 : 0), ...inactive].filter(({ thing }) => !thing)].sort((a, b) => Number(isActive(b)) - Number(isActive(a)));
  if (others.length + blind.length === 0) return null;
  return (
    <ul className={isOnline ? "alarms" : "alarms quiet"}>
      {blind.map(({ service, reason, cause }) => (
        <li key={service} className="alarm-line">
          <Icon icon="warning" />
          <p>{words.alarms.cannotEvaluate(service, { reason: escapeHidden(reason), cause })}</p>
        </li>
      ))}
      {others.map((alarm) => (
        <AlarmLine key={alarm.id} alarm={alarm} calls={calls} isOnline={isOnline} now={now} />
      ))}
      {unlisted > 0 && <li className="quiet">{words.andMore(words.format.count(unlisted))}</li>}
    </ul>
  );
}

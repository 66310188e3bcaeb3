import type { Page, Show, ShowReading, ShowThing } from "@aion/page";
import { startTransition, useEffect, useState, useSyncExternalStore } from "react";
import { isActive } from "../model/alarms";
import { HOUR_MS } from "../model/curve";
import { escapeHidden } from "../model/safeText";
import { isRepeat, itemsOf, findOpenedThing, thingUrl, unacknowledgedIds } from "../model/things";
import { parseTrendParams } from "../model/trend";
import { AlarmHistory } from "../view/AlarmHistory";
import { AlarmLine, type AlarmCalls } from "../view/AlarmLine";
import { CallButton } from "../view/CallButton";
import { navigate, useHash } from "../view/route";
import { SpanPicker } from "../view/SpanPicker";
import { ConfirmButton } from "../view/ConfirmButton";
import TrendView from "../view/TrendView";
import { useWords } from "../words";
import { Control } from "./Control";
import { Coverage } from "../view/Coverage";
import { deviceNow, setDeviceNow, setTimeZone } from "../words/plantTime";
import { ScreenHeadline, OtherAlarms } from "./ScreenHeadline";
import { fullShow } from "./fullShow";
import { Lookup } from "./Lookup";
import { Picture } from "./Picture";
import { CurveRow, PlainValue } from "./Readings";
import { Sound } from "./Sound";
import { Tags } from "./Tags";
import { Things } from "./Things";

/** Numbers that change faster than this are unreadable. */
const REFRESH_INTERVAL_MS = 1_000;

/** Returns a key that changes when a user operates a control, or acknowledges or shelves an alarm. */
function actionKeyOf(show: Show | null) {
  const states = show?.items.flatMap<ShowThing["states"][number]>((item) => (isRepeat(item) ? item.things.flatMap(({ states }) => states) : "write" in item ? [item] : []));
  const writes = states?.flatMap(({ write }) => (write ? [write.flow, write.state] : []));
  return show && [writes, show.alarms?.filter(({ seen }) => seen).length, show.inactive?.length].join();
}

/** Returns the screen's data and the time. Values update once a second, and the results of user actions immediately. */
function useShow(page: Page) {
  // The overview shows one alarm of each tile or row. Only the other views need them all.
  const brief = useHash().length <= 1;
  const [state, setState] = useState<{ show: Show | null; now: number }>(() => ({ show: null, now: deviceNow() }));
  useEffect(() => {
    let latestShow: Show | null = null;
    // A transition lets React render hundreds of rows without delaying a tap.
    const refresh = () => startTransition(() => setState(({ show }) => ({ show: latestShow ?? show, now: deviceNow() })));
    const stop = page.show.follow((show) => {
      const isUserAction = actionKeyOf(show) !== actionKeyOf(latestShow);
      latestShow = show;
      setDeviceNow(show.now ?? Date.now());
      setTimeZone(show.timeZone);
      if (isUserAction) refresh();
    }, { brief });
    const timer = window.setInterval(refresh, REFRESH_INTERVAL_MS);
    return () => {
      stop();
      window.clearInterval(timer);
    };
  }, [page, brief]);
  return state;
}

/**
 * Renders the dashboard that `show` in services.yml defines. From top to bottom, it has alarms, large values, tiles and rows, charts, other
 * values, tag lists, pictures and lookups, and controls.
 *
 * Each tile or row represents a "thing", such as a machine. Selecting one shows that thing's items in the same layout.
 */
export function Screen({ page }: { page: Page }) {
  const words = useWords();
  const status = useSyncExternalStore(page.onStatus, () => page.status);
  const { show, now } = useShow(page);
  const [span, setSpan] = useState(HOUR_MS);
  const title = escapeHidden(show?.title ?? "");
  useEffect(() => {
    document.title = title || "AION";
  }, [title]);

  const isOnline = status.online;
  const allItems = show?.items ?? [];
  const hash = useHash();
  const trend = parseTrendParams(hash);
  const opened = findOpenedThing(hash, allItems);
  // The thing whose alarm history is open, "" for the history of all things, or null if no history is open.
  const historyThing = new URLSearchParams(hash.slice(1)).get("alarms");
  // A trend or the alarm history replaces the live items.
  const showsHistory = trend !== null || historyThing !== null;
  const items = showsHistory ? [] : opened ? itemsOf(opened.repeat, opened.thing) : allItems;
  const panels = showsHistory || opened ? [] : (show?.panels ?? []);
  // The microservices whose tags (all measured fields of a machine) are listed.
  const tagSources: { service: string; latest?: { old: boolean } }[] = (showsHistory ? [] : opened ? opened.thing.tags : show?.tags) ?? [];
  // The tile or row to which the trend or alarm history belongs.
  const machine = allItems.map((_, index) => findOpenedThing(thingUrl(index, trend?.thing ?? historyThing ?? ""), allItems)).find(Boolean);
  // The alarms of the opened tile or row, or of the tag whose trend is open.
  const ownAlarms = opened?.thing.alarms ?? machine?.thing.alarms.filter((alarm) => trend && alarm.trend?.field === trend.field) ?? [];
  // List cleared alarms below the tiles and rows, so that they do not push active alarms down.
  const clearedAlarms = items.some(isRepeat) ? (show?.inactive ?? []).filter(({ thing }) => !thing) : [];
  const viewKey = `${opened?.thing.name} ${trend?.field} ${historyThing}`;
  useEffect(() => void window.scrollTo(0, 0), [viewKey]);
  const thing = opened ? { field: opened.repeat.field, name: opened.thing.name } : undefined;
  const readingsOfKind = (kind: ShowReading["kind"]) => items.filter((item): item is ShowReading => item.kind === kind);
  const curves = readingsOfKind("curve");
  // Values listed before the first chart are shown large. Without a chart, or inside an opened tile or row, none are.
  const firstCurveIndex = opened ? -1 : items.findIndex(({ kind }) => kind === "curve");
  const largeValues = readingsOfKind("value").filter((item) => items.indexOf(item) < firstCurveIndex);
  const values = readingsOfKind("value").slice(largeValues.length);
  const controls = items.flatMap((item, index) => (item.kind === "input" || item.kind === "button" ? [{ item, index }] : []));
  const hasAlarms = allItems.flatMap((item) => (isRepeat(item) ? item.items : [item])).some(({ kind }) => kind === "alarms");
  const hasActiveAlarm = isOnline && (opened ? opened.thing.alarms.some(isActive) : Boolean(show?.raised));
  const calls: AlarmCalls = {
    acknowledge: ({ id }) => page.show.seen([id]),
    shelve: show?.mayShelve ? ({ id }, minutes, reason) => page.show.shelve(id, minutes, reason) : undefined,
  };
  const idsToAcknowledge = isOnline && show && !showsHistory ? unacknowledgedIds(show, opened?.thing) : [];
  const omittedCount = idsToAcknowledge.length > 0 && !opened ? (show?.omittedUnseen ?? 0) : 0;
  const send = (index: number, value: string) => (opened ? page.show.sendFor(opened.index, opened.thing.name, index, value) : page.show.send(index, value));
  const otherAlarms = show && <OtherAlarms show={showsHistory ? { ...show, alarms: [], inactive: [], unlisted: 0 } : clearedAlarms.length > 0 ? { ...show, inactive: [] } : show} openedAlarms={ownAlarms} calls={calls} isOnline={isOnline} now={now} />;
  const historyUrl = (name: string) => `#${new URLSearchParams({ alarms: name })}`;
  const backLinks = (
    <>
      {(thing ?? showsHistory) && <a className="back" href="#">← {title}</a>}
      {machine && <a className="back" href={thingUrl(machine.index, machine.thing.name)}>← {escapeHidden(machine.thing.name)}</a>}
    </>
  );
  return (
    <>
      <ScreenHeadline page={page} status={status} show={show} hasAlarms={hasAlarms} calls={calls} now={now} />
      <main>
        {isOnline && <Coverage rules={show?.coverage} />}
        <div className={showsHistory ? "where last" : "where"}>
          <p>
            {!showsHistory && backLinks}
            {!showsHistory && (thing || hasAlarms || !isOnline) && <b>{thing ? escapeHidden(thing.name) : title}</b>}{" "}
            {isOnline && !trend && <span className="quiet">{words.screen.live(words.format.timeOfDay(now))}</span>}
          </p>
          {isOnline && Boolean(show?.health?.length) && (
            <details className="quiet troubles">
              <summary>{escapeHidden(`AION: ${show?.health?.map(words.health.summary).join("; ")}`)}</summary>
            </details>
          )}
          {idsToAcknowledge.length + omittedCount > 1 && (
            <CallButton call={async () => page.show.seen(omittedCount ? unacknowledgedIds(await fullShow(page, words.noAnswer)) : idsToAcknowledge)} onDone={() => undefined}>
              {words.alarms.acknowledgeAll(words.format.count(idsToAcknowledge.length + omittedCount))}
            </CallButton>
          )}
          {curves.length > 0 && <SpanPicker span={span} onSelect={setSpan} />}
          {opened && show?.operator && (
            <ConfirmButton call={() => page.show.forget(opened.index, opened.thing.name)} onDone={() => navigate("#")} question={words.alarms.confirmForget(escapeHidden(opened.thing.name))} cancelLabel={words.alarms.cancel}>
              {words.alarms.forget}
            </ConfirmButton>
          )}
          {hasAlarms && historyThing === null && <a className="link" href={historyUrl(thing?.name ?? "")}>{words.trend.history}</a>}
          {hasAlarms && <Sound shouldBeep={Boolean(show?.alarms?.some(({ seen }) => !seen))} />}
          {status.user && (
            <button type="button" className="link" onClick={() => void page.signOut()}>
              {words.signIn.signOut}
            </button>
          )}
        </div>
        {!trend && otherAlarms}
        {show && trend && <TrendView key={`${trend.service} ${trend.thing}`} params={trend} calls={page.show} raisedAlarms={otherAlarms} now={now}>{backLinks}</TrendView>}
        {show && historyThing !== null && <AlarmHistory key={historyThing} calls={page.show} thing={historyThing} urlPrefix={`${historyUrl(historyThing)}&`} now={now}>{backLinks}</AlarmHistory>}
        {largeValues.length > 0 && (
          <dl className="values large">
            {largeValues.map((item, position) => (
              <PlainValue key={position} item={item} isOnline={isOnline} now={now} />
            ))}
          </dl>
        )}
        {items.map((item, index) => isRepeat(item) && <Things key={index} repeat={item} index={index} coverage={show?.coverage} acknowledge={calls.acknowledge} isOnline={isOnline} now={now} />)}
        {curves.length > 0 && (
          <ul className="curves">
            {curves.map((item, position) => (
              <CurveRow key={position} page={page} item={item} thing={thing} span={span} isOnline={isOnline} hasAlarm={hasActiveAlarm} now={now} showsTimeAxis={position === curves.length - 1} />
            ))}
          </ul>
        )}
        {values.length > 0 && (
          <dl className="values">
            {values.map((item, position) => (
              <PlainValue key={position} item={item} isOnline={isOnline} now={now} />
            ))}
          </dl>
        )}
        {clearedAlarms.length > 0 && <ul className="alarms">{clearedAlarms.map((alarm) => <AlarmLine key={alarm.id} alarm={alarm} calls={calls} isOnline={isOnline} now={now} />)}</ul>}
        {tagSources.map(({ service, latest }) => (
          <Tags key={service} calls={page.show} machine={{ service, by: thing?.field ?? "", thing: thing?.name ?? "" }} isSilent={!isOnline || Boolean(latest?.old)} now={now} />
        ))}
        <div className="panels">
          {panels.map((item) =>
            item.kind === "picture" ? (
              <Picture key={item.index} item={item} isOnline={isOnline} now={now} send={(id) => page.show.send(item.index, id)} />
            ) : (
              <Lookup key={JSON.stringify(item)} item={item} isOnline={isOnline} now={now} lookUp={(query, csv) => page.show.lookUp(item.index, query, { csv })} />
            ),
          )}
        </div>
      </main>
      {controls.length > 0 && (
        <footer key={thing?.name}>
          {controls.map(({ item, index }) => (
            <Control key={`${index} ${item.service} ${item.label}`} item={item} isOnline={isOnline} now={now} send={(value) => send(index, value)} />
          ))}
        </footer>
      )}
    </>
  );
}

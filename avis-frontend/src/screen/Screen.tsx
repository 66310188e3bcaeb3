import type { Page, Show, ShowReading, ShowThing } from "@aion/page";
import { startTransition, useEffect, useState, useSyncExternalStore } from "react";
import { isActive } from "../model/alarms";
import { HOUR } from "../model/curve";
import { visible } from "../model/readable";
import { isRepeat, itemsOf, openedThing, toThing, unacknowledgedIds } from "../model/things";
import { parseTrendAddress } from "../model/trend";
import { AlarmHistory } from "../view/AlarmHistory";
import { AlarmLine, type AlarmCalls } from "../view/AlarmLine";
import { CallButton } from "../view/CallButton";
import { navigate, useHash } from "../view/route";
import { Spans } from "../view/Spans";
import { ConfirmButton } from "../view/ConfirmButton";
import TrendView from "../view/TrendView";
import { useWords } from "../words";
import { Control } from "./Control";
import { Coverage } from "../view/Coverage";
import { deviceNow, setDeviceNow, setTimeZone } from "../words/plantTime";
import { Headline, OtherAlarms } from "./Headline";
import { Lookup } from "./Lookup";
import { Picture } from "./Picture";
import { CurveRow, PlainValue } from "./Readings";
import { Sound } from "./Sound";
import { Tags } from "./Tags";
import { Things } from "./Things";

/** Numbers that change faster than this are unreadable. */
const TICK = 1_000;

/** Returns a key that changes when a user operates a control, or acknowledges or shelves an alarm. */
function actionKeyOf(show: Show | null) {
  const states = show?.items.flatMap<ShowThing["states"][number]>((item) => (isRepeat(item) ? item.things.flatMap(({ states }) => states) : "write" in item ? [item] : []));
  const writes = states?.flatMap(({ write }) => (write ? [write.flow, write.state] : []));
  return show && [writes, show.alarms?.filter(({ seen }) => seen).length, show.inactive?.length].join();
}

/** Returns the screen's data and the time. Values update once a second, and the results of user actions immediately. */
function useShow(page: Page) {
  const [shown, setShown] = useState<{ show: Show | null; now: number }>(() => ({ show: null, now: deviceNow() }));
  useEffect(() => {
    let newest: Show | null = null;
    // A transition lets React render hundreds of rows without delaying a tap.
    const refresh = () => startTransition(() => setShown({ show: newest, now: deviceNow() }));
    const stop = page.show.follow((show) => {
      const urgent = actionKeyOf(show) !== actionKeyOf(newest);
      newest = show;
      setDeviceNow(show.now ?? Date.now());
      setTimeZone(show.timeZone);
      if (urgent) refresh();
    });
    const timer = window.setInterval(refresh, TICK);
    return () => {
      stop();
      window.clearInterval(timer);
    };
  }, [page]);
  return shown;
}

/**
 * Renders the dashboard that `show` in services.yml defines, from top to bottom: alarms, tiles and rows, charts, other values, pictures and
 * lookups, and controls. Each tile or row represents a "thing", such as a machine, and opens in the same layout.
 */
export function Screen({ page }: { page: Page }) {
  const words = useWords();
  const status = useSyncExternalStore(page.onStatus, () => page.status);
  const { show, now } = useShow(page);
  const [span, setSpan] = useState(HOUR);
  const title = visible(show?.title ?? "");
  useEffect(() => {
    document.title = title || "AION";
  }, [title]);

  const live = status.online;
  const allItems = show?.items ?? [];
  const hash = useHash();
  const trend = parseTrendAddress(hash);
  const opened = openedThing(hash, allItems);
  // The thing whose alarm history is open, "" for the history of all things, or null if no history is open.
  const history = new URLSearchParams(hash.slice(1)).get("alarms");
  // A trend or the alarm history replaces the live items.
  const showsHistory = trend !== null || history !== null;
  const items = showsHistory ? [] : opened ? itemsOf(opened.repeat, opened.thing) : allItems;
  const panels = showsHistory || opened ? [] : (show?.panels ?? []);
  // The microservices whose tags (all measured fields of a machine) are listed.
  const sources: { service: string; latest?: { old: boolean } }[] = (showsHistory ? [] : opened ? opened.thing.tags : show?.tags) ?? [];
  // The tile or row to which the trend or alarm history belongs.
  const machine = allItems.map((_, index) => openedThing(toThing(index, trend?.thing ?? history ?? ""), allItems)).find(Boolean);
  const ownAlarms = opened?.thing.alarms ?? machine?.thing.alarms.filter((alarm) => trend && alarm.trend?.field === trend.field) ?? [];
  // List cleared alarms below the tiles and rows, so that they do not push active alarms down.
  const clearedAlarms = items.some(isRepeat) ? (show?.inactive ?? []).filter(({ thing }) => !thing) : [];
  const view = `${opened?.thing.name} ${trend?.field} ${history}`;
  useEffect(() => void window.scrollTo(0, 0), [view]);
  const thing = opened ? { field: opened.repeat.field, name: opened.thing.name } : undefined;
  const readings = (kind: ShowReading["kind"]) => items.filter((item): item is ShowReading => item.kind === kind);
  const curves = readings("curve");
  // Values listed before the first chart are shown large. Without a chart, or inside an opened tile or row, none are.
  const firstCurve = opened ? -1 : items.findIndex(({ kind }) => kind === "curve");
  const large = readings("value").filter((item) => items.indexOf(item) < firstCurve);
  const values = readings("value").slice(large.length);
  const controls = items.flatMap((item, index) => (item.kind === "input" || item.kind === "button" ? [{ item, index }] : []));
  const hasAlarms = allItems.flatMap((item) => (isRepeat(item) ? item.items : [item])).some(({ kind }) => kind === "alarms");
  const alarmed = live && (opened ? opened.thing.alarms.some(isActive) : Boolean(show?.raised));
  const calls: AlarmCalls = {
    see: ({ id }) => page.show.seen([id]),
    shelve: show?.mayShelve ? ({ id }, minutes, reason) => page.show.shelve(id, minutes, reason) : undefined,
  };
  const unseen = live && show && !showsHistory ? unacknowledgedIds(show, opened?.thing) : [];
  const send = (index: number, value: string) => (opened ? page.show.sendFor(opened.index, opened.thing.name, index, value) : page.show.send(index, value));
  const back = (
    <>
      {(thing ?? showsHistory) && <a className="back" href="#">← {title}</a>}
      {machine && <a className="back" href={toThing(machine.index, machine.thing.name)}>← {visible(machine.thing.name)}</a>}
    </>
  );
  return (
    <>
      <Headline page={page} status={status} show={show} hasAlarms={hasAlarms} calls={calls} now={now} />
      <main>
        {live && <Coverage rules={show?.coverage} />}
        <div className={trend ? "where last" : "where"}>
          <p>
            {!trend && back}
            {!showsHistory && (thing || hasAlarms || !live) && <b>{thing ? visible(thing.name) : title}</b>}{" "}
            {live && !trend && <span className="quiet">{words.screen.live(words.format.seconds(now))}</span>}
            {live && Boolean(show?.troubles?.length) && <span className="quiet troubles">{visible(`AION: ${show?.troubles?.join("; ")}`)}</span>}
          </p>
          {unseen.length > 1 && (
            <CallButton call={() => page.show.seen(unseen)} done={() => undefined}>
              {words.alarms.seeAll(words.format.count(unseen.length))}
            </CallButton>
          )}
          {curves.length > 0 && <Spans span={span} choose={setSpan} />}
          {opened && show?.operator && (
            <ConfirmButton call={() => page.show.forget(opened.index, opened.thing.name)} done={() => navigate("#")} question={words.alarms.forgetAsks(visible(opened.thing.name))} cancelLabel={words.alarms.cancel}>
              {words.alarms.forget}
            </ConfirmButton>
          )}
          {hasAlarms && history === null && <a className="link" href={`#${new URLSearchParams({ alarms: thing?.name ?? "" })}`}>{words.trend.history}</a>}
          {hasAlarms && <Sound ringing={Boolean(show?.alarms?.some(({ seen }) => !seen))} />}
          {status.user && (
            <button type="button" className="link" onClick={() => void page.signOut()}>
              {words.signIn.signOut}
            </button>
          )}
        </div>
        {show && <OtherAlarms show={showsHistory ? { ...show, alarms: [], inactive: [], unlisted: 0 } : clearedAlarms.length > 0 ? { ...show, inactive: [] } : show} opened={ownAlarms} calls={calls} live={live} now={now} />}
        {show && trend && <TrendView key={`${trend.service} ${trend.thing}`} address={trend} calls={page.show} now={now}>{back}</TrendView>}
        {show && history !== null && <AlarmHistory key={history} calls={page.show} thing={history} now={now} />}
        {large.length > 0 && (
          <dl className="values large">
            {large.map((item, place) => (
              <PlainValue key={place} item={item} live={live} now={now} />
            ))}
          </dl>
        )}
        {items.map((item, index) => isRepeat(item) && <Things key={index} repeat={item} index={index} see={calls.see} live={live} now={now} />)}
        {curves.length > 0 && (
          <ul className="curves">
            {curves.map((item, place) => (
              <CurveRow key={place} page={page} item={item} thing={thing} span={span} live={live} alarmed={alarmed} now={now} withTimes={place === curves.length - 1} />
            ))}
          </ul>
        )}
        {values.length > 0 && (
          <dl className="values">
            {values.map((item, place) => (
              <PlainValue key={place} item={item} live={live} now={now} />
            ))}
          </dl>
        )}
        {clearedAlarms.length > 0 && <ul className="alarms">{clearedAlarms.map((alarm) => <AlarmLine key={alarm.id} alarm={alarm} calls={calls} live={live} now={now} />)}</ul>}
        {sources.map(({ service, latest }) => (
          <Tags key={service} calls={page.show} machine={{ service, by: thing?.field ?? "", thing: thing?.name ?? "" }} silent={!live || Boolean(latest?.old)} now={now} />
        ))}
        <div className="panels">
          {panels.map((item) =>
            item.kind === "picture" ? (
              <Picture key={item.index} item={item} live={live} now={now} send={(id) => page.show.send(item.index, id)} />
            ) : (
              <Lookup key={JSON.stringify(item)} item={item} live={live} now={now} ask={(question, csv) => page.show.lookUp(item.index, question, { csv })} />
            ),
          )}
        </div>
      </main>
      {controls.length > 0 && (
        <footer key={thing?.name}>
          {controls.map(({ item, index }) => (
            <Control key={`${index} ${item.service} ${item.label}`} item={item} live={live} now={now} send={(value) => send(index, value)} />
          ))}
        </footer>
      )}
    </>
  );
}

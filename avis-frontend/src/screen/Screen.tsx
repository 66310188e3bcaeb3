import type { Page, Show, ShowReading } from "@aion/page";
import { useEffect, useState, useSyncExternalStore } from "react";
import { HOUR } from "../model/curve";
import { visible } from "../model/readable";
import { Spans } from "../view/Spans";
import { useWords } from "../words";
import { Control } from "./Control";
import { Headline, OtherAlarms } from "./Headline";
import { CurveRow, PlainValue } from "./Readings";

/** Numbers that change faster can't be read. */
const TICK = 1_000;

/** What the screen shows, and the time. Values change once a second; a control answers at once. */
function useShow(page: Page) {
  const [shown, setShown] = useState<{ show: Show | null; now: number }>(() => ({ show: null, now: Date.now() }));
  useEffect(() => {
    let newest: Show | null = null;
    const take = () => setShown({ show: newest, now: Date.now() });
    const writes = (show: Show | null) => show?.items.map((item) => ("write" in item ? `${item.write?.flow} ${item.write?.state}` : "")).join();
    const stop = page.show.follow((show) => {
      const urgent = writes(show) !== writes(newest);
      newest = show;
      if (urgent) take();
    });
    const timer = window.setInterval(take, TICK);
    return () => {
      stop();
      window.clearInterval(timer);
    };
  }, [page]);
  return shown;
}

/** A page's `show`: alarms at the top, curves, other values, and controls at the bottom. */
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
  const items = show?.items ?? [];
  const readings = (kind: ShowReading["kind"]) => items.filter((item): item is ShowReading => item.kind === kind);
  const [curves, values] = [readings("curve"), readings("value")];
  const controls = items.flatMap((item, index) => (item.kind === "input" || item.kind === "button" ? [{ item, index }] : []));
  const hasAlarms = items.some(({ kind }) => kind === "alarms");
  const alarmed = live && Boolean(show?.raised);
  return (
    <>
      <Headline page={page} status={status} show={show} hasAlarms={hasAlarms} now={now} />
      <main>
        {show && <OtherAlarms show={show} live={live} now={now} />}
        <div className="where">
          <p>
            {(hasAlarms || !live) && <b>{title}</b>} {live && <span className="quiet">{words.screen.live(words.format.seconds(now))}</span>}
          </p>
          {curves.length > 0 && <Spans span={span} choose={setSpan} />}
          {status.user && (
            <button type="button" className="link" onClick={() => void page.signOut()}>
              {words.signIn.signOut}
            </button>
          )}
        </div>
        {curves.length > 0 && (
          <ul className="curves">
            {curves.map((item, place) => (
              <CurveRow key={place} page={page} item={item} span={span} live={live} alarmed={alarmed} now={now} withTimes={place === curves.length - 1} />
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
      </main>
      {controls.length > 0 && (
        <footer>
          {controls.map(({ item, index }) => (
            <Control key={`${index} ${item.service} ${item.label}`} item={item} live={live} now={now} send={(value) => page.show.send(index, value)} />
          ))}
        </footer>
      )}
    </>
  );
}

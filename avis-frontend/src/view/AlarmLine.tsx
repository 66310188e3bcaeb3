import type { ShowAlarm } from "@aion/page";
import { useState, type ReactNode } from "react";
import "../alarm.css";
import { isActive, textOf, describeAlarm } from "../model/alarms";
import { toAlarmTrend } from "../model/trend";
import { useWords } from "../words";
import { CallButton } from "./CallButton";
import { CallForm } from "./CallForm";
import { Icon } from "./Icon";

/** The durations for which an alarm can be shelved (temporarily suppressed), in minutes. */
const SHELVE_MINUTES = [15, 60, 8 * 60, 24 * 60, 7 * 24 * 60];

/** The actions that the user may take on an alarm. The next update shows the result. */
export interface AlarmCalls {
  see?: ((alarm: ShowAlarm) => Promise<unknown>) | undefined;
  /** Shelves the alarm. Passing 0 minutes unshelves it. */
  shelve?: ((alarm: ShowAlarm, minutes: number, reason: string) => Promise<unknown>) | undefined;
}

interface AlarmLineProps {
  alarm: ShowAlarm;
  calls: AlarmCalls;
  /** Whether the page is connected. Offline, the line has no times and no buttons. */
  live: boolean;
  now: number;
  /** The URL of the page that shows the alarm's trend, if it is not this page. */
  page?: string | undefined;
  children?: ReactNode;
}

/** One alarm in a list, either on a dashboard or on AION's own page. */
export function AlarmLine({ alarm, calls, live, now, page, children }: AlarmLineProps) {
  const words = useWords();
  const active = live && isActive(alarm);
  return (
    <li className={active ? "alarm-line active" : "alarm-line"}>
      <Icon mark={!live ? "stale" : alarm.shelved ? "asleep" : alarm.cleared ? "waiting" : alarm.priority === "low" ? "warning" : "failed"} />
      <p>
        <b><AlarmLink alarm={alarm} page={page}>{textOf(alarm, words)}</AlarmLink></b> <Priority alarm={alarm} /> {live && <span className="quiet">{describeAlarm(alarm, now, words)}</span>}
      </p>
      {live && <AlarmButtons alarm={alarm} calls={calls} />}
      {children}
    </li>
  );
}

/** Links to the trend of the alarm's tag, if there is one. */
export function AlarmLink({ alarm, page = "", children }: Pick<AlarmLineProps, "page" | "children"> & { alarm: ShowAlarm | undefined }) {
  return alarm?.trend ? <a className="to-trend" href={page + toAlarmTrend(alarm.trend)}>{children}</a> : children;
}

export function Priority({ alarm }: { alarm: ShowAlarm }) {
  const text = useWords().alarms.priority[alarm.priority];
  return text && <small className="priority">{text}</small>;
}

export function AlarmButtons({ alarm, calls: { see, shelve } }: { alarm: ShowAlarm; calls: AlarmCalls }) {
  const words = useWords();
  const [shelving, setShelving] = useState(false);
  const close = () => setShelving(false);
  if (alarm.shelved) {
    return (
      shelve && (
        <CallButton call={() => shelve(alarm, 0, "")} done={close}>
          {words.alarms.unshelve}
        </CallButton>
      )
    );
  }
  return (
    <>
      {see && !alarm.seen && (
        <CallButton main={!alarm.cleared} call={() => see(alarm)} done={close}>
          {words.screen.seen}
        </CallButton>
      )}
      {shelve && (
        <button type="button" className="plain" onClick={() => setShelving(!shelving)}>
          {shelving ? words.alarms.cancel : words.alarms.shelve}
        </button>
      )}
      {shelve && shelving && <ShelveForm shelve={(minutes, reason) => shelve(alarm, minutes, reason)} done={close} />}
    </>
  );
}

function ShelveForm({ shelve, done }: { shelve: (minutes: number, reason: string) => Promise<unknown>; done: () => void }) {
  const { alarms, format } = useWords();
  const [minutes, setMinutes] = useState(60);
  const [reason, setReason] = useState("");
  return (
    <CallForm call={() => shelve(minutes, reason.trim())} done={done} submit={alarms.shelve} ready={reason.trim() !== ""}>
      <label>
        {alarms.reason}
        <input value={reason} maxLength={200} autoFocus onChange={({ target }) => setReason(target.value)} />
      </label>
      <label>
        {alarms.howLong}
        <select value={minutes} onChange={({ target }) => setMinutes(Number(target.value))}>
          {SHELVE_MINUTES.map((one) => (
            <option key={one} value={one}>
              {format.span(one * 60_000)}
            </option>
          ))}
        </select>
      </label>
    </CallForm>
  );
}

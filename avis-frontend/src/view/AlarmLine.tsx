import type { ShowAlarm } from "@aion/page";
import { useState, type ReactNode } from "react";
import "../alarm.css";
import { isActive, alarmText, describeAlarm } from "../model/alarms";
import { alarmTrendUrl } from "../model/trend";
import { useWords } from "../words";
import { CallButton } from "./CallButton";
import { CallForm } from "./CallForm";
import { Icon } from "./Icon";

/** The durations for which an alarm can be shelved (temporarily suppressed), in minutes. */
const SHELVE_MINUTES = [15, 60, 8 * 60, 24 * 60, 7 * 24 * 60];

/** The actions that the user may take on an alarm. The next update shows the result. */
export interface AlarmCalls {
  acknowledge?: ((alarm: ShowAlarm) => Promise<unknown>) | undefined;
  /** Shelves the alarm. Passing 0 minutes unshelves it. */
  shelve?: ((alarm: ShowAlarm, minutes: number, reason: string) => Promise<unknown>) | undefined;
}

interface AlarmLineProps {
  alarm: ShowAlarm;
  calls: AlarmCalls;
  /** Whether the page is connected. Offline, the line has no times and no buttons. */
  isOnline: boolean;
  now: number;
  /** The URL of the page that shows the alarm's trend, if it is not this page. */
  trendPageUrl?: string | undefined;
  children?: ReactNode;
}

/** One alarm in a list, either on a dashboard or on AION's own page. */
export function AlarmLine({ alarm, calls, isOnline, now, trendPageUrl, children }: AlarmLineProps) {
  const words = useWords();
  const showsActive = isOnline && isActive(alarm);
  return (
    <li className={showsActive ? "alarm-line active" : "alarm-line"}>
      <Icon icon={!isOnline ? "stale" : alarm.shelved ? "asleep" : alarm.cleared ? "waiting" : alarm.priority === "low" ? "warning" : "failed"} />
      <p>
        <b><AlarmLink alarm={alarm} trendPageUrl={trendPageUrl}>{alarmText(alarm, words)}</AlarmLink></b> <Priority alarm={alarm} /> {isOnline && <span className="quiet">{describeAlarm(alarm, now, words)}</span>}
      </p>
      {isOnline && <AlarmButtons alarm={alarm} calls={calls} />}
      {children}
    </li>
  );
}

/** Links to the trend of the alarm's tag, if there is one. */
export function AlarmLink({ alarm, trendPageUrl = "", children }: Pick<AlarmLineProps, "trendPageUrl" | "children"> & { alarm: ShowAlarm | undefined }) {
  return alarm?.trend ? <a className="to-trend" href={trendPageUrl + alarmTrendUrl(alarm.trend)}>{children}</a> : children;
}

export function Priority({ alarm }: { alarm: ShowAlarm }) {
  const text = useWords().alarms.priority[alarm.priority];
  return text && <small className="priority">{text}</small>;
}

export function AlarmButtons({ alarm, calls: { acknowledge, shelve } }: { alarm: ShowAlarm; calls: AlarmCalls }) {
  const words = useWords();
  const [isShelving, setIsShelving] = useState(false);
  const close = () => setIsShelving(false);
  if (alarm.shelved) {
    return (
      shelve && (
        <CallButton call={() => shelve(alarm, 0, "")} onDone={close}>
          {words.alarms.unshelve}
        </CallButton>
      )
    );
  }
  return (
    <>
      {acknowledge && !alarm.seen && (
        <CallButton primary={!alarm.cleared} call={() => acknowledge(alarm)} onDone={close}>
          {words.screen.acknowledge}
        </CallButton>
      )}
      {shelve && (
        <button type="button" className="plain" onClick={() => setIsShelving(!isShelving)}>
          {isShelving ? words.alarms.cancel : words.alarms.shelve}
        </button>
      )}
      {shelve && isShelving && <ShelveForm shelve={(minutes, reason) => shelve(alarm, minutes, reason)} onDone={close} />}
    </>
  );
}

function ShelveForm({ shelve, onDone }: { shelve: (minutes: number, reason: string) => Promise<unknown>; onDone: () => void }) {
  const { alarms, format } = useWords();
  const [minutes, setMinutes] = useState(60);
  const [reason, setReason] = useState("");
  return (
    <CallForm call={() => shelve(minutes, reason.trim())} onDone={onDone} submitLabel={alarms.shelve} canSubmit={reason.trim() !== ""}>
      <label>
        {alarms.reason}
        <input value={reason} maxLength={200} autoFocus onChange={({ target }) => setReason(target.value)} />
      </label>
      <label>
        {alarms.durationLabel}
        <select value={minutes} onChange={({ target }) => setMinutes(Number(target.value))}>
          {SHELVE_MINUTES.map((option) => (
            <option key={option} value={option}>
              {format.roughDuration(option * 60_000)}
            </option>
          ))}
        </select>
      </label>
    </CallForm>
  );
}

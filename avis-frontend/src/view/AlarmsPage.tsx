import type { ShowAlarm } from "@aion/page";
import { useState } from "react";
import * as api from "../api/alarms";
import { acknowledgingSince, byUrgency, toShowAlarm, alarmText } from "../model/alarms";
import { matchesFilter } from "../model/screen";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { AlarmLine, type AlarmCalls } from "./AlarmLine";
import { Filter } from "./Filter";
import { Coverage } from "./Coverage";
import { alarmHistoryUrl, serviceUrl, workerUrl } from "./route";
import { ConfirmButton } from "./ConfirmButton";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 2_000;
const WORKERS_POLL_INTERVAL_MS = 5_000;
/** The maximum number of rows. A rule that raises an alarm per machine may have thousands, and `aionctl get alarms` lists them all. */
const MAX_ROWS = 200;

interface AlarmsPageProps {
  canEdit: boolean;
  /** The time on the device's clock. */
  now: number;
}

/**
 * Lists the alarms of this device and its workers, and the "things" (such as machines) on dashboards that have stopped sending. `canEdit`
 * is whether the user may make changes.
 */
export function AlarmsPage({ workers, canEdit, now }: AlarmsPageProps & { workers: readonly string[] }) {
  const words = useWords();
  const { value, failure } = usePolled("alarms", api.fetchAlarms, POLL_INTERVAL_MS);
  const silentThings = usePolled("silent things", api.fetchSilentThings, POLL_INTERVAL_MS).value ?? [];
  const fleet = usePolled(`alarms of ${workers.length} workers`, async () => (workers.length > 0 ? api.fetchWorkerAlarms() : null), WORKERS_POLL_INTERVAL_MS);
  const coverage = usePolled(`coverage with ${workers.length} workers`, () => api.fetchCoverage(workers.length > 0), WORKERS_POLL_INTERVAL_MS);
  const unresponsiveWorkers = workers.filter((name) => fleet.failure !== undefined || fleet.value?.respondingWorkers.includes(name) === false);
  const [filter, setFilter] = useState("");
  const allAlarms = [...(value ?? []), ...(fleet.value?.alarms ?? [])].map((apiAlarm) => ({ apiAlarm, alarm: toShowAlarm(apiAlarm) }));
  const alarms = allAlarms.filter(({ apiAlarm, alarm }) => matchesFilter(filter, [alarmText(alarm, words), alarm.service, apiAlarm.device, words.alarms.priority[alarm.priority]].join(" ")));
  // Keep the order during a series of acknowledgements, so that rows don't move under the pointer.
  const frozenSince = acknowledgingSince(alarms.map(({ alarm }) => alarm), now);
  alarms.sort((a, b) => byUrgency(a.alarm, b.alarm, frozenSince));
  return (
    <main>
      <div className="alarm-list">
        <h2>{words.alarms.title}</h2>
        <Filter text={filter} onChange={setFilter} /> <a className="link" href={alarmHistoryUrl()}>{words.trend.history}</a>
        {failure ? <p className="bad">{failure}</p> : alarms.length === 0 && <p className="quiet">{allAlarms.length > 0 ? words.trend.nothingFound : value ? words.alarms.emptyList : words.loading}</p>}
        {!coverage.failure && <Coverage rules={coverage.value} />}
        {unresponsiveWorkers.length > 0 && <p className="bad">{words.fleet.noAnswerFrom(unresponsiveWorkers.join(", "))}</p>}
        <ul>
          {alarms.slice(0, MAX_ROWS).map((row) => (
            <AlarmRow key={row.alarm.id} {...row} canEdit={canEdit} isOnline={!failure} now={now} />
          ))}
          {alarms.length > MAX_ROWS && <li className="quiet">{words.andMore(words.format.count(alarms.length - MAX_ROWS))}</li>}
        </ul>
        {silentThings.length > 0 && <h2>{words.alarms.silentThings}</h2>}
        <ul>
          {silentThings.slice(0, MAX_ROWS).map((thing) => (
            <li key={JSON.stringify(thing)} className="alarm-line">
              <p>
                <b>{escapeHidden(`${thing.field}: ${thing.name}`)}</b> <span className="quiet">{words.alarms.lastValue(words.format.roughDuration(now - Date.parse(thing.at)))}</span>
              </p>
              {canEdit && <ForgetButton name={thing.name} call={() => api.forgetThing(thing)} />}
            </li>
          ))}
        </ul>
      </div>
    </main>
  );
}

/** Shows an alarm with its actions. The action "seen" acknowledges it. `alarm.by` names its source, such as a machine. */
function AlarmRow({ apiAlarm, alarm, canEdit, isOnline, now }: AlarmsPageProps & { apiAlarm: api.ListedAlarm; alarm: ShowAlarm; isOnline: boolean }) {
  const words = useWords();
  const { device, service } = apiAlarm;
  const actions: AlarmCalls = {
    acknowledge: () => api.actOnAlarm("seen", apiAlarm),
    shelve: (_alarm, minutes, reason) => (minutes > 0 ? api.actOnAlarm("shelve", apiAlarm, { duration: `${minutes}m`, reason }) : api.actOnAlarm("unshelve", apiAlarm)),
  };
  return (
    <AlarmLine alarm={alarm} calls={canEdit ? actions : {}} isOnline={isOnline} trendPageUrl={device && workerUrl(device, "")} now={now}>
      {canEdit && alarm.by && <ForgetButton name={alarm.by} call={() => api.actOnAlarm("forget", apiAlarm)} />}
      <a className="link" href={device ? workerUrl(device, serviceUrl(service)) : serviceUrl(service)}>
        {service} {device && words.onDevice(device)}
      </a>
    </AlarmLine>
  );
}

/** A button that makes AION forget a source of values, such as a retired machine. The list's next poll shows the result. */
function ForgetButton({ name, call }: { name: string; call: () => Promise<unknown> }) {
  const { alarms } = useWords();
  return (
    <ConfirmButton call={call} onDone={() => undefined} question={alarms.confirmForget(escapeHidden(name))} cancelLabel={alarms.cancel}>
      {alarms.forget}
    </ConfirmButton>
  );
}

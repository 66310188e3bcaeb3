import { useState } from "react";
import * as api from "../api/devices";
import { devicesHeadline, peersOf } from "../model/devices";
import { useWords } from "../words";
import { Device } from "./Device";
import { DeviceTabs } from "./DeviceTabs";
import { JoinDevice } from "./JoinDevice";
import { StaleDataNotice } from "./StaleDataNotice";
import { useHeadline } from "./useHeadline";
import { usePolled } from "./usePolled";
import { useLastDefined } from "./useLastDefined";
import { useTraffic } from "./useTraffic";

/** The interval for polling the paired ("trusted") devices. */
const TRUST_POLL_INTERVAL_MS = 5_000;
/** The interval for polling the devices that services.yml lists. That file rarely changes. */
const LIST_POLL_INTERVAL_MS = 60_000;

/** Lists the devices with which this device exchanges kanban. `canEdit` is whether the user may make changes. */
export function DevicesPage({ canEdit }: { canEdit: boolean }) {
  const words = useWords();
  const [reloadCount, setReloadCount] = useState(0);
  const [notice, setNotice] = useState("");
  const { traffic, receivedAt, isDisconnected } = useTraffic();
  const trust = usePolled(`trust ${reloadCount}`, api.fetchTrustedDevices, TRUST_POLL_INTERVAL_MS);
  const trustedDevices = useLastDefined(trust.value);
  const listedDevices = usePolled("listed", api.fetchListedDevices, LIST_POLL_INTERVAL_MS);
  const hasData = trustedDevices !== undefined || (traffic !== undefined && traffic !== null);
  const peers = hasData ? peersOf(traffic ?? [], trustedDevices, listedDevices.value ?? []) : [];
  const isLoading = !hasData && !trust.failure && !isDisconnected;
  const headline = (tone: "rest" | "stale", title: string, detail: string) => ({ tone, title, detail, link: null });
  // Set the headline: loading, no response, connection lost, or the state of the devices.
  useHeadline(
    isLoading
      ? headline("rest", words.devices.loading, "")
      : !hasData
        ? headline("stale", words.devices.noAnswer, words.tryingAgain)
        : isDisconnected
          ? headline("stale", receivedAt ? words.noUpdatesSince(words.format.eventTime(receivedAt)) : words.devices.noAnswer, words.tryingAgain)
          : devicesHeadline(peers, words),
  );
  const onChanged = (text: string) => {
    setNotice(text);
    setReloadCount((previous) => previous + 1);
  };
  return (
    <main>
      <div className="devices">
        <DeviceTabs page="devices" />
        <p role="status">{notice}</p>
        <StaleDataNotice failure={trust.failure} receivedAt={trust.receivedAt} />
        {hasData && peers.length === 0 && (
          <div>
            <p>{words.devices.introduction}</p>
            <p>{words.devices.inviteInTerminal}</p>
            <pre className="command-line">aionctl device invite --allow SERVICE</pre>
          </div>
        )}
        <ul className="peers">
          {peers.map((peer) => (
            <Device key={peer.name} peer={peer} canEdit={canEdit} onChanged={onChanged} />
          ))}
        </ul>
        {canEdit && <JoinDevice onChanged={onChanged} />}
      </div>
    </main>
  );
}

import { useState } from "react";
import * as api from "../api/devices";
import { isEditConflict } from "../api/file";
import { applyToggles, stateOfPeer, withToggles, type Peer, type Toggles } from "../model/devices";
import type { PeerState } from "../model/kinds";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { CallButton } from "./CallButton";
import { CallForm } from "./CallForm";
import { Icon, type IconName } from "./Icon";
import { ServiceChoice } from "./ServiceChoice";
import { ConfirmButton } from "./ConfirmButton";
import { Transfers } from "./Transfers";

/** The icon for each state. `crossing` means transferring, `away` unreachable, and `strange` not paired with this device. */
const STATE_ICONS: Record<PeerState, IconName> = {
  connected: "running",
  crossing: "running",
  waiting: "retry",
  paused: "waiting",
  away: "stale",
  strange: "waiting",
  unknown: "stale",
};

interface DeviceProps {
  peer: Peer;
  canEdit: boolean;
  /** Called after a change, with a message to show. */
  onChanged: (notice: string) => void;
}

/** Shows another device: its state, its permissions on this device, and its transfers. `canEdit` is whether the user may make changes. */
export function Device({ peer, canEdit, onChanged }: DeviceProps) {
  const words = useWords();
  const [isEditing, setIsEditing] = useState(false);
  // `trusted` is the pairing with this device: null if there is none, and undefined if that is unknown. `trusted.seen` is the time of the
  // last contact.
  const { name, trusted, traffic } = peer;
  const state = stateOfPeer(peer);
  const { bytes, count, dateTime } = words.format;
  const isPaused = traffic?.state === "paused";
  const details = [
    state === "away" && trusted?.seen && words.devices.lastSeen(dateTime(Date.parse(trusted.seen))),
    traffic?.queued && words.devices.queued(count(traffic.queued)),
    traffic && traffic.rate > 0 && words.devices.rate(bytes(traffic.rate)),
    traffic?.limit && words.devices.rateLimit(bytes(traffic.limit)),
  ].filter(Boolean);
  return (
    <li>
      <div className="head">
        <h2>{name}</h2>
        <p className={`state ${state === "waiting" ? "retry" : ""}`}>
          <Icon icon={STATE_ICONS[state]} />
          {words.devices.state[state]}
        </p>
      </div>
      {canEdit && (
        <p className="act">
          {traffic && (
            <CallButton call={() => api.setPaused(name, !isPaused)} onDone={() => onChanged("")}>
              {isPaused ? words.devices.resume : words.devices.pause}
            </CallButton>
          )}
          {trusted && (
            <button className="plain" aria-expanded={isEditing} onClick={() => setIsEditing(!isEditing)}>
              {isEditing ? words.devices.close : words.devices.change}
            </button>
          )}
        </p>
      )}
      {traffic?.why && <p>{escapeHidden(traffic.why)}</p>}
      {details.length > 0 && <p className="quiet">{details.join(", ")}</p>}
      {trusted && <p className="quiet">{permissionsText(trusted.allowed, words.devices)}</p>}
      {trusted === null && state !== "strange" && <p className="quiet">{words.devices.notJoined}</p>}
      {isEditing && trusted && <PermissionsForm name={name} allowed={trusted.allowed} onChanged={onChanged} onClose={() => setIsEditing(false)} />}
      {traffic && <Transfers device={name} transfers={traffic.transfers} canEdit={canEdit} />}
    </li>
  );
}

function permissionsText(allowed: readonly string[], words: ReturnType<typeof useWords>["devices"]): string {
  if (allowed.includes("all")) return words.maySendAll;
  return allowed.length > 0 ? words.maySend(allowed.join(", ")) : words.maySendNothing;
}

interface PermissionsFormProps {
  name: string;
  allowed: readonly string[];
  onChanged: (notice: string) => void;
  onClose: () => void;
}

/**
 * Edits which microservices a device may send to. Saving applies only the changed checkboxes to the latest list, which preserves other
 * users' edits.
 */
function PermissionsForm({ name, allowed, onChanged, onClose }: PermissionsFormProps) {
  const words = useWords();
  const [toggles, setToggles] = useState<Toggles>(new Map());
  const selectedServices = applyToggles(allowed, toggles);
  const save = async (retries = 3): Promise<unknown> => {
    const latest = (await api.fetchTrustedDevices()).find((device) => device.name === name);
    return api.setAllowedServices(name, applyToggles(latest?.allowed ?? allowed, toggles), latest?.version).catch((error: unknown) => {
      if (!isEditConflict(error) || retries === 0) throw error;
      return save(retries - 1);
    });
  };
  return (
    <div className="change">
      <CallForm
        call={save}
        onDone={() => {
          onChanged("");
          onClose();
        }}
        submitLabel={words.devices.save}
        canSubmit
      >
        <ServiceChoice selected={selectedServices} onChange={(next) => setToggles(withToggles(toggles, selectedServices, next))} />
      </CallForm>
      <ConfirmButton
        call={() => api.removeDevice(name)}
        onDone={() => onChanged(words.devices.removed(name))}
        question={words.devices.confirmRemove(name)}
        cancelLabel={words.devices.no}
      >
        {words.devices.remove}
      </ConfirmButton>
    </div>
  );
}

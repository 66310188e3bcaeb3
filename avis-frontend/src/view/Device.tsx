import { useState } from "react";
import * as calls from "../api/devices";
import { allowedWith, stateOfPeer, withToggles, type Peer, type Toggles } from "../model/devices";
import type { PeerState } from "../model/kinds";
import { visible } from "../model/readable";
import { useWords } from "../words";
import { CallButton } from "./CallButton";
import { CallForm } from "./CallForm";
import { Icon, type Mark } from "./Icon";
import { ServiceChoice } from "./ServiceChoice";
import { ConfirmButton } from "./ConfirmButton";
import { Transfers } from "./Transfers";

/** The icon for each state. `crossing` means transferring, `away` unreachable, and `strange` not paired with this device. */
const MARKS: Record<PeerState, Mark> = {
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
  changed: (notice: string) => void;
}

/** Shows another device: its state, its permissions on this device, and its transfers. `canEdit` is whether the user may make changes. */
export function Device({ peer, canEdit, changed }: DeviceProps) {
  const words = useWords();
  const [open, setOpen] = useState(false);
  const { name, trusted, traffic } = peer;
  const state = stateOfPeer(peer);
  const { bytes, count, moment } = words.format;
  const paused = traffic?.state === "paused";
  const details = [
    state === "away" && trusted?.seen && words.devices.seen(moment(Date.parse(trusted.seen))),
    traffic?.queued && words.devices.queued(count(traffic.queued)),
    traffic && traffic.rate > 0 && words.devices.rate(bytes(traffic.rate)),
    traffic?.limit && words.devices.atMost(bytes(traffic.limit)),
  ].filter(Boolean);
  return (
    <li>
      <div className="head">
        <h2>{name}</h2>
        <p className={`state ${state === "waiting" ? "retry" : ""}`}>
          <Icon mark={MARKS[state]} />
          {words.devices.state[state]}
        </p>
      </div>
      {canEdit && (
        <p className="act">
          {traffic && (
            <CallButton call={() => calls.pause(name, !paused)} done={() => changed("")}>
              {paused ? words.devices.resume : words.devices.pause}
            </CallButton>
          )}
          {trusted && (
            <button className="plain" aria-expanded={open} onClick={() => setOpen(!open)}>
              {open ? words.devices.close : words.devices.change}
            </button>
          )}
        </p>
      )}
      {traffic?.why && <p>{visible(traffic.why)}</p>}
      {details.length > 0 && <p className="quiet">{details.join(", ")}</p>}
      {trusted && <p className="quiet">{permissionsText(trusted.allowed, words.devices)}</p>}
      {trusted === null && state !== "strange" && <p className="quiet">{words.devices.notJoined}</p>}
      {open && trusted && <PermissionsForm name={name} allowed={trusted.allowed} changed={changed} close={() => setOpen(false)} />}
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
  changed: (notice: string) => void;
  close: () => void;
}

/**
 * Edits which microservices a device may send to. Saving applies only the changed checkboxes to the latest list, which preserves other
 * users' edits.
 */
function PermissionsForm({ name, allowed, changed, close }: PermissionsFormProps) {
  const words = useWords();
  const [toggles, setToggles] = useState<Toggles>(new Map());
  const chosen = allowedWith(allowed, toggles);
  const save = async () => {
    const newest = (await calls.trusted()).find((one) => one.name === name)?.allowed ?? allowed;
    await calls.allow(name, allowedWith(newest, toggles));
  };
  return (
    <div className="change">
      <CallForm
        call={save}
        done={() => {
          changed("");
          close();
        }}
        submit={words.devices.save}
        ready
      >
        <ServiceChoice chosen={chosen} choose={(next) => setToggles(withToggles(toggles, chosen, next))} />
      </CallForm>
      <ConfirmButton
        call={() => calls.remove(name)}
        done={() => changed(words.devices.removed(name))}
        question={words.devices.removeAsks(name)}
        cancelLabel={words.devices.no}
      >
        {words.devices.remove}
      </ConfirmButton>
    </div>
  );
}

import { useState } from "react";
import * as api from "../api/devices";
import type { Transfer } from "../api/devices";
import { progressOf } from "../model/devices";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { flowUrl } from "./route";
import { ConfirmButton } from "./ConfirmButton";

/** Number of transfers shown until the list is expanded. */
const VISIBLE_COUNT = 5;

interface TransfersProps {
  device: string;
  transfers: readonly Transfer[];
  canEdit: boolean;
}

/** Lists the kanban and files that are being transferred to or from a device. `canEdit` is whether the user may make changes. */
export function Transfers({ device, transfers, canEdit }: TransfersProps) {
  const words = useWords();
  const [showsAll, setShowsAll] = useState(false);
  if (transfers.length === 0) return null;
  return (
    <>
      <ul className="transfers" aria-label={words.devices.transfers}>
        {(showsAll ? transfers : transfers.slice(0, VISIBLE_COUNT)).map((transfer) => (
          <Row key={`${transfer.direction} ${transfer.kanban}`} device={device} transfer={transfer} canEdit={canEdit} />
        ))}
      </ul>
      {!showsAll && transfers.length > VISIBLE_COUNT && (
        <button className="link" onClick={() => setShowsAll(true)}>
          {words.devices.showAll(words.format.count(transfers.length))}
        </button>
      )}
    </>
  );
}

function Row({ device, transfer, canEdit }: { device: string; transfer: Transfer; canEdit: boolean }) {
  const words = useWords();
  const { bytes, count, roughDuration } = words.format;
  const { kanban, flow, service, direction, files, rate, left: secondsLeft, why: waitReason } = transfer;
  const name = (direction === "out" ? words.devices.outgoingTo : words.devices.incomingFor)(service);
  return (
    <li>
      <span className="what">
        {flow ? (
          <a className="link" href={flowUrl(flow, kanban)}>
            {name}
          </a>
        ) : (
          name
        )}
        {files > 0 && <span className="quiet">, {words.fileCount(count(files))}</span>}
      </span>
      <progress value={progressOf(transfer)} aria-label={name} />
      <span className="amount">{words.devices.progress(bytes(transfer.done), bytes(transfer.bytes))}</span>
      <span className="quiet speed">
        {escapeHidden(waitReason) || [rate > 0 && words.devices.rate(bytes(rate)), secondsLeft !== null && words.devices.timeLeft(roughDuration(secondsLeft * 1_000))].filter(Boolean).join(", ")}
      </span>
      {canEdit && direction === "out" && (
        <span className="act">
          <ConfirmButton call={() => api.cancelTransfer(device, kanban)} onDone={() => {}} question={words.devices.confirmCancel} cancelLabel={words.devices.keepTransfer}>
            {words.devices.cancel}
          </ConfirmButton>
        </span>
      )}
    </li>
  );
}

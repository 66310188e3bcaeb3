import { useState } from "react";
import { dropParked, fetchParked, resendParked } from "../api/calls";
import { applyToEach, dropCounted, idsInBatches } from "../api/bulkActions";
import type { Parked, ParkedQueue } from "../api/records";
import { countsOf, totalOf, type ParkedCounts } from "../model/parked";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { ConfirmButton } from "./ConfirmButton";

interface AllParkedButtonProps {
  action: "send" | "drop";
  /** The listed kanban. */
  kanban: readonly Parked[];
  /** If the list is cut off: all kanban that the button covers. */
  whole: { queue: ParkedQueue; counts: ParkedCounts } | undefined;
  /** Called for each kanban that has left the queue. */
  onRemoved: (id: string) => void;
  /** Reports the outcome to the parent, because this component may be unmounted by then. */
  onResult: (text: string) => void;
  /** Aborts the running operation. Null while none is running. */
  controller: AbortController | null;
  setController: (controller: AbortController | null) => void;
}

/** Resends or deletes all selected dead letters ("parked" kanban). An outage can leave thousands of them. */
export function AllParkedButton({ action, kanban, whole, onRemoved, onResult, controller, setController }: AllParkedButtonProps) {
  const words = useWords();
  const { count } = words.format;
  const { applyAction, label, confirmText, formatProgress } =
    action === "send"
      ? { applyAction: resendParked, label: words.resendAll, confirmText: words.confirmResendAll, formatProgress: words.resendProgress }
      : { applyAction: dropParked, label: words.queue.dropAll, confirmText: words.queue.confirmDropAll, formatProgress: words.queue.dropProgress };
  // Keep a snapshot, because the list changes while the user reads the question, and during the operation.
  const [target, setTarget] = useState({ kanban, whole });
  const [removedCount, setRemovedCount] = useState(0);
  const counts = target.whole?.counts ?? countsOf(target.kanban);
  const progressText = (removed: number) => formatProgress(count(removed), count(totalOf(counts)));
  const shares = Object.entries(counts).map(([service, share]) => words.queue.share(escapeHidden(service), count(share.count)));
  async function* targetIds() {
    const { queue } = target.whole ?? {};
    if (!queue) return yield* target.kanban.map(({ id }) => id);
    for (const [service, share] of Object.entries(counts)) yield* idsInBatches(() => fetchParked(queue, { service }), share.count);
  }
  const runAll = async () => {
    const newController = new AbortController();
    setController(newController);
    setRemovedCount(0);
    onResult("");
    const countRemoval = (id: string) => {
      onRemoved(id);
      setRemovedCount((previous) => previous + 1);
    };
    const { signal } = newController;
    const run = action === "drop" && target.whole ? dropCounted(target.whole.queue, counts, setRemovedCount, signal) : applyToEach(applyAction, targetIds(), countRemoval, signal);
    const result = await run.finally(() => setController(null));
    onResult([progressText(result.removedCount), result.lastError].filter(Boolean).join(" "));
  };
  return (
    <ConfirmButton
      prepare={async () => setTarget({ kanban, whole })}
      call={runAll}
      onDone={() => {}}
      question={controller ? progressText(removedCount) : `${confirmText(count(totalOf(counts)))} ${shares.join(", ")}`}
      cancelLabel={words.disk.cancel}
      onAbort={controller ? () => controller.abort() : undefined}
      danger={action === "drop"}
    >
      {label}
    </ConfirmButton>
  );
}

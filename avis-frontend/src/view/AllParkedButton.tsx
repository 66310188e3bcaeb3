import { useState } from "react";
import { dropParked, resendParked } from "../api/calls";
import { applyToEach } from "../api/bulkActions";
import { useWords } from "../words";
import { ConfirmButton } from "./ConfirmButton";

interface AllParkedButtonProps {
  action: "send" | "drop";
  /** The ids of the listed kanban. */
  ids: readonly string[];
  /** Called for each kanban that has left the queue. */
  onRemoved: (id: string) => void;
  /** Reports the outcome to the parent, because this component may be unmounted by then. */
  onResult: (text: string) => void;
  /** Aborts the running operation. Null while none is running. */
  controller: AbortController | null;
  setController: (controller: AbortController | null) => void;
}

/** Resends or deletes all listed dead letters ("parked" kanban). An outage can leave hundreds of them. */
export function AllParkedButton({ action, ids, onRemoved, onResult, controller, setController }: AllParkedButtonProps) {
  const words = useWords();
  const { count } = words.format;
  const { applyAction, label, confirmText, formatProgress } =
    action === "send"
      ? { applyAction: resendParked, label: words.resendAll, confirmText: words.confirmResendAll, formatProgress: words.resendProgress }
      : { applyAction: dropParked, label: words.queue.dropAll, confirmText: words.queue.confirmDropAll, formatProgress: words.queue.dropProgress };
  // Keep a snapshot of the ids, because the list shrinks during the operation.
  const [targetIds, setTargetIds] = useState<readonly string[]>([]);
  const [removedCount, setRemovedCount] = useState(0);
  if (ids.length < 2 && !controller) return null;
  const progressText = (removed: number) => formatProgress(count(removed), count(targetIds.length));
  const runAll = async () => {
    const newController = new AbortController();
    setController(newController);
    setRemovedCount(0);
    onResult("");
    const countRemoval = (id: string) => {
      onRemoved(id);
      setRemovedCount((previous) => previous + 1);
    };
    const result = await applyToEach(applyAction, targetIds, countRemoval, newController.signal);
    setController(null);
    onResult([progressText(result.removedCount), result.lastError].filter(Boolean).join(" "));
  };
  return (
    <ConfirmButton
      prepare={async () => setTargetIds(ids)}
      call={runAll}
      onDone={() => {}}
      question={controller ? progressText(removedCount) : confirmText(count(targetIds.length))}
      cancelLabel={words.disk.cancel}
      onAbort={controller ? () => controller.abort() : undefined}
      danger={action === "drop"}
    >
      {label}
    </ConfirmButton>
  );
}

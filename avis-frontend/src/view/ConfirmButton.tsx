import { useState } from "react";
import { CallButton } from "./CallButton";

interface ConfirmButtonProps {
  /** Loads data that is needed before the question can be shown. */
  prepare?: () => Promise<unknown>;
  call: () => Promise<unknown>;
  onDone: () => void;
  /** The confirmation question, and the label of the cancel button. */
  question: string;
  cancelLabel: string;
  /** Aborts the running call. The question stays visible until the call has ended. */
  onAbort?: (() => void) | undefined;
  /** Whether the action is destructive. */
  danger?: boolean;
  /** The label of both the initial button and the confirm button. */
  children: React.ReactNode;
}

/** A button that asks for confirmation before an irreversible or bulk action. */
export function ConfirmButton({ prepare, call, onDone, question, cancelLabel, onAbort, danger = true, children }: ConfirmButtonProps) {
  const [isConfirming, setIsConfirming] = useState(false);
  if (!isConfirming && prepare) {
    return (
      <CallButton call={prepare} onDone={() => setIsConfirming(true)}>
        {children}
      </CallButton>
    );
  }
  if (!isConfirming) {
    return (
      <button type="button" className="plain" onClick={() => setIsConfirming(true)}>
        {children}
      </button>
    );
  }
  return (
    <span className="act sure">
      <span>{question}</span>
      <CallButton
        danger={danger}
        primary
        call={call}
        onDone={() => {
          setIsConfirming(false);
          onDone();
        }}
      >
        {children}
      </CallButton>
      <button type="button" className="plain" autoFocus onClick={onAbort ?? (() => setIsConfirming(false))}>
        {cancelLabel}
      </button>
    </span>
  );
}

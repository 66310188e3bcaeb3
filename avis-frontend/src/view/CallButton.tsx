import { useCall } from "./useCall";

interface CallButtonProps {
  call: () => Promise<unknown>;
  onDone: () => void;
  autoFocus?: boolean;
  disabled?: boolean;
  /** Whether the action is irreversible. */
  danger?: boolean;
  /** Whether this is the primary action. */
  primary?: boolean;
  children: React.ReactNode;
}

/** A button that sends one request, and shows any error next to itself. */
export function CallButton({ call, onDone, autoFocus = false, disabled = false, danger = false, primary = false, children }: CallButtonProps) {
  const { busy, failure, run } = useCall(call, onDone);
  return (
    <>
      <button type="button" className={danger ? "danger" : primary ? undefined : "plain"} disabled={busy || disabled} autoFocus={autoFocus} onClick={run}>
        {children}
      </button>
      {failure && (
        <span className="bad" role="alert">
          {failure}
        </span>
      )}
    </>
  );
}

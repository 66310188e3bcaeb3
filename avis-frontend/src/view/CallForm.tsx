import { ErrorMessage } from "./ErrorMessage";
import { useCall } from "./useCall";

interface CallFormProps {
  call: () => Promise<unknown>;
  onDone: () => void;
  submitLabel: string;
  canSubmit: boolean;
  children: React.ReactNode;
}

/** A form that sends one request, and shows any error below its fields. */
export function CallForm({ call, onDone, submitLabel, canSubmit, children }: CallFormProps) {
  const { busy, failure, run } = useCall(call, onDone);
  return (
    <form
      className="call"
      onSubmit={(event) => {
        event.preventDefault();
        if (canSubmit && !busy) run();
      }}
    >
      {children}
      <button className="plain" disabled={busy || !canSubmit}>
        {submitLabel}
      </button>
      <ErrorMessage text={failure} />
    </form>
  );
}

import { Failure } from "./Failure";
import { useCall } from "./useCall";

interface CallFormProps {
  call: () => Promise<unknown>;
  done: () => void;
  /** What its button says. */
  submit: string;
  ready: boolean;
  children: React.ReactNode;
}

/** Fields with a button for one call. Where that fails, the reason stands below. */
export function CallForm({ call, done, submit, ready, children }: CallFormProps) {
  const { busy, failure, go } = useCall(call, done);
  return (
    <form
      className="call"
      onSubmit={(event) => {
        event.preventDefault();
        if (ready && !busy) go();
      }}
    >
      {children}
      <button className="plain" disabled={busy || !ready}>
        {submit}
      </button>
      <Failure text={failure} />
    </form>
  );
}

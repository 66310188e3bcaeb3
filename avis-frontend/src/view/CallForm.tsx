import { Failure } from "./Failure";
import { useCall } from "./useCall";

interface CallFormProps {
  call: () => Promise<unknown>;
  done: () => void;
  submit: string;
  ready: boolean;
  children: React.ReactNode;
}

/** A form that sends one request, and shows any error below its fields. */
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

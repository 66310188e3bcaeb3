import { useState } from "react";
import { errorMessage } from "../api/calls";

/** Runs a call triggered by the user, and tracks whether it is in progress and why it failed. */
export function useCall(call: () => Promise<unknown>, onDone: () => void) {
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState("");
  const run = async () => {
    setBusy(true);
    setFailure("");
    try {
      await call();
      setBusy(false);
      onDone();
    } catch (error) {
      setFailure(errorMessage(error));
      setBusy(false);
    }
  };
  return { busy, failure, run: () => void run() };
}

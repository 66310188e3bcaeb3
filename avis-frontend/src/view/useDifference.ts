import { useEffect, useRef, useState } from "react";
import { errorMessage } from "../api/calls";
import { compare, type Difference, type StoredFile } from "../api/file";

/** The delay after the last keystroke. */
const DEBOUNCE_MS = 400;
const RETRY = 5_000;

export interface Compared {
  /** The text that was compared. It may be older than the text in the editor. */
  text: string;
  /** The file that was stored on the device at the time. */
  against: StoredFile;
  difference: Difference;
}

/**
 * Asks AION to validate a text and report what it would change. Only one request runs at a time, and the next uses the latest text.
 *
 * @param text the text to compare, or null to send no request
 * @param against the file on the device; the comparison is repeated when it changes
 * @param rollback whether the text is an earlier revision
 */
export function useDifference(text: string | null, against: StoredFile, rollback = false): { compared: Compared | null; failure: string } {
  const [compared, setCompared] = useState<Compared | null>(null);
  const [failure, setFailure] = useState("");
  const state = useRef({ text, against, asking: false, due: false });
  useEffect(() => {
    const latest = state.current;
    let timer = 0;
    // A call during a running request sets `isRequestPending`, which starts another request afterwards.
    const request = async () => {
      latest.due = latest.asking;
      if (latest.asking || latest.text === null) return;
      latest.asking = true;
      const sent = latest.text;
      const base = latest.against;
      try {
        const difference = await compare(sent, rollback);
        setCompared({ text: sent, against: base, difference });
        setFailure("");
      } catch (reason) {
        setFailure(errorMessage(reason));
        if (latest.text === sent) timer = window.setTimeout(() => void request(), RETRY);
      }
      latest.asking = false;
      if (latest.due) void request();
    };
    latest.text = text;
    latest.against = against;
    timer = window.setTimeout(() => void request(), DEBOUNCE_MS);
    return () => {
      latest.text = null;
      window.clearTimeout(timer);
    };
  }, [text, against, rollback]);
  return { compared, failure };
}

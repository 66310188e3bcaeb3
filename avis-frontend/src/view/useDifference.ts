import { useEffect, useRef, useState } from "react";
import { errorMessage } from "../api/calls";
import { compareFile, type Difference, type StoredFile } from "../api/file";

/** The delay after the last keystroke. */
const DEBOUNCE_MS = 400;
const RETRY_DELAY_MS = 5_000;

export interface Comparison {
  /** The text that was compared. It may be older than the text in the editor. */
  text: string;
  /** The file that was stored on the device at the time. */
  storedFile: StoredFile;
  difference: Difference;
}

/**
 * Asks AION to validate a text and report what it would change. Only one request runs at a time, and the next uses the latest text.
 *
 * @param text the text to compare, or null to send no request
 * @param storedFile the file on the device; the comparison is repeated when it changes
 * @param isRollback whether the text is an earlier revision
 */
export function useDifference(text: string | null, storedFile: StoredFile, isRollback = false): { comparison: Comparison | null; failure: string } {
  const [comparison, setComparison] = useState<Comparison | null>(null);
  const [failure, setFailure] = useState("");
  const state = useRef({ text, storedFile, isRequesting: false, isRequestPending: false });
  useEffect(() => {
    const latest = state.current;
    let timer = 0;
    // A call during a running request sets `isRequestPending`, which starts another request afterwards.
    const request = async () => {
      latest.isRequestPending = latest.isRequesting;
      if (latest.isRequesting || latest.text === null) return;
      latest.isRequesting = true;
      const sentText = latest.text;
      const sentStoredFile = latest.storedFile;
      try {
        const difference = await compareFile(sentText, isRollback);
        setComparison({ text: sentText, storedFile: sentStoredFile, difference });
        setFailure("");
      } catch (error) {
        setFailure(errorMessage(error));
        if (latest.text === sentText) timer = window.setTimeout(() => void request(), RETRY_DELAY_MS);
      }
      latest.isRequesting = false;
      if (latest.isRequestPending) void request();
    };
    latest.text = text;
    latest.storedFile = storedFile;
    timer = window.setTimeout(() => void request(), DEBOUNCE_MS);
    return () => {
      latest.text = null;
      window.clearTimeout(timer);
    };
  }, [text, storedFile, isRollback]);
  return { comparison, failure };
}

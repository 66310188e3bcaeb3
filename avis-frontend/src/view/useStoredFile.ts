import { useCallback, useEffect, useRef, useState } from "react";
import { errorMessage } from "../api/calls";
import { storedFile, type StoredFile } from "../api/file";
import { useTabVisible } from "./useTabVisible";

/** How often to check whether someone else has changed the file. */
const POLL_MS = 10_000;

interface Stored {
  stored: StoredFile | null;
  /** The error message if the last request failed, otherwise empty. */
  failure: string;
  /** Reloads the file immediately. */
  again: () => Promise<void>;
}

/**
 * Polls the services.yml stored on the device. The text includes secrets only for users who may change it, so a change of `canEdit` reloads
 * the file.
 */
export function useStoredFile(canEdit: boolean): Stored {
  const [state, setState] = useState<Omit<Stored, "again">>({ stored: null, failure: "" });
  const visible = useTabVisible();
  // Numbers the requests, so that a late response can't overwrite a newer one.
  const newest = useRef(0);
  const again = useCallback(async () => {
    const request = ++newest.current;
    try {
      const stored = await storedFile();
      if (request === newest.current) {
        setState(({ stored: old }) => ({ stored: old?.text === stored.text && old.version === stored.version ? old : stored, failure: "" }));
      }
    } catch (reason) {
      const failure = errorMessage(reason);
      if (request === newest.current) setState((old) => ({ ...old, failure }));
    }
  }, []);
  useEffect(() => {
    if (!visible) return;
    const first = window.setTimeout(() => void again());
    const timer = window.setInterval(() => void again(), POLL_MS);
    return () => {
      window.clearTimeout(first);
      window.clearInterval(timer);
    };
  }, [again, visible, canEdit]);
  return { ...state, again };
}

import { useCallback, useEffect, useRef, useState } from "react";
import { errorMessage } from "../api/calls";
import type { StoredFile } from "../api/file";
import { useTabVisible } from "./useTabVisible";

/** How often to check whether someone else has changed the file. */
const POLL_INTERVAL_MS = 10_000;

interface StoredFileState<File> {
  stored: File | null;
  /** The error message if the last request failed, otherwise empty. */
  failure: string;
  /** Reloads the file immediately. */
  reload: () => Promise<void>;
}

/**
 * Polls a file that is stored on the device. services.yml includes secrets only for users who may change it, so a change of `canEdit` reloads
 * the file.
 */
export function useStoredFile<File extends StoredFile>(fetchFile: () => Promise<File>, canEdit: boolean): StoredFileState<File> {
  const [state, setState] = useState<Omit<StoredFileState<File>, "reload">>({ stored: null, failure: "" });
  const isTabVisible = useTabVisible();
  // Numbers the requests, so that a late response can't overwrite a newer one.
  const latestRequestId = useRef(0);
  const reload = useCallback(async () => {
    const requestId = ++latestRequestId.current;
    try {
      const stored = await fetchFile();
      if (requestId === latestRequestId.current) {
        setState(({ stored: previous }) => ({ stored: previous?.text === stored.text && previous.version === stored.version ? previous : stored, failure: "" }));
      }
    } catch (error) {
      const failure = errorMessage(error);
      if (requestId === latestRequestId.current) setState((previous) => ({ ...previous, failure }));
    }
  }, [fetchFile]);
  useEffect(() => {
    if (!isTabVisible) return;
    const initialTimer = window.setTimeout(() => void reload());
    const timer = window.setInterval(() => void reload(), POLL_INTERVAL_MS);
    return () => {
      window.clearTimeout(initialTimer);
      window.clearInterval(timer);
    };
  }, [reload, isTabVisible, canEdit]);
  return { ...state, reload };
}

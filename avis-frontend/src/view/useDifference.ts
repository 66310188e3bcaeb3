import { useEffect, useRef, useState } from "react";
import { whyFailed } from "../api/calls";
import { compare, type Difference, type StoredFile } from "../api/file";

/** After the last key, in milliseconds. */
const PAUSE = 400;
const RETRY = 5_000;

export interface Compared {
  /** The text that was asked about, which may be older than the one that is shown. */
  text: string;
  /** What was on the device then. */
  against: StoredFile;
  difference: Difference;
}

/**
 * What a text would change, as AION says, and its faults. There is one request at a time, and the next one asks about the newest text.
 *
 * @param text null: nothing is asked
 * @param against the file on the device: with another one, the difference is another one too
 * @param rollback whether the text is a revision
 */
export function useDifference(text: string | null, against: StoredFile, rollback = false): { compared: Compared | null; failure: string } {
  const [compared, setCompared] = useState<Compared | null>(null);
  const [failure, setFailure] = useState("");
  const state = useRef({ text, against, asking: false, due: false });
  useEffect(() => {
    const own = state.current;
    let timer = 0;
    const ask = async () => {
      own.due = own.asking;
      if (own.asking || own.text === null) return;
      own.asking = true;
      const asked = own.text;
      const base = own.against;
      try {
        const difference = await compare(asked, rollback);
        setCompared({ text: asked, against: base, difference });
        setFailure("");
      } catch (reason) {
        setFailure(whyFailed(reason));
        if (own.text === asked) timer = window.setTimeout(() => void ask(), RETRY);
      }
      own.asking = false;
      if (own.due) void ask();
    };
    own.text = text;
    own.against = against;
    timer = window.setTimeout(() => void ask(), PAUSE);
    return () => {
      own.text = null;
      window.clearTimeout(timer);
    };
  }, [text, against, rollback]);
  return { compared, failure };
}

import { useState } from "react";
import { collectResults, type PageFetcher } from "../api/results";
import { useWords } from "../words";
import { useCall } from "./useCall";
import { useAbortController } from "./useAbortController";

/**
 * A button that downloads the results of a search as a file, including those that the page has not loaded. If the results exceed the size
 * limit, only the newest are saved.
 */
export function SaveResults({ fetchPage, fileName, label, header }: { fetchPage: PageFetcher; fileName: string; label?: string; header?: string }) {
  const words = useWords();
  const { count } = words.format;
  const [activeController, setActiveController] = useAbortController();
  const [notice, setNotice] = useState("");
  const save = async () => {
    const controller = new AbortController();
    setActiveController(controller);
    setNotice("");
    try {
      const { rows, complete } = await collectResults(fetchPage, (rowCount) => setNotice(words.matchCount(rowCount)), controller.signal);
      setNotice(controller.signal.aborted || complete ? "" : words.savedNewest(count(rows.length)));
      if (!controller.signal.aborted) download(header ? [header, ...rows] : rows, fileName);
    } finally {
      setActiveController(null);
    }
  };
  const { failure, run } = useCall(save, () => {});
  return (
    <>
      <button type="button" className="link" onClick={activeController ? () => activeController.abort() : run}>
        {activeController ? words.disk.cancel : (label ?? words.saveResults)}
      </button>
      {(failure || notice) && (
        <span className={failure ? "bad" : "quiet"} role={failure ? "alert" : undefined}>
          {failure || notice}
        </span>
      )}
    </>
  );
}

/** How long the object URL stays valid for the browser to start the download. */
const URL_LIFETIME_MS = 60_000;

function download(rows: readonly string[], fileName: string) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(rows.map((row) => `${row}\n`), { type: "application/octet-stream" }));
  link.download = fileName;
  link.click();
  window.setTimeout(() => URL.revokeObjectURL(link.href), URL_LIFETIME_MS);
}

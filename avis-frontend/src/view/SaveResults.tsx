import { useState } from "react";
import { collect, type ResultPages } from "../api/results";
import { useWords } from "../words";
import { useCall } from "./useCall";
import { useRun } from "./useRun";

/** A button that downloads the results of a search as a file, including those that the page has not loaded. */
export function SaveResults({ pages, name, label, header }: { pages: ResultPages; name: string; label?: string; header?: string }) {
  const words = useWords();
  const { count } = words.format;
  const [run, setRun] = useRun();
  const [notice, setNotice] = useState("");
  const save = async () => {
    const controller = new AbortController();
    setRun(controller);
    setNotice("");
    try {
      const { rows, complete } = await collect(pages, (found) => setNotice(words.found(found)), controller.signal);
      setNotice(controller.signal.aborted || complete ? "" : words.savedNewest(count(rows.length)));
      if (!controller.signal.aborted) download(header ? [header, ...rows] : rows, name);
    } finally {
      setRun(null);
    }
  };
  const { failure, go } = useCall(save, () => {});
  return (
    <>
      <button type="button" className="link" onClick={run ? () => run.abort() : go}>
        {run ? words.disk.cancel : (label ?? words.saveResults)}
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
const URL_LIFETIME = 60_000;

function download(rows: readonly string[], name: string) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(rows.map((row) => `${row}\n`), { type: "application/octet-stream" }));
  link.download = name;
  link.click();
  window.setTimeout(() => URL.revokeObjectURL(link.href), URL_LIFETIME);
}

import { useState } from "react";
import { useWords } from "../words";
import { fileUrl } from "./route";

const COMMAND = "aionctl apply -f services.yml";
const EXAMPLE = `microservices:
  camera:
    startup: yes
    nextService:
      default: [{name: counter}]
      person:  [{name: alert}]
  counter:
    always: yes
  alert: {}`;

/** The page for a device without a pipeline. It explains how to create one, with an example. */
export function EmptyPipeline() {
  const words = useWords();
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(COMMAND);
      setCopied(true);
    } catch {
      // The clipboard is available only on localhost and over HTTPS. The user can still select the text.
    }
  };
  return (
    <div className="empty">
      <p>{words.runInFolder}</p>
      <p className="command">
        <code>{COMMAND}</code>
        {window.isSecureContext && <button onClick={() => void copy()}>{copied ? words.copied : words.copy}</button>}
      </p>
      <p className="or">
        <a className="link" href={fileUrl()}>
          {words.file.orWriteIt}
        </a>
      </p>
      <div className="example">
        <figure>
          <figcaption>{words.fileLikeThis}</figcaption>
          <pre>{EXAMPLE}</pre>
        </figure>
        <figure>
          <figcaption>{words.looksLikeThis}</figcaption>
          <ExampleGraph />
        </figure>
      </div>
    </div>
  );
}

function ExampleGraph() {
  const words = useWords();
  const box = (x: number, y: number, name: string, caption: string) => (
    <g transform={`translate(${x} ${y})`}>
      <rect width="184" height="72" rx="6" />
      <text className="name" x="14" y="31">
        {name}
      </text>
      <circle cx="20" cy="49" r="4" />
      <text className="sub" x="33" y="54">
        {caption}
      </text>
    </g>
  );
  return (
    <svg viewBox="0 0 564 236" role="img" aria-label="camera → counter, camera → alert">
      <path d="M185 118C280 118 280 37 378 37M185 118C280 118 280 199 378 199" />
      <text className="sub" x="218" y="70">
        default
      </text>
      <text className="sub" x="218" y="176">
        person
      </text>
      {box(1, 82, "camera", words.startsWithAion)}
      {box(379, 1, "counter", words.keepsRunning)}
      {box(379, 163, "alert", words.startsOnDemand)}
    </svg>
  );
}

import { useState } from "react";
import * as api from "../api/calls";
import type { Hop } from "../api/records";
import { payloadsOf } from "../model/metadata";
import { escapeHidden } from "../model/safeText";
import { MANUAL_SENDER } from "../model/timeline";
import { useWords } from "../words";
import { Metadata } from "./KanbanContent";
import { Files } from "./Files";
import { Panel, PanelSection } from "./Panel";
import { usePolled } from "./usePolled";

interface KanbanPanelProps {
  hop: Hop;
  /** The device whose log contains the kanban, if it is not the displayed device. */
  device: string | undefined;
  index: number;
  total: number;
  /** True if the user selected this kanban, false if it is the page's default selection. */
  isUserSelection: boolean;
}

/** Shows the pictures, files and metadata of one kanban in a flow. */
export function KanbanPanel({ hop, device, index, total, isUserSelection }: KanbanPanelProps) {
  const words = useWords();
  const { value, failure } = usePolled(`kanban ${hop.id}`, () => api.fetchKanban(hop.id, device, hop.flow), 0);
  const title = hop.service === MANUAL_SENDER ? words.sentByHand : words.kanbanOf(escapeHidden(hop.service));
  const payloads = payloadsOf(hop.metadata);
  const files = value?.files ?? [];
  const unlistedCount = (value?.kanban.fileList.length ?? 0) - files.length;
  return (
    <Panel title={title} closeUrl={null} takesFocus={isUserSelection}>
      <p className="state">{words.positionInFlow(words.format.count(index + 1), words.format.count(total))}</p>
      {(hop.files > 0 || payloads.length > 0) && (
        <PanelSection title={words.files}>
          <Files files={files} />
          {unlistedCount > 0 && <p className="quiet">{words.andMore(words.format.count(unlistedCount))}</p>}
          {payloads.map(({ name, bytes }) => (
            <div key={name}>
              {name} <span className="quiet">{words.payload(words.format.bytes(bytes))}</span>
            </div>
          ))}
          {failure && <p className="bad">{failure}</p>}
        </PanelSection>
      )}
      <PanelSection title={words.metadata} aside={hop.key && words.keys(escapeHidden(hop.key))}>
        {Object.keys(hop.metadata).length > 0 ? <Metadata key={hop.id} at={hop.sent} service={device || hop.service === MANUAL_SENDER ? undefined : hop.service} metadata={hop.metadata} /> : <p className="quiet">{escapeHidden(value?.kanban.bad ?? "") || words.noMetadata}</p>}
      </PanelSection>
      <PanelSection title={words.inTerminal}>
        <pre className="command-line">aionctl trace {hop.flow}</pre>
      </PanelSection>
      {value && <CopyButton text={JSON.stringify(value.kanban, null, 2)} />}
    </Panel>
  );
}

/** A button that copies text. Renders nothing without the Clipboard API, which browsers offer only on localhost or over HTTPS. */
function CopyButton({ text }: { text: string }) {
  const words = useWords();
  const [copied, setCopied] = useState(false);
  if (!("clipboard" in navigator)) return null;
  return (
    <p>
      <button type="button" className="plain" onClick={() => void navigator.clipboard.writeText(text).then(() => setCopied(true))}>
        {copied ? words.copied : words.copyJson}
      </button>
    </p>
  );
}

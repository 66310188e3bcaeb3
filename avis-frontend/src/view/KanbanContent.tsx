import { Suspense, useState } from "react";
import { PAYLOADS_KEY, formatMetadataValue, metadataRowsOf } from "../model/metadata";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { Fact } from "./Fact";
import { lazyComponent } from "./lazyComponent";

const NumberCurve = lazyComponent(() => import("./NumberCurve"));

/** The length at which a value is truncated. */
const MAX_LENGTH = 400;

/** Formats a metadata value, and truncates it. */
export function displayValue(value: unknown): string {
  const text = formatMetadataValue(value);
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)} …` : text;
}

interface MetadataProps {
  /** The local microservice that sent the kanban. If it is given, a click on a number shows that field's chart. */
  service?: string | undefined;
  metadata: Record<string, unknown>;
  /** When the kanban was sent. */
  at?: string | null | undefined;
}

/** Shows a kanban's metadata, except for payload references, which are listed with the files. */
export function Metadata({ service, metadata, at }: MetadataProps) {
  const withoutPayloads = Object.fromEntries(Object.entries(metadata).filter(([key]) => key !== PAYLOADS_KEY));
  return (
    <dl className="content">
      <MetadataRows service={service} metadata={withoutPayloads} at={at} />
    </dl>
  );
}

function MetadataRows({ service, metadata, at }: MetadataProps) {
  const words = useWords();
  const [chartedPath, setChartedPath] = useState("");
  const { rows, hasMore } = metadataRowsOf(metadata);
  return (
    <>
      {rows.map(({ path, keys, name, value, depth }) => (
        <div key={path}>
          <dt style={{ paddingLeft: depth * 12 }}>{name}</dt>
          {service && typeof value === "number" ? (
            <dd>
              <button type="button" className="link" title={words.screen.curveOf(name)} aria-expanded={chartedPath === path} onClick={() => setChartedPath(chartedPath === path ? "" : path)}>
                {displayValue(value)}
              </button>
            </dd>
          ) : (
            <dd>{value === undefined ? "" : displayValue(value)}</dd>
          )}
          {service && chartedPath === path && (
            <dd className="of-number">
              <Suspense fallback={words.loading}>
                <NumberCurve service={service} keys={keys} metadata={metadata} at={at} />
              </Suspense>
            </dd>
          )}
        </div>
      ))}
      {hasMore && (
        <div>
          <dt>…</dt>
          <dd />
        </div>
      )}
    </>
  );
}

/**
 * Shows a kanban's content. The content comes from users' programs, so it is rendered only as plain text. `bodyError` says why the body is
 * missing, and is empty otherwise.
 */
export function KanbanContent({ id, service, metadata, at, files = [], bodyError = "" }: MetadataProps & { id: string; files?: readonly string[]; bodyError?: string }) {
  const words = useWords();
  return (
    <dl className="content">
      <MetadataRows service={service} metadata={metadata} at={at} />
      {files.length > 0 && (
        <div>
          <dt>{words.files}</dt>
          <dd>
            {files.slice(0, 20).map((file) => (
              <div key={file}>{escapeHidden(file)}</div>
            ))}
            {files.length > 20 && "…"}
          </dd>
        </div>
      )}
      {bodyError && <Fact name={words.body} value={escapeHidden(bodyError)} />}
      <div>
        <dt>{words.id}</dt>
        <dd className="mono">{escapeHidden(id)}</dd>
      </div>
    </dl>
  );
}

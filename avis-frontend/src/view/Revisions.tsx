import { useState } from "react";
import { fetchRevisionChanges, fetchRevisions, type Revision } from "../api/file";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { ChangeLines } from "./ChangeList";
import { revisionUrl } from "./route";
import { usePolled } from "./usePolled";

/** Number of revisions that are always shown. Older ones are collapsed. */
const VISIBLE_COUNT = 8;

/** Lists the revisions of services.yml, newest first, with their authors and changes. The list reloads whenever `version` changes. */
export function Revisions({ version }: { version: string }) {
  const words = useWords();
  const { value = [], failure } = usePolled(`revisions ${version}`, fetchRevisions, 0);
  const [showsOlder, setShowsOlder] = useState(false);
  const renderRow = (revision: Revision) => <Row key={revision.id} revision={revision} isNewest={revision === value[0]} isOldest={revision === value.at(-1)} />;
  if (value.length === 0) return failure ? <p className="quiet">{failure}</p> : null;
  return (
    <section>
      <h2>{words.file.revisions}</h2>
      <ul className="revisions">{value.slice(0, VISIBLE_COUNT).map(renderRow)}</ul>
      {value.length > VISIBLE_COUNT && (
        <details onToggle={({ currentTarget }) => setShowsOlder(currentTarget.open)}>
          <summary>{words.file.moreCount(value.length - VISIBLE_COUNT)}</summary>
          {showsOlder && <ul className="revisions">{value.slice(VISIBLE_COUNT).map(renderRow)}</ul>}
        </details>
      )}
    </section>
  );
}

function Row({ revision: { id, at, author }, isNewest, isOldest }: { revision: Revision; isNewest: boolean; isOldest: boolean }) {
  const words = useWords();
  const { value: changes } = usePolled(id, async () => (isOldest ? null : fetchRevisionChanges(id)), 0);
  return (
    <li>
      <p>
        <a className="link" href={revisionUrl(id)}>
          <time dateTime={at}>{words.format.timestamp(Date.parse(at))}</time>
        </a>
        <span>{words.history.author(escapeHidden(author.name), author.via)}</span>
        {isNewest && <span className="quiet">{words.file.currentBadge}</span>}
      </p>
      {changes && <ChangeLines changes={changes} />}
    </li>
  );
}

import * as api from "../api/calls";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { usePolled } from "./usePolled";
import { useLastDefined } from "./useLastDefined";

const MAX_FILES = 20;

/** Shows a kanban's files: pictures inline, video and audio with a player, and others as downloads. A missing file shows the reason. */
export function Files({ files }: { files: readonly { name: string; link: string }[] }) {
  const words = useWords();
  return (
    <ul className="files">
      {files.slice(0, MAX_FILES).map(({ name, link }, index) => (
        // Keyed by position, so that the next kanban's files replace these in place.
        <FileEntry key={index} name={escapeHidden(name.split("/").at(-1) || name)} link={link} />
      ))}
      {files.length > MAX_FILES && <li className="quiet">{words.andMore(words.format.count(files.length - MAX_FILES))}</li>}
    </ul>
  );
}

/** Loads and shows a kanban's files by id. The previous files stay until the new ones arrive, to avoid flicker. */
export function KanbanFiles({ id }: { id: string }) {
  const { value, failure } = usePolled(`kanban ${id}`, () => api.fetchKanban(id), 0);
  const last = useLastDefined(value);
  if (failure) return <p className="quiet">{failure}</p>;
  return last ? <Files files={last.files} /> : null;
}
function FileEntry(file: { name: string; link: string }) {
  const words = useWords();
  const { value: loadedInfo, failure } = usePolled(file.link, async () => ({ ...file, ...(await api.fetchFileInfo(file.link)) }), 0);
  const info = useLastDefined(loadedInfo);
  if (!info || failure) {
    return (
      <li>
        {file.name}
        <small lang={failure && "en"}>{failure ?? words.loading}</small>
      </li>
    );
  }
  const { name, link } = info;
  const size = info.bytes !== null && <span className="quiet">{words.format.bytes(info.bytes)}</span>;
  if (info.type.startsWith("image/")) {
    return (
      <li className="picture">
        <a href={link} target="_blank" rel="noreferrer">
          <img src={link} alt={name} loading="lazy" />
        </a>
        <span>{name}</span>
        {size}
      </li>
    );
  }
  return (
    <li>
      {info.type.startsWith("video/") && <video src={link} controls preload="none" aria-label={name} />}
      {info.type.startsWith("audio/") && <audio src={link} controls preload="none" aria-label={name} />}
      <a className="link" href={link} download={name} title={words.download}>
        {name}
      </a>
      {size}
    </li>
  );
}

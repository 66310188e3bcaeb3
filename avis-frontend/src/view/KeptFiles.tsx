import { useState } from "react";
import * as api from "../api/disk";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { CallButton } from "./CallButton";
import { CallForm } from "./CallForm";
import { usePolled } from "./usePolled";
import { useLastDefined } from "./useLastDefined";

/** Maximum number of paths to show. */
const MAX_PATHS = 100;

/** Lists and edits the files and folders that are exempt from the data-sweeper's rules. `canEdit` is whether the user may make changes. */
export function KeptFiles({ canEdit, reload }: { canEdit: boolean; reload: () => void }) {
  const words = useWords();
  const [reloadCount, setReloadCount] = useState(0);
  const [path, setPath] = useState("");
  const [notice, setNotice] = useState("");
  const { value, failure } = usePolled(`kept ${reloadCount}`, api.fetchProtectedPaths, 0);
  const paths = useLastDefined(value) ?? [];
  const onChanged = (text: string) => {
    setNotice(text);
    setReloadCount((previous) => previous + 1);
    reload();
  };
  return (
    <section aria-label={words.disk.protectedTitle}>
      <h2>{words.disk.protectedTitle}</h2>
      <p className="quiet">{words.disk.protectedHelp}</p>
      <p role="status">{notice}</p>
      {failure && <p className="bad">{failure}</p>}
      {value?.length === 0 && <p>{words.disk.noneProtected}</p>}
      <ul className="kept">
        {paths.slice(0, MAX_PATHS).map((protectedPath) => (
          <li key={protectedPath}>
            <code>{escapeHidden(protectedPath)}</code>
            {canEdit && (
              <span className="act">
                <CallButton call={() => api.unprotectPath(protectedPath)} onDone={() => onChanged(words.disk.unprotectedNotice(protectedPath))}>
                  {words.disk.unprotect}
                </CallButton>
              </span>
            )}
          </li>
        ))}
      </ul>
      {paths.length > MAX_PATHS && <p className="quiet">{words.andMore(words.format.count(paths.length - MAX_PATHS))}</p>}
      {canEdit && (
        <CallForm
          call={() => api.protectPath(path.trim())}
          onDone={() => {
            onChanged(words.disk.protectedNotice(path.trim()));
            setPath("");
          }}
          submitLabel={words.disk.protect}
          canSubmit={path.trim() !== ""}
        >
          <label>
            {words.disk.path}
            <input value={path} placeholder="Data/camera_1/accident.mp4" onChange={({ target }) => setPath(target.value)} />
          </label>
        </CallForm>
      )}
    </section>
  );
}

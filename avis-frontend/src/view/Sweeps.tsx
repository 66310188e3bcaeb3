import * as api from "../api/disk";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { StaleDataNotice } from "./StaleDataNotice";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 10_000;
/** Maximum number of sweeps to show. */
const MAX_ROWS = 20;

/** Lists what the data-sweeper has deleted, newest first. */
export function Sweeps({ reloadCount }: { reloadCount: number }) {
  const words = useWords();
  const { count, bytes, dateTime } = words.format;
  const { value, failure, receivedAt } = usePolled(`sweeps ${reloadCount}`, api.fetchSweeps, POLL_INTERVAL_MS);
  // Hide empty sweeps. The API lists a manual sweep even if it deleted nothing. `failed` counts the files and folders that could not be
  // deleted, and `troubles` holds some of their error messages.
  const sweeps = value?.filter(({ files, failed }) => files > 0 || failed > 0);
  return (
    <section aria-label={words.disk.historyTitle}>
      <h2>{words.disk.historyTitle}</h2>
      <StaleDataNotice failure={failure} receivedAt={receivedAt} />
      {!sweeps && !failure && <p className="quiet">{words.loading}</p>}
      {sweeps?.length === 0 && <p>{words.disk.historyEmpty}</p>}
      <ul className="amounts">
        {sweeps?.slice(0, MAX_ROWS).map(({ at, cause, files, bytes: size, failed, troubles }) => (
          <li key={at}>
            <b>{bytes(size)}</b>
            <span className="quiet">{words.disk.files(count(files))}</span>
            <div>
              <p>
                {dateTime(Date.parse(at))}, {words.disk.cause[cause]}
              </p>
              {failed > 0 && (
                <p className="bad">
                  {words.disk.deleteFailed(count(failed))} {escapeHidden(troubles[0] ?? "")}
                </p>
              )}
            </div>
          </li>
        ))}
      </ul>
      {sweeps && sweeps.length > MAX_ROWS && <p className="quiet">{words.andMore(count(sweeps.length - MAX_ROWS))}</p>}
    </section>
  );
}

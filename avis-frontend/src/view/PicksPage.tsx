import { useState } from "react";
import * as api from "../api/picks";
import type { LogPick, Picks, Service } from "../api/records";
import { picksHeadline, pickRowsOf, type DismissedPick } from "../model/picks";
import { useWords } from "../words";
import { ManualGrouping } from "./ManualGrouping";
import { CallButton } from "./CallButton";
import { ErrorMessage } from "./ErrorMessage";
import { PickActions } from "./PickActions";
import { PickDetail } from "./PickDetail";
import { PickHead } from "./PickHead";
import { PickRow, hasSeveralInstances } from "./PickRow";
import { navigate, logsUrl, MUTED_PICKS_URL, pickUrl, PICKS_URL, RULES_URL } from "./route";
import { useHeadline } from "./useHeadline";
import { usePicks } from "./usePicks";

interface PicksPageProps {
  showsMuted: boolean;
  /** The id of the expanded pick. */
  expandedId: string | null;
  services: readonly Service[];
  canEdit: boolean;
}

/**
 * Lists the picks (groups of important log lines) with their reasons. If `showsMuted` is set, lists the muted picks instead. `canEdit` is
 * whether the user may make changes.
 */
export function PicksPage({ showsMuted, expandedId, services, canEdit }: PicksPageProps) {
  const words = useWords();
  const { value, receivedAt, failure, reload } = usePicks(showsMuted);
  const failureTitle = value ? words.noUpdatesSince(words.format.eventTime(receivedAt)) : words.noLogs;
  const headline = value ? picksHeadline(value, showsMuted, words) : { tone: "rest" as const, title: words.searching, detail: "", link: null };
  useHeadline(failure ? { tone: "stale", title: failureTitle, detail: words.tryingAgain, link: null } : headline);
  return (
    <main className={["picks", failure && "stale", !value?.picks.length && "none"].filter(Boolean).join(" ")}>
      {value ? (
        <PickList page={value} showsMuted={showsMuted} expandedId={expandedId} services={services} canEdit={canEdit} reload={reload} />
      ) : (
        <ErrorMessage text={failure} />
      )}
      {(value ?? failure) && <FooterLinks page={value} showsMuted={showsMuted} />}
    </main>
  );
}

function PickList({ page, showsMuted, expandedId, services, canEdit, reload }: PicksPageProps & { page: Picks; reload: () => void }) {
  const words = useWords();
  // The picks just acknowledged, muted or unmuted. Each leaves a row with a status message in its place.
  const [dismissed, setDismissed] = useState<readonly DismissedPick[]>([]);
  const rows = pickRowsOf(page.picks, dismissed);
  const listUrl = showsMuted ? MUTED_PICKS_URL : PICKS_URL;
  // Returns the same service's other picks that have a text pattern.
  const mergeCandidatesOf = (pick: LogPick) => page.picks.filter(({ service, group, pattern }) => service === pick.service && group !== pick.group && pattern);
  const withoutPick = (id: string) => (previous: readonly DismissedPick[]) => previous.filter(({ pick }) => pick.id !== id);
  const dismiss = (pick: LogPick, notice: string, undo: DismissedPick["undo"]) => {
    const index = rows.findIndex((row) => row.pick.id === pick.id);
    setDismissed((previous) => [...withoutPick(pick.id)(previous), { pick, index, notice, undo }]);
    navigate(listUrl);
    reload();
  };
  const onRegrouped = () => {
    navigate(listUrl);
    reload();
  };
  const muteStatus = (pick: LogPick) => (
    <p className="act">
      <span>{pick.mutedUntil ? words.picks.mutedUntil(words.format.dateTime(Date.parse(pick.mutedUntil))) : words.picks.mutedForEver}</span>
      {canEdit && (
        <CallButton call={() => api.unmute(pick.id)} onDone={() => dismiss(pick, words.picks.unmutedNotice(pick.service), null)}>
          {words.picks.unmute}
        </CallButton>
      )}
    </p>
  );
  return (
    <>
      {expandedId && !rows.some(({ pick }) => pick.id === expandedId) && <p className="quiet">{words.picks.noLongerListed}</p>}
      {rows.length > 0 && <PickHead range={page} showsAxis={!showsMuted} />}
      <ol>
        {rows.map(({ pick, dismissal }) =>
          dismissal ? (
            <li key={pick.id} className="pick away">
              <p className="what act">
                <span role="status">{dismissal.notice}</span>
                {dismissal.undo ? (
                  <CallButton
                    autoFocus
                    call={dismissal.undo}
                    onDone={() => {
                      setDismissed(withoutPick(pick.id));
                      navigate(pickUrl(pick.id));
                      reload();
                    }}
                  >
                    {words.picks.undo}
                  </CallButton>
                ) : (
                  <a className="link" autoFocus href={pickUrl(pick.id)}>
                    {words.picks.showIt}
                  </a>
                )}
              </p>
            </li>
          ) : (
            <PickRow
              key={pick.id}
              pick={pick}
              until={page.until}
              isMultiInstance={hasSeveralInstances(pick.service, services)}
              href={expandedId === pick.id ? listUrl : pickUrl(pick.id, showsMuted)}
              isExpanded={expandedId === pick.id}
              aside={showsMuted ? muteStatus(pick) : undefined}
            >
              <PickDetail pick={pick}>
                <ManualGrouping pick={pick} onRegrouped={canEdit ? onRegrouped : null} />
                {canEdit && !showsMuted && (
                  <PickActions
                    pick={pick}
                    mergeCandidates={mergeCandidatesOf(pick)}
                    onDismissed={(notice, undo) => dismiss(pick, notice, undo)}
                    onRegrouped={onRegrouped}
                  />
                )}
              </PickDetail>
            </PickRow>
          ),
        )}
      </ol>
    </>
  );
}

/**
 * Renders the links to the full log, the muted picks and the rules for picking lines. `page.other` counts the log lines that were not
 * picked.
 */
function FooterLinks({ page, showsMuted }: { page: Picks | null; showsMuted: boolean }) {
  const words = useWords();
  return (
    <p className="ways-on quiet">
      {showsMuted ? (
        <a className="link" href={PICKS_URL}>
          {words.picks.back}
        </a>
      ) : (
        <span>
          {page && page.other > 0 && words.picks.unpickedLines(words.format.count(page.other), page.other === 1, page.picks.length === 0)}{" "}
          <a className="link" href={logsUrl()}>
            {words.picks.showAll}
          </a>
        </span>
      )}
      <span className="act">
        {!showsMuted && (
          <a className="link" href={MUTED_PICKS_URL}>
            {words.picks.mutedLink}
          </a>
        )}
        <a className="link" href={RULES_URL}>
          {words.picks.rules}
        </a>
      </span>
    </p>
  );
}

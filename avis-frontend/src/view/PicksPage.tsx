import { useState } from "react";
import * as calls from "../api/picks";
import type { LogPick, Picks, Service } from "../api/records";
import { picksHeadline, rowsOf, type DismissedPick } from "../model/picks";
import { useWords } from "../words";
import { ManualGrouping } from "./ManualGrouping";
import { CallButton } from "./CallButton";
import { Failure } from "./Failure";
import { PickActions } from "./PickActions";
import { PickDetail } from "./PickDetail";
import { PickHead } from "./PickHead";
import { PickRow, hasSeveralInstances } from "./PickRow";
import { navigate, toLogs, toMuted, toPick, toPicks, toRules } from "./route";
import { useHeadline } from "./useHeadline";
import { usePicks } from "./usePicks";

interface PicksPageProps {
  muted: boolean;
  /** The id of the expanded pick. */
  chosen: string | null;
  services: readonly Service[];
  canEdit: boolean;
}

/**
 * Lists the picks (groups of notable log lines) with their reasons. If `showsMuted` is set, lists the muted picks instead. `canEdit` is
 * whether the user may make changes.
 */
export function PicksPage({ muted, chosen, services, canEdit }: PicksPageProps) {
  const words = useWords();
  const { value, heard, failure, again } = usePicks(muted);
  const lost = value ? words.noNews(words.format.when(heard)) : words.noLogs;
  const headline = value ? picksHeadline(value, muted, words) : { tone: "rest" as const, strong: words.searching, quiet: "", about: null };
  useHeadline(failure ? { tone: "stale", strong: lost, quiet: words.tryingAgain, about: null } : headline);
  return (
    <main className={["picks", failure && "stale", !value?.picks.length && "none"].filter(Boolean).join(" ")}>
      {value ? (
        <Rows found={value} muted={muted} chosen={chosen} services={services} canEdit={canEdit} reload={again} />
      ) : (
        <Failure text={failure} />
      )}
      {(value ?? failure) && <FooterLinks found={value} muted={muted} />}
    </main>
  );
}

function Rows({ found, muted, chosen, services, canEdit, reload }: PicksPageProps & { found: Picks; reload: () => void }) {
  const words = useWords();
  // The picks just acknowledged, muted or unmuted. Each leaves a row with a status message in its place.
  const [dismissed, setDismissed] = useState<readonly DismissedPick[]>([]);
  const rows = rowsOf(found.picks, dismissed);
  const list = muted ? toMuted : toPicks;
  // Returns the same service's other groups that have a text pattern.
  const others = (pick: LogPick) => found.picks.filter(({ service, group, pattern }) => service === pick.service && group !== pick.group && pattern);
  const without = (id: string) => (before: readonly DismissedPick[]) => before.filter(({ pick }) => pick.id !== id);
  const dismiss = (pick: LogPick, notice: string, undo: DismissedPick["undo"]) => {
    const place = rows.findIndex((row) => row.pick.id === pick.id);
    setDismissed((before) => [...without(pick.id)(before), { pick, place, said: notice, undo }]);
    navigate(list);
    reload();
  };
  const regrouped = () => {
    navigate(list);
    reload();
  };
  const mutedFor = (pick: LogPick) => (
    <p className="act">
      <span>{pick.mutedUntil ? words.picks.mutedUntil(words.format.moment(Date.parse(pick.mutedUntil))) : words.picks.mutedForEver}</span>
      {canEdit && (
        <CallButton call={() => calls.unmute(pick.id)} done={() => dismiss(pick, words.picks.isUnmuted(pick.service), null)}>
          {words.picks.unmute}
        </CallButton>
      )}
    </p>
  );
  return (
    <>
      {chosen && !rows.some(({ pick }) => pick.id === chosen) && <p className="quiet">{words.picks.gone}</p>}
      {rows.length > 0 && <PickHead found={found} axis={!muted} />}
      <ol>
        {rows.map(({ pick, away: dismissal }) =>
          dismissal ? (
            <li key={pick.id} className="pick away">
              <p className="what act">
                <span role="status">{dismissal.said}</span>
                {dismissal.undo ? (
                  <CallButton
                    autoFocus
                    call={dismissal.undo}
                    done={() => {
                      setDismissed(without(pick.id));
                      navigate(toPick(pick.id));
                      reload();
                    }}
                  >
                    {words.picks.undo}
                  </CallButton>
                ) : (
                  <a className="link" autoFocus href={toPick(pick.id)}>
                    {words.picks.showIt}
                  </a>
                )}
              </p>
            </li>
          ) : (
            <PickRow
              key={pick.id}
              pick={pick}
              until={found.until}
              several={hasSeveralInstances(pick.service, services)}
              href={chosen === pick.id ? list : toPick(pick.id, muted)}
              open={chosen === pick.id}
              beside={muted ? mutedFor(pick) : undefined}
            >
              <PickDetail pick={pick}>
                <ManualGrouping pick={pick} regrouped={canEdit ? regrouped : null} />
                {canEdit && !muted && (
                  <PickActions
                    pick={pick}
                    others={others(pick)}
                    onDismissed={(notice, undo) => dismiss(pick, notice, undo)}
                    regrouped={regrouped}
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

/** Renders the links to the full log, the muted picks and the rules. */
function FooterLinks({ found, muted }: { found: Picks | null; muted: boolean }) {
  const words = useWords();
  return (
    <p className="ways-on quiet">
      {muted ? (
        <a className="link" href={toPicks}>
          {words.picks.back}
        </a>
      ) : (
        <span>
          {found && found.other > 0 && words.picks.usual(words.format.count(found.other), found.other === 1, found.picks.length === 0)}{" "}
          <a className="link" href={toLogs()}>
            {words.picks.showAll}
          </a>
        </span>
      )}
      <span className="act">
        {!muted && (
          <a className="link" href={toMuted}>
            {words.picks.mutedOnes}
          </a>
        )}
        <a className="link" href={toRules}>
          {words.picks.rules}
        </a>
      </span>
    </p>
  );
}

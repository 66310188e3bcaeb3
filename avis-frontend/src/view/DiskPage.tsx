import { useState } from "react";
import * as api from "../api/disk";
import type { Disks, DiskState } from "../api/disk";
import { diskHeadline } from "../model/disk";
import { useWords, type Words } from "../words";
import { DeviceTabs } from "./DeviceTabs";
import { Fact } from "./Fact";
import { KeptFiles } from "./KeptFiles";
import { Sweeps } from "./Sweeps";
import { SweepPlan } from "./SweepPlan";
import { useHeadline } from "./useHeadline";
import { usePolled, type Polled } from "./usePolled";

const POLL_INTERVAL_MS = 10_000;

/** Shows the disk usage, how long the space will last, and the data-sweeper's activity. `canEdit` is whether the user may make changes. */
export function DiskPage({ canEdit }: { canEdit: boolean }) {
  const words = useWords();
  const disks = usePolled("disks", api.fetchDisks, POLL_INTERVAL_MS);
  // Incremented after a user's action, to reload the other sections.
  const [reloadCount, setReloadCount] = useState(0);
  const reload = () => setReloadCount((previous) => previous + 1);
  useHeadline(pageHeadline(disks, words));
  return (
    <main>
      <div className="disk">
        <DeviceTabs page="disk" />
        {disks.failure && <p className="bad">{disks.failure}</p>}
        {disks.value && disks.value.disks.length > 0 && <DiskUsage usage={disks.value} />}
        {/* All sections use the same service, so one error message is enough. */}
        {(disks.value !== undefined || !disks.failure) && (
          <>
            <SweepPlan reloadCount={reloadCount} canEdit={canEdit} reload={reload} />
            <KeptFiles canEdit={canEdit} reload={reload} />
            <Sweeps reloadCount={reloadCount} />
          </>
        )}
      </div>
    </main>
  );
}

function pageHeadline({ value, failure, receivedAt }: Polled<Disks | null>, words: Words) {
  const headline = (tone: "rest" | "stale", title: string, detail: string) => ({ tone, title, detail, link: null });
  if (failure) return headline("stale", receivedAt ? words.noUpdatesSince(words.format.eventTime(receivedAt)) : words.disk.noAnswer, words.tryingAgain);
  if (value === undefined) return headline("rest", words.disk.loading, "");
  if (value === null) return headline("rest", words.disk.usageUnknown, words.disk.sweeperTooOld);
  return diskHeadline(value, words);
}

/** Shows the free space. A clean-up starts when a disk is `fullPercent` full, and stops at `enoughPercent`. */
function DiskUsage({ usage: { fullPercent, enoughPercent, disks } }: { usage: Disks }) {
  const words = useWords();
  const { bytes, count } = words.format;
  const labelFor = (label: string, { folders }: DiskState) => (disks.length > 1 ? `${label} (${folders.join(", ")})` : label);
  return (
    <section aria-label={words.disk.spaceTitle}>
      <dl className="room">
        {disks.map((disk) => (
          <Fact key={disk.folders.join()} name={labelFor(words.disk.free, disk)} value={words.disk.freeOfTotal(bytes(disk.freeBytes), bytes(disk.bytes))} />
        ))}
        {disks
          .filter(({ inodes }) => inodes > 0)
          .map((disk) => (
            <Fact key={disk.folders.join()} name={labelFor(words.disk.inodes, disk)} value={words.disk.freeOfTotal(count(disk.freeInodes), count(disk.inodes))} />
          ))}
        <Fact name={words.disk.cleanupLabel} value={words.disk.cleanupRange(fullPercent, enoughPercent)} />
      </dl>
    </section>
  );
}

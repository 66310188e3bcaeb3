import type { Page, Show } from "@aion/page";

/** A later response could include alarms that were raised long after the user's tap. */
const TIMEOUT_MS = 5_000;

/** Fetches the screen's content once with all alarms, which the overview omits in a flood. */
export function fullShow(page: Page, timeoutText: string) {
  let stop = () => {};
  return new Promise<Show>((resolve, reject) => {
    stop = page.show.follow(resolve);
    window.setTimeout(() => reject(new Error(timeoutText)), TIMEOUT_MS);
  }).finally(() => stop());
}

import { useEffect, useLayoutEffect, useRef } from "react";
import { shownWorker } from "../api/address";
import type { Headline } from "../model/headline";
import { useWords } from "../words";
import { Icon, TONE_ICONS } from "./Icon";
import { navigate, ALARMS_URL, cycleUrl, DEVICES_URL, DISK_URL, FLEET_URL, HEALTH_URL, HISTORY_URL, KANBAN_URL, logsUrl, PARKED_URL, PICKS_URL, PIPELINE_URL, ROLLOUT_URL, serviceUrl, workerUrl, type Route } from "./route";
import { SEARCH_FIELD_ID } from "./Fields";
import { useAriaLive } from "./useHeadline";

interface HeaderProps {
  headline: Headline;
  page: Route["page"];
  /** Whether the device has workers. */
  isMaster: boolean;
  /** Whether the device is a master without its own microservices. */
  isMasterOnly: boolean;
  /** Whether the device or a worker may have alarms. */
  hasAlarms: boolean;
  /** The number of dead-lettered and unrouted kanban. */
  parkedCount: number;
  search: string;
  setSearch: (text: string) => void;
  /** The URLs of the search results. */
  resultUrls: readonly string[];
  children: React.ReactNode;
}

/** Chooses the largest of three sizes at which the headline is not truncated. The smallest, "lines", wraps the text and is the fallback. */
function fitHeadline(heading: HTMLElement | null) {
  const sentence = heading?.querySelector("[role=status]");
  if (!heading || !sentence) return;
  for (const size of ["full", "small", "lines"]) {
    heading.dataset.fit = size;
    if (sentence.scrollWidth <= sentence.clientWidth && sentence.scrollHeight <= sentence.clientHeight + 4) return;
  }
}

const linkUrl = (link: NonNullable<Headline["link"]>) =>
  typeof link === "string" ? { alarms: ALARMS_URL, parked: PARKED_URL, disk: DISK_URL, health: HEALTH_URL, fleet: FLEET_URL }[link] : (link.cycle ? cycleUrl : serviceUrl)(link.service);

/** The page header: status headline, navigation and search. */
export function Header({ headline, page, isMaster, isMasterOnly, hasAlarms, parkedCount, search, setSearch, resultUrls, children }: HeaderProps) {
  const words = useWords();
  const searchField = useRef<HTMLInputElement>(null);
  /** The number of times that Enter was pressed for this search. Each press opens the next result. */
  const enterCount = useRef(0);
  const ariaLive = useAriaLive(headline);
  useEffect(() => {
    // The "/" key focuses the search field.
    const onKey = (event: KeyboardEvent) => {
      const isTyping = event.target instanceof HTMLElement && event.target.matches("input, textarea, select");
      if (event.key !== "/" || isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      const logSearchField = document.getElementById(SEARCH_FIELD_ID);
      if (logSearchField instanceof HTMLInputElement) logSearchField.select();
      else if (page === "picks") {
        // The page of important log lines ("picks") has no text search. Open the full log, and focus its field once it exists.
        window.addEventListener("hashchange", () => document.getElementById(SEARCH_FIELD_ID)?.focus(), { once: true });
        navigate(logsUrl());
      } else searchField.current?.select();
    };
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [page]);
  const heading = useRef<HTMLHeadingElement>(null);
  // All digits are equally wide, so a changed number needs no new measurement.
  const layoutKey = `${headline.title} ${headline.detail}`.replace(/\d/g, "0");
  useLayoutEffect(() => {
    const refit = () => fitHeadline(heading.current);
    refit();
    // Observe the element rather than the window, because a wall screen's zoom also changes its width.
    let width = heading.current?.clientWidth;
    const observer = new ResizeObserver(() => {
      if (width !== heading.current?.clientWidth) requestAnimationFrame(refit);
      width = heading.current?.clientWidth;
    });
    if (heading.current) observer.observe(heading.current);
    return () => observer.disconnect();
  }, [layoutKey]);
  const href = headline.link && linkUrl(headline.link);
  const worker = shownWorker();
  const title = <b>{headline.title}</b>;
  const detail = <span className="quiet">{headline.detail}</span>;
  return (
    <header className="top">
      <h1 ref={heading} className={headline.tone}>
        {worker && <span className="shown-worker">{worker}</span>}
        <Icon icon={TONE_ICONS[headline.tone]} />
        <span role="status" aria-live={ariaLive} title={`${headline.title} ${headline.detail}`.trim()}>
          {href && headline.link !== "parked" ? <a href={href}>{title}</a> : title}{" "}
          {href && headline.link === "parked" ? <a href={href}>{detail}</a> : detail}
        </span>
      </h1>
      <nav>
        {(isMaster || worker) && (
          <a className="to-fleet" href={worker ? workerUrl("", FLEET_URL) : FLEET_URL} aria-current={page === "fleet" ? "page" : undefined}>
            {worker && <span aria-hidden="true">← </span>}
            {words.fleet.title}
          </a>
        )}
        {isMaster && (
          <a className="only-wide" href={ROLLOUT_URL} aria-current={page === "rollout" ? "page" : undefined}>
            {words.rollout.title}
          </a>
        )}
        {!isMasterOnly && (
          <a href={PIPELINE_URL} aria-current={page === "pipeline" || page === "queue" || page === "cycle" ? "page" : undefined}>
            {words.pipeline}
          </a>
        )}
        {hasAlarms && (
          <a className="not-on-phone" href={ALARMS_URL} aria-current={page === "alarms" ? "page" : undefined}>
            {words.alarms.title}
          </a>
        )}
        <a className="not-on-phone" href={HISTORY_URL} aria-current={page === "history" ? "page" : undefined}>
          {words.history.title}
        </a>
        <a href={KANBAN_URL} aria-current={page === "kanban" || page === "flow" || page === "send" ? "page" : undefined}>
          {words.kanban}
        </a>
        <a href={PICKS_URL} aria-current={page === "logs" || page === "picks" || page === "rules" ? "page" : undefined}>
          {words.logs}
        </a>
        <a href={PARKED_URL} aria-current={page === "parked" ? "page" : undefined}>
          {words.parked}
          {parkedCount > 0 && <span className="number">{words.format.count(parkedCount)}</span>}
        </a>
        <a href={DEVICES_URL} aria-current={page === "devices" || page === "disk" || page === "health" || page === "file" ? "page" : undefined}>
          {words.device}
        </a>
        <form
          role="search"
          // The class `away` hides this field on all pages but these three. The logs have their own search.
          className={`${search ? "find active" : "find"} ${page === "pipeline" || page === "parked" || page === "fleet" ? "" : "away"}`}
          onSubmit={(event) => {
            event.preventDefault();
            const next = resultUrls[enterCount.current++ % resultUrls.length];
            if (next) navigate(next);
          }}
        >
          <input
            ref={searchField}
            type="text"
            value={search}
            placeholder={words.search}
            aria-label={words.search}
            onChange={({ target }) => {
              enterCount.current = 0;
              setSearch(target.value);
            }}
            onKeyDown={(event) => {
              if (event.key !== "Escape") return;
              event.preventDefault();
              setSearch("");
              event.currentTarget.blur();
            }}
          />
          <span className="quiet" aria-live="polite">
            {search ? words.matchCount(resultUrls.length) : <kbd>/</kbd>}
          </span>
        </form>
        {children}
      </nav>
    </header>
  );
}

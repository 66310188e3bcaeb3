import { Suspense, useEffect, useEffectEvent, useLayoutEffect, useMemo, useState, useSyncExternalStore, type ReactNode } from "react";
import { shownWorker } from "../api/address";
import { persistDrafts } from "../api/drafts";
import { fetchPlant } from "../api/pages";
import { currentSnapshot, hasAlarms, onSnapshot, setBoardStreaming, type DeviceSnapshot } from "../api/snapshot";
import { getCurrentUser, onSessionChange, signInState, signOut, type SignInState, type SessionUser } from "../api/session";
import { headlineOf, type Headline } from "../model/headline";
import { masterHeadline } from "../model/fleet";
import { escapeHidden } from "../model/safeText";
import { matchingNames } from "../model/search";
import { storeLanguage, storedLanguage, useWords, wordsOf, WordsContext, type Words } from "../words";
import { TextWithCode } from "./TextWithCode";
import { EmptyPipeline } from "./EmptyPipeline";
import { Header } from "./Header";
import { lazyComponent } from "./lazyComponent";
import { importOtherPages } from "./otherPages";
import { Pipeline } from "./Pipeline";
import { parentUrl, boxId, navigate, parseRoute, rowId, FLEET_URL, KANBAN_URL, machineUrl, PIPELINE_URL, kanbanSearchUrl, serviceUrl, workerUrl, useHash } from "./route";
import { SignInPage } from "./SignInPage";
import { HeadlineContext } from "./useHeadline";
import { usePolled } from "./usePolled";
import { PHONE_QUERY, useMedia } from "./useMedia";
import { useIdle } from "./useIdle";
import { useWallZoom } from "./useWallZoom";

const OtherPage = lazyComponent(importOtherPages);
const PLANT_POLL_INTERVAL_MS = 15_000;

/** Builds the headline from the live status. A connection problem takes precedence over the device's status. */
function defaultHeadline(snapshot: DeviceSnapshot, words: Words): Headline {
  const detail = words.tryingAgain;
  const worker = shownWorker();
  switch (snapshot.phase) {
    case "asking":
      return { tone: "rest", title: words.connecting, detail: "", link: null };
    case "silent":
      return { tone: "stale", title: worker ? words.fleet.noAnswerFrom(worker) : words.noAnswer, detail, link: null };
    case "lost":
      return { tone: "stale", title: words.noUpdatesSince(words.format.eventTime(snapshot.updatedAt ?? 0)), detail, link: null };
    case "live":
      return snapshot.live ? masterHeadline(headlineOf(snapshot.live.facts, words), snapshot.workers, words) : { tone: "rest", title: words.connecting, detail: "", link: null };
  }
}

/**
 * Reloads an unattended wall screen after AION has been upgraded. The script's file name contains a content hash, so the start page of a
 * new version no longer refers to the running script.
 */
async function reloadIfUpgraded() {
  const script = document.querySelector("script[type=module]")?.getAttribute("src") ?? "";
  const html = await fetch("./", { cache: "no-store" }).then((response) => (response.ok ? response.text() : "")).catch(() => "");
  if (!html.includes("/assets/") || html.includes(script)) return;
  persistDrafts();
  location.reload();
}

/** The root of AION's web page. Shows the sign-in form to a remote user who has no session, and otherwise the page that the URL selects. */
export function App() {
  const [language, setLanguage] = useState(storedLanguage);
  const words = wordsOf(language);
  useEffect(() => {
    document.documentElement.lang = language;
  }, [language]);
  // The zoom factor on a wall display, or null on any other screen.
  const wallZoom = useWallZoom();
  useLayoutEffect(() => {
    document.documentElement.classList.toggle("wall", wallZoom !== null);
    document.documentElement.style.setProperty("--zoom", `${wallZoom ?? 1}`);
  }, [wallZoom]);
  const session = useSyncExternalStore(onSessionChange, signInState);
  // `user.here` is true for a local user, who needs no sign-in.
  const user = useSyncExternalStore(onSessionChange, getCurrentUser);
  const languageSwitch = (
    <button
      className="link"
      lang={language === "en" ? "ja" : "en"}
      onClick={() => {
        const otherLanguage = language === "en" ? "ja" : "en";
        storeLanguage(otherLanguage);
        setLanguage(otherLanguage);
      }}
    >
      {words.otherLanguage}
    </button>
  );
  return (
    <WordsContext value={words}>
      {user && !user.here && !user.role ? (
        <SignInPage key={session} user={user} wasRefused={session === "refused"}>
          {languageSwitch}
        </SignInPage>
      ) : (
        <Page languageSwitch={languageSwitch} session={session} user={user} />
      )}
    </WordsContext>
  );
}

/** Renders the header, the selected page and the footer. A `session` of "in" means that the user may make changes. */
function Page({ languageSwitch, session, user }: { languageSwitch: ReactNode; session: SignInState; user: SessionUser | null }) {
  const words = useWords();
  const snapshot = useSyncExternalStore(onSnapshot, currentSnapshot);
  const hash = useHash();
  // A master device manages a fleet of workers. `worker` is set while the user views one of them through the master.
  const worker = shownWorker();
  const isMaster = snapshot.workers.length > 0;
  // An idle wall display returns to the overview.
  useIdle(() => {
    void reloadIfUpgraded();
    if (worker) navigate(workerUrl("", FLEET_URL));
    else if (isMaster) navigate(FLEET_URL);
    else if (location.hash) navigate(PIPELINE_URL);
  });
  // A master without its own microservices opens with the fleet instead of an empty pipeline.
  const isMasterOnly = isMaster && snapshot.services.length === 0;
  const route = useMemo(() => parseRoute(isMasterOnly && parseRoute(hash).page === "pipeline" ? FLEET_URL : hash), [hash, isMasterOnly]);
  // The browser keeps only one event stream open. It normally carries the live status (the "board"). These three pages need the stream for
  // their own data, so they poll the live status instead.
  useEffect(() => setBoardStreaming(route.page !== "logs" && route.page !== "picks" && route.page !== "devices"), [route.page]);
  const [search, setSearch] = useState("");
  // The headline that the current page has set, if any.
  const [pageHeadline, setPageHeadline] = useState<Headline | null>(null);
  // A lost connection overrides the current page's own headline.
  const headline = (snapshot.phase === "lost" || snapshot.phase === "silent" ? null : pageHeadline) ?? defaultHeadline(snapshot, words);
  // The URL of the last kanban search, to which a flow's page leads back.
  const [lastSearchUrl, setLastSearchUrl] = useState(KANBAN_URL);
  const currentSearchUrl = route.page === "kanban" ? kanbanSearchUrl(route.search) : lastSearchUrl;
  if (currentSearchUrl !== lastSearchUrl) setLastSearchUrl(currentSearchUrl);
  const getLastSearchUrl = useEffectEvent(() => lastSearchUrl);
  const workers = route.page === "fleet" ? snapshot.workers : null;
  const matches = useMemo(() => new Set(matchingNames(search, workers?.map(({ name }) => name) ?? snapshot.graph.nodes.map(({ id }) => id))), [search, workers, snapshot.graph]);
  // The "plant" data lists the machines, each named by `thing`, and the web pages that microservices serve, such as dashboards.
  const { machines = [], pages = [] } = usePolled("plant", fetchPlant, PLANT_POLL_INTERVAL_MS).value ?? {};
  const matchingMachines = workers ? [] : matchingNames(search, [...new Set(machines.map(({ thing }) => thing))]).flatMap((name) => machines.filter(({ thing }) => thing === name));
  // Omit the links to a worker's pages, because the browser does not know the worker's address.
  const links = [
    ...matchingMachines.slice(0, 5).map((machine) => ({ text: `${machine.thing} (${machine.service})`, href: machineUrl(machine) })),
    ...(worker ? [] : pages).map(({ title, scheme, host, port }) => ({ text: words.alarms.screenLink(title), href: `${scheme}://${host || location.hostname}:${port}/` })),
  ];

  useEffect(() => {
    document.title = `${headline.title.replace(/\.$/, "")} – ${worker ?? "AION"}`;
  }, [headline.title, worker]);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== "Escape" || event.defaultPrevented) return;
      if (!location.hash) {
        if (shownWorker()) location.assign(workerUrl("", FLEET_URL));
        return;
      }
      // Go back, and return the focus to the box or row that was open.
      const openRoute = parseRoute(location.hash);
      location.hash = parentUrl(openRoute, getLastSearchUrl());
      if (openRoute.page === "pipeline") document.getElementById(boxId(openRoute.service ?? openRoute.edge?.from ?? ""))?.focus();
      if (openRoute.page === "picks" && openRoute.pick) document.getElementById(rowId(openRoute.pick))?.focus();
    };
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, []);

  const isPhone = useMedia(PHONE_QUERY);
  // The number of dead letters: kanban that failed or had no route.
  const parkedCount = (snapshot.live?.facts.dead ?? 0) + (snapshot.live?.facts.unrouted ?? 0);
  return (
    <HeadlineContext value={setPageHeadline}>
      <Header
        headline={headline}
        page={route.page}
        isMaster={isMaster}
        isMasterOnly={isMasterOnly}
        hasAlarms={hasAlarms(snapshot)}
        parkedCount={parkedCount}
        search={search}
        setSearch={setSearch}
        resultUrls={[...matches].map((name) => (workers ? workerUrl(name) : serviceUrl(name))).concat(matchingMachines.map(machineUrl))}
      >
        {!isPhone && languageSwitch}
      </Header>
      {route.page !== "pipeline" ? (
        <Suspense fallback={<main />}>
          <OtherPage route={route} snapshot={snapshot} lastSearchUrl={lastSearchUrl} matches={matches} canEdit={session === "in"} />
        </Suspense>
      ) : snapshot.live && snapshot.services.length > 0 ? (
        <Pipeline snapshot={snapshot} live={snapshot.live} route={route} matches={matches}>
          {links.map(({ text, href }) => <a key={href} className="link shortcut" href={href}>{escapeHidden(text)}</a>)}
        </Pipeline>
      ) : (
        <main>{snapshot.phase === "live" ? <EmptyPipeline /> : <p className="failure quiet">{snapshot.failure}</p>}</main>
      )}
      {(session !== "in" || user?.role || isPhone) && (
        <footer>
          {(session !== "in" || user?.role) && (
            <p>
              <UserRights user={user} wasRefused={session === "refused"} />
            </p>
          )}
          {/* On a phone, the navigation bar has no space for the language switch. */}
          {isPhone && languageSwitch}
        </footer>
      )}
    </HeadlineContext>
  );
}

/** Shows the current user's permissions, and how to get more. */
function UserRights({ user, wasRefused }: { user: SessionUser | null; wasRefused: boolean }) {
  const words = useWords();
  if (!user?.role) return <TextWithCode text={wasRefused ? words.codeRefused : words.readOnlyHint} />;
  return (
    <span className="visitor">
      {user.role === "viewer" ? words.signIn.signedInReadOnly(user.name) : words.signIn.signedIn(user.name)}
      <button className="link" onClick={() => void signOut()}>
        {words.signIn.signOut}
      </button>
    </span>
  );
}

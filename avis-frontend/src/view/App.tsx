import { Suspense, useEffect, useEffectEvent, useLayoutEffect, useMemo, useState, useSyncExternalStore, type ReactNode } from "react";
import { shownWorker } from "../api/address";
import { persistDrafts } from "../api/drafts";
import { plant } from "../api/pages";
import { currentPulse, hasAlarms, onPulse, streamBoard, type Pulse } from "../api/pulse";
import { currentVisitor, onSignIn, signInState, signOut, type SignIn, type Visitor } from "../api/session";
import { headlineOf, type StatusLine } from "../model/answer";
import { masterHeadline } from "../model/fleet";
import { visible } from "../model/readable";
import { namesLike } from "../model/search";
import { storeLanguage, storedLanguage, useWords, wordsOf, WordsContext, type Words } from "../words";
import { Commands } from "./Commands";
import { EmptyPipeline } from "./EmptyPipeline";
import { Header } from "./Header";
import { lazyComponent } from "./lazyComponent";
import { otherPages } from "./otherPages";
import { Pipeline } from "./Pipeline";
import { parentUrl, boxId, navigate, routeOf, rowId, toFleet, toKanban, toMachine, toPipeline, toSearch, toService, toWorker, useHash } from "./route";
import { SignInPage } from "./SignInPage";
import { HeadlineContext } from "./useHeadline";
import { usePolled } from "./usePolled";
import { PHONE, useMedia } from "./useMedia";
import { useIdle } from "./useIdle";
import { useWallZoom } from "./useWallZoom";

const OtherPage = lazyComponent(otherPages);
const PLANT_POLL_MS = 15_000;

/** Builds the headline from the live status. A connection problem takes precedence over the device's status. */
function defaultHeadline(pulse: Pulse, words: Words): StatusLine {
  const quiet = words.tryingAgain;
  const worker = shownWorker();
  switch (pulse.phase) {
    case "asking":
      return { tone: "rest", strong: words.asking, quiet: "", about: null };
    case "silent":
      return { tone: "stale", strong: worker ? words.fleet.noAnswerFrom(worker) : words.noAnswer, quiet, about: null };
    case "lost":
      return { tone: "stale", strong: words.noNews(words.format.when(pulse.heard ?? 0)), quiet, about: null };
    case "live":
      return pulse.live ? masterHeadline(headlineOf(pulse.live.facts, words), pulse.workers, words) : { tone: "rest", strong: words.asking, quiet: "", about: null };
  }
}

/**
 * Reloads an unattended wall screen after an upgrade. The script's file name contains a content hash, so an upgraded start page no longer
 * mentions the running script.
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
  const wall = useWallZoom();
  useLayoutEffect(() => {
    document.documentElement.classList.toggle("wall", wall !== null);
    document.documentElement.style.setProperty("--zoom", `${wall ?? 1}`);
  }, [wall]);
  const session = useSyncExternalStore(onSignIn, signInState);
  const visitor = useSyncExternalStore(onSignIn, currentVisitor);
  const languageSwitch = (
    <button
      className="link"
      lang={language === "en" ? "ja" : "en"}
      onClick={() => {
        const other = language === "en" ? "ja" : "en";
        storeLanguage(other);
        setLanguage(other);
      }}
    >
      {words.other}
    </button>
  );
  return (
    <WordsContext value={words}>
      {visitor && !visitor.here && !visitor.role ? (
        <SignInPage key={session} visitor={visitor} refused={session === "refused"}>
          {languageSwitch}
        </SignInPage>
      ) : (
        <Page language={languageSwitch} session={session} visitor={visitor} />
      )}
    </WordsContext>
  );
}

/** Renders the header, the selected page and the footer. A `session` of "in" means that the user may make changes. */
function Page({ language, session, visitor }: { language: ReactNode; session: SignIn; visitor: Visitor | null }) {
  const words = useWords();
  const pulse = useSyncExternalStore(onPulse, currentPulse);
  const hash = useHash();
  // A master device manages a fleet of workers. `worker` is set while the user views one of them through the master.
  const worker = shownWorker();
  const master = pulse.workers.length > 0;
  // An idle wall display returns to the overview.
  useIdle(() => {
    void reloadIfUpgraded();
    if (worker) navigate(toWorker("", toFleet));
    else if (master) navigate(toFleet);
    else if (location.hash) navigate(toPipeline);
  });
  // A master without its own microservices opens with the fleet instead of an empty pipeline.
  const onlyManages = master && pulse.services.length === 0;
  const route = useMemo(() => routeOf(onlyManages && routeOf(hash).page === "pipeline" ? toFleet : hash), [hash, onlyManages]);
  // AION opens only one event stream per browser. It normally carries the live status (the "board"). These three pages need the stream for
  // their own data, so the live status is polled there.
  useEffect(() => streamBoard(route.page !== "logs" && route.page !== "picks" && route.page !== "devices"), [route.page]);
  const [search, setSearch] = useState("");
  // The headline that the current page has set, if any.
  const [pageHeadline, setPageHeadline] = useState<StatusLine | null>(null);
  // A lost connection overrides the current page's own headline.
  const headline = (pulse.phase === "lost" || pulse.phase === "silent" ? null : pageHeadline) ?? defaultHeadline(pulse, words);
  // The URL of the last kanban search, to which a flow's page leads back.
  const [searched, setSearched] = useState(toKanban);
  const currentSearch = route.page === "kanban" ? toSearch(route.search) : searched;
  if (currentSearch !== searched) setSearched(currentSearch);
  const lastSearch = useEffectEvent(() => searched);
  const workers = route.page === "fleet" ? pulse.workers : null;
  const hits = useMemo(() => new Set(namesLike(search, workers?.map(({ name }) => name) ?? pulse.graph.nodes.map(({ id }) => id))), [search, workers, pulse.graph]);
  const { machines = [], pages = [] } = usePolled("plant", plant, PLANT_POLL_MS).value ?? {};
  const machineHits = workers ? [] : namesLike(search, [...new Set(machines.map(({ thing }) => thing))]).flatMap((name) => machines.filter(({ thing }) => thing === name));
  // Omit the links to a worker's pages, because the browser does not know the worker's address.
  const links = [
    ...machineHits.slice(0, 5).map((machine) => ({ text: `${machine.thing} (${machine.service})`, href: toMachine(machine) })),
    ...(worker ? [] : pages).map(({ title, scheme, host, port }) => ({ text: words.alarms.screen(title), href: `${scheme}://${host || location.hostname}:${port}/` })),
  ];

  useEffect(() => {
    document.title = `${headline.strong.replace(/\.$/, "")} – ${worker ?? "AION"}`;
  }, [headline.strong, worker]);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== "Escape" || event.defaultPrevented) return;
      if (!location.hash) {
        if (shownWorker()) location.assign(toWorker("", toFleet));
        return;
      }
      // Go back, and return the focus to the box or row that was open.
      const open = routeOf(location.hash);
      location.hash = parentUrl(open, lastSearch());
      if (open.page === "pipeline") document.getElementById(boxId(open.service ?? open.edge?.from ?? ""))?.focus();
      if (open.page === "picks" && open.pick) document.getElementById(rowId(open.pick))?.focus();
    };
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, []);

  const phone = useMedia(PHONE);
  // The number of dead letters: kanban that failed or had no route.
  const parked = (pulse.live?.facts.dead ?? 0) + (pulse.live?.facts.unrouted ?? 0);
  return (
    <HeadlineContext value={setPageHeadline}>
      <Header
        headline={headline}
        page={route.page}
        master={master}
        onlyManages={onlyManages}
        hasAlarms={hasAlarms(pulse)}
        parked={parked}
        search={search}
        setSearch={setSearch}
        hits={[...hits].map((name) => (workers ? toWorker(name) : toService(name))).concat(machineHits.map(toMachine))}
      >
        {!phone && language}
      </Header>
      {route.page !== "pipeline" ? (
        <Suspense fallback={<main />}>
          <OtherPage route={route} pulse={pulse} searched={searched} hits={hits} canEdit={session === "in"} />
        </Suspense>
      ) : pulse.live && pulse.services.length > 0 ? (
        <Pipeline pulse={pulse} live={pulse.live} route={route} hits={hits}>
          {links.map(({ text, href }) => <a key={href} className="link shortcut" href={href}>{visible(text)}</a>)}
        </Pipeline>
      ) : (
        <main>{pulse.phase === "live" ? <EmptyPipeline /> : <p className="failure quiet">{pulse.failure}</p>}</main>
      )}
      {(session !== "in" || visitor?.role || phone) && (
        <footer>
          {(session !== "in" || visitor?.role) && (
            <p>
              <UserRights visitor={visitor} refused={session === "refused"} />
            </p>
          )}
          {/* On a phone, the navigation bar has no space for the language switch. */}
          {phone && language}
        </footer>
      )}
    </HeadlineContext>
  );
}

/** Shows the current user's permissions, and how to get more. */
function UserRights({ visitor, refused }: { visitor: Visitor | null; refused: boolean }) {
  const words = useWords();
  if (!visitor?.role) return <Commands text={refused ? words.codeRefused : words.showOnly} />;
  return (
    <span className="visitor">
      {visitor.role === "viewer" ? words.signIn.onlyLooks(visitor.name) : words.signIn.signedIn(visitor.name)}
      <button className="link" onClick={() => void signOut()}>
        {words.signIn.signOut}
      </button>
    </span>
  );
}

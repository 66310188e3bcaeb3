import { keepDraftsFor, packDrafts } from "./drafts";
import type * as Api from "./schemas";
import type { View } from "./view";

/**
 * Who looks at the page, and whether they may change something.
 *
 * On the machine itself nobody signs in: the page is opened as `/#code=CODE`, and the code buys the token for changes once. The token
 * lives as long as a tab of the page is open. From other machines, a cookie that scripts can't read stands for the session.
 */
const KEY = "aion.token";
const SESSION = "api/session";
/** Where one was before the way to a provider. */
const BACK = "aion.back";

export type SignIn = "none" | "in" | "refused";

/** What AION knows of whoever looks. */
export type Visitor = View<Api.SessionSessionView, "here" | "name" | "csrf", {
  role: "" | "viewer" | "operator";
  /** Why nobody can sign in now. */
  obstacle: "" | "no-users" | "plain-text";
  /** Where people can sign in besides, by OpenID Connect. */
  providers: readonly { id: string; name: string }[];
}>;

let state: SignIn = stored() ? "in" : "none";
/** Null until AION has answered. */
let visitor: Visitor | null = null;
const listeners = new Set<() => void>();

function stored(): string | null {
  try {
    return sessionStorage.getItem(KEY);
  } catch {
    return null; // storage is switched off: the page only shows
  }
}

function become(next: SignIn, who = visitor) {
  state = next;
  visitor = who;
  listeners.forEach((listener) => listener());
}

function met(who: Visitor) {
  if (who.role) keepDraftsFor(who.name);
  become(who.here ? state : who.role === "operator" ? "in" : "none", who);
}

export const signedIn = () => state;
export const currentVisitor = () => visitor;
export function onSignIn(listener: () => void) {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** What a change shows. */
export function proof(): Record<string, string> {
  if (visitor?.csrf) return { "X-CSRF-TOKEN": visitor.csrf };
  const token = stored();
  return token ? { Authorization: `Bearer ${token}` } : {};
}

/** A call was refused: the session has ended, or the token is of an AION that is no more. */
export function refused(changes: boolean) {
  if (visitor && !visitor.here) return void askWho();
  if (!changes) return void askWho();
  try {
    sessionStorage.removeItem(KEY);
  } catch {
    // there was none
  }
  become("refused");
}

let asking: Promise<void> | undefined;

/** Many calls are refused at the same moment; one question is enough. */
export function askWho(): Promise<void> {
  asking ??= fetch(SESSION, { cache: "no-store" })
    .then(async (answer) => {
      if (answer.ok) met((await answer.json()) as Visitor);
    })
    .catch(() => {}) // The page says by itself that nobody answers.
    .finally(() => (asking = undefined));
  return asking;
}

const post = (path: string, body: unknown) =>
  fetch(path, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });

/** Signs in from another machine. Returns the status of a refusal, 0 where nobody answers, or null. */
export async function signInWith(credentials: { name: string; password: string } | { code: string }): Promise<number | null> {
  try {
    const answer = await post(SESSION, credentials);
    if (!answer.ok) return answer.status;
    met((await answer.json()) as Visitor);
    return null;
  } catch {
    return 0;
  }
}

/** Loads the page anew, so that it forgets what it has shown. */
export async function signOut(): Promise<void> {
  try {
    await fetch(SESSION, { method: "DELETE", headers: proof() });
  } finally {
    location.reload();
  }
}

/** Leaves the page for a provider, which sends people back to its beginning. */
export function signInAt(provider: string) {
  packDrafts();
  try {
    sessionStorage.setItem(BACK, location.search + location.hash);
  } catch {
    // Then it ends at the beginning.
  }
  location.assign(`api/openid?provider=${encodeURIComponent(provider)}`);
}

function backFromProvider() {
  try {
    const address = sessionStorage.getItem(BACK);
    sessionStorage.removeItem(BACK);
    if (address && !location.hash) location.assign(address);
  } catch {
    // It ends at the beginning.
  }
}

/** The code in the part of the address behind `#`, or null. */
export function codeIn(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, "")).get("code") || null;
}

/** Takes the code out of the address before anything else can read, store or show it. */
async function signInFromAddress(): Promise<void> {
  const code = codeIn(location.hash);
  if (code) history.replaceState(null, "", location.pathname + location.search);
  const sentAway = location.hash === "#sign-in=refused";
  if (sentAway) history.replaceState(null, "", location.pathname + location.search);
  await askWho();
  if (visitor?.role) backFromProvider();
  if (sentAway) become("refused");
  if (!code) return;
  if (visitor && !visitor.here) {
    if ((await signInWith({ code })) !== null) become("refused");
    return;
  }
  try {
    const answer = await post("api/page/sign-in", { code });
    const { token: given } = answer.ok ? ((await answer.json()) as { token?: unknown }) : {};
    if (typeof given !== "string" || !given) return become(stored() ? "in" : "refused");
    sessionStorage.setItem(KEY, given);
    become("in");
  } catch {
    become(stored() ? "in" : "refused");
  }
}

/** A tab that Ctrl+click opens begins with an empty storage, so it asks the other tabs of this page for the token. */
function shareTokenWithTabs() {
  const tabs = new BroadcastChannel(`${KEY} ${location.pathname}`);
  tabs.onmessage = ({ data }: MessageEvent<string>) => {
    const own = stored();
    if (!data && own) tabs.postMessage(own);
    if (!data || own) return;
    sessionStorage.setItem(KEY, data);
    become("in");
  };
  // An empty message is the question.
  if (!stored()) tabs.postMessage("");
}

/** Takes codes from the address, also where the address of `aionctl web` is opened in a tab that shows the page already. */
export function followAddress() {
  shareTokenWithTabs();
  void signInFromAddress();
  window.addEventListener("hashchange", () => {
    if (codeIn(location.hash)) void signInFromAddress();
  });
}

import { setDraftOwner, persistDrafts } from "./drafts";
import type * as Api from "./schemas";
import type { View } from "./view";

/**
 * Tracks the current user, and whether that user may make changes.
 *
 * Local users do not sign in: they open `/#code=CODE`, and the page exchanges the one-time code for the API token. The token is kept as
 * long as a tab of the page is open. Remote users get a session in an HttpOnly cookie.
 */
const TOKEN_KEY = "aion.token";
const SESSION = "api/session";
/** The storage key for the URL to return to after an OpenID Connect sign-in. */
const RETURN_KEY = "aion.back";

/** `in` means that the user may make changes, and `refused` that a sign-in or the token was rejected. */
export type SignIn = "none" | "in" | "refused";

/** The current user, as AION reports it. `here` is true for a local user. */
export type Visitor = View<Api.SessionSessionView, "here" | "name" | "csrf", {
  role: "" | "viewer" | "operator";
  /** The reason why sign-in is currently impossible, if any. */
  obstacle: "" | "no-users" | "plain-text";
  /** The available OpenID Connect providers. */
  providers: readonly { id: string; name: string }[];
}>;

let state: SignIn = storedToken() ? "in" : "none";
/** Null until AION has answered. */
let visitor: Visitor | null = null;
const listeners = new Set<() => void>();

function storedToken(): string | null {
  try {
    return sessionStorage.getItem(TOKEN_KEY);
  } catch {
    return null; // without storage, the page is read-only
  }
}

function setState(next: SignIn, user = visitor) {
  state = next;
  visitor = user;
  listeners.forEach((listener) => listener());
}

/** Records the user that AION reported. A remote user may make changes only as an operator. A local user's state depends on the token. */
function setVisitor(user: Visitor) {
  if (user.role) setDraftOwner(user.name);
  setState(user.here ? state : user.role === "operator" ? "in" : "none", user);
}

export const signInState = () => state;
export const currentVisitor = () => visitor;
export function onSignIn(listener: () => void) {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Returns the headers that authorize a modifying request. */
export function authHeaders(): Record<string, string> {
  if (visitor?.csrf) return { "X-CSRF-TOKEN": visitor.csrf };
  const token = storedToken();
  return token ? { Authorization: `Bearer ${token}` } : {};
}

/** Handles a 401 response: the session has ended, or the stored token is no longer valid. */
export function handleUnauthorized(modifying: boolean) {
  if (visitor && !visitor.here) return void refreshVisitor();
  if (!modifying) return void refreshVisitor();
  try {
    sessionStorage.removeItem(TOKEN_KEY);
  } catch {
    // without storage, there is no token to remove
  }
  setState("refused");
}

let pendingRequest: Promise<void> | undefined;

/** Fetches the current user. Concurrent calls share one request, because many requests tend to fail together. */
export function refreshVisitor(): Promise<void> {
  pendingRequest ??= fetch(SESSION, { cache: "no-store" })
    .then(async (response) => {
      if (response.ok) setVisitor((await response.json()) as Visitor);
    })
    .catch(() => {}) // the page already reports an unreachable AION
    .finally(() => (pendingRequest = undefined));
  return pendingRequest;
}

const post = (path: string, body: unknown) =>
  fetch(path, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });

/** Signs in from another machine. Returns null on success, the HTTP status on rejection, or 0 if AION is unreachable. */
export async function signInWith(credentials: { name: string; password: string } | { code: string }): Promise<number | null> {
  try {
    const response = await post(SESSION, credentials);
    if (!response.ok) return response.status;
    setVisitor((await response.json()) as Visitor);
    return null;
  } catch {
    return 0;
  }
}

/** Signs out, and reloads the page to clear the displayed data. */
export async function signOut(): Promise<void> {
  try {
    await fetch(SESSION, { method: "DELETE", headers: authHeaders() });
  } finally {
    location.reload();
  }
}

/** Navigates to an OpenID Connect provider. Saves drafts and the URL first, because the provider returns to the start page. */
export function signInAt(provider: string) {
  persistDrafts();
  try {
    sessionStorage.setItem(RETURN_KEY, location.search + location.hash);
  } catch {
    // Without storage, the user returns to the start page.
  }
  location.assign(`api/openid?provider=${encodeURIComponent(provider)}`);
}

function restoreAddress() {
  try {
    const address = sessionStorage.getItem(RETURN_KEY);
    sessionStorage.removeItem(RETURN_KEY);
    if (address && !location.hash) location.assign(address);
  } catch {
    // Without storage, stay on the start page.
  }
}

/** Returns the sign-in code in a URL fragment, or null. */
export function codeIn(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, "")).get("code") || null;
}

/** Signs in with the code in the URL. Removes it from the URL first, so that nothing else can read, store or show it. */
async function signInFromAddress(): Promise<void> {
  const code = codeIn(location.hash);
  if (code) history.replaceState(null, "", location.pathname + location.search);
  const providerRefused = location.hash === "#sign-in=refused";
  if (providerRefused) history.replaceState(null, "", location.pathname + location.search);
  await refreshVisitor();
  if (visitor?.role) restoreAddress();
  if (providerRefused) setState("refused");
  if (!code) return;
  if (visitor && !visitor.here) {
    if ((await signInWith({ code })) !== null) setState("refused");
    return;
  }
  try {
    const response = await post("api/page/sign-in", { code });
    const { token: issued } = response.ok ? ((await response.json()) as { token?: unknown }) : {};
    if (typeof issued !== "string" || !issued) return setState(storedToken() ? "in" : "refused");
    sessionStorage.setItem(TOKEN_KEY, issued);
    setState("in");
  } catch {
    setState(storedToken() ? "in" : "refused");
  }
}

/** Shares the token between tabs, because a tab opened with Ctrl+click starts with empty session storage. */
function shareTokenWithTabs() {
  const tabs = new BroadcastChannel(`${TOKEN_KEY} ${location.pathname}`);
  tabs.onmessage = ({ data }: MessageEvent<string>) => {
    const token = storedToken();
    if (!data && token) tabs.postMessage(token);
    if (!data || token) return;
    sessionStorage.setItem(TOKEN_KEY, data);
    setState("in");
  };
  // An empty message requests the token.
  if (!storedToken()) tabs.postMessage("");
}

/** Watches the URL for sign-in codes, including a link from `aionctl web` that is opened in an existing tab. */
export function watchSignInCodes() {
  shareTokenWithTabs();
  void signInFromAddress();
  window.addEventListener("hashchange", () => {
    if (codeIn(location.hash)) void signInFromAddress();
  });
}

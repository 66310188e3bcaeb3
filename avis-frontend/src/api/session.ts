import { setDraftOwner, persistDrafts } from "./drafts";
import type * as Api from "./schemas";
import { tryStorage } from "./storage";
import type { View } from "./view";

/**
 * Tracks the current user, and whether that user may make changes.
 *
 * Local users do not sign in: they open `/#code=CODE`, and the page exchanges the one-time code for the API token. The token is kept as
 * long as a tab of the page is open. Remote users get a session in an HttpOnly cookie.
 */
const TOKEN_KEY = "aion.token";
const SESSION_PATH = "api/session";
/** The storage key for the URL to return to after an OpenID Connect sign-in. */
const RETURN_KEY = "aion.back";

/** `in` means that the user may make changes, `none` that the user may not, and `refused` that a sign-in or the token was rejected. */
export type SignInState = "none" | "in" | "refused";

/** The current user, as AION reports it. `here` is true for a local user. */
export type SessionUser = View<Api.SessionSessionView, "here" | "name" | "csrf", {
  role: "" | "viewer" | "operator";
  /** The reason why sign-in is currently impossible, if any. */
  obstacle: "" | "no-users" | "plain-text";
  /** The available OpenID Connect providers. */
  providers: readonly { id: string; name: string }[];
}>;

let state: SignInState = storedToken() ? "in" : "none";
/** Null until AION has answered. */
let currentUser: SessionUser | null = null;
const listeners = new Set<() => void>();

function storedToken(): string | null {
  return tryStorage(() => sessionStorage.getItem(TOKEN_KEY)) ?? null; // without storage, the page is read-only
}

function setState(next: SignInState, nextUser = currentUser) {
  state = next;
  currentUser = nextUser;
  listeners.forEach((listener) => listener());
}

/** Records the user that AION reported. A remote user may make changes only as an operator. A local user's state depends on the token. */
function setUser(user: SessionUser) {
  if (user.role) setDraftOwner(user.name);
  setState(user.here ? state : user.role === "operator" ? "in" : "none", user);
}

export const signInState = () => state;
export const getCurrentUser = () => currentUser;
export function onSessionChange(listener: () => void) {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Returns the headers that authorize a modifying request. */
export function authHeaders(): Record<string, string> {
  if (currentUser?.csrf) return { "X-CSRF-TOKEN": currentUser.csrf };
  const token = storedToken();
  return token ? { Authorization: `Bearer ${token}` } : {};
}

/** Handles a 401 response: the session has ended, or the stored token is no longer valid. */
export function handleUnauthorized(isModifyingRequest: boolean) {
  if (currentUser && !currentUser.here) return void refreshUser();
  if (!isModifyingRequest) return void refreshUser();
  tryStorage(() => sessionStorage.removeItem(TOKEN_KEY));
  setState("refused");
}

let pendingRequest: Promise<void> | undefined;

/** Fetches the current user. Concurrent calls share one request, because many requests tend to fail together. */
export function refreshUser(): Promise<void> {
  pendingRequest ??= fetch(SESSION_PATH, { cache: "no-store" })
    .then(async (response) => {
      if (response.ok) setUser((await response.json()) as SessionUser);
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
    const response = await post(SESSION_PATH, credentials);
    if (!response.ok) return response.status;
    setUser((await response.json()) as SessionUser);
    return null;
  } catch {
    return 0;
  }
}

/** Signs out, and reloads the page to clear the displayed data. */
export async function signOut(): Promise<void> {
  try {
    await fetch(SESSION_PATH, { method: "DELETE", headers: authHeaders() });
  } finally {
    location.reload();
  }
}

/** Navigates to an OpenID Connect provider. Saves drafts and the URL first, because the provider returns to the start page. */
export function signInWithProvider(provider: string) {
  persistDrafts();
  // Without storage, the user returns to the start page.
  tryStorage(() => sessionStorage.setItem(RETURN_KEY, location.search + location.hash));
  location.assign(`api/openid?provider=${encodeURIComponent(provider)}`);
}

function restoreUrl() {
  tryStorage(() => {
    const url = sessionStorage.getItem(RETURN_KEY);
    sessionStorage.removeItem(RETURN_KEY);
    if (url && !location.hash) location.assign(url);
  });
}

/** Returns the sign-in code in a URL fragment, or null. */
export function parseSignInCode(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, "")).get("code") || null;
}

/**
 * Fetches the current user, and signs in if the URL has a code. Removes the code from the URL first, so that nothing else can read, store
 * or show it.
 */
async function signInFromUrl(): Promise<void> {
  const code = parseSignInCode(location.hash);
  if (code) history.replaceState(null, "", location.pathname + location.search);
  const providerRefused = location.hash === "#sign-in=refused";
  if (providerRefused) history.replaceState(null, "", location.pathname + location.search);
  await refreshUser();
  if (currentUser?.role) restoreUrl();
  if (providerRefused) setState("refused");
  if (!code) return;
  if (currentUser && !currentUser.here) {
    if ((await signInWith({ code })) !== null) setState("refused");
    return;
  }
  try {
    const response = await post("api/page/sign-in", { code });
    const { token: issuedToken } = response.ok ? ((await response.json()) as { token?: unknown }) : {};
    if (typeof issuedToken !== "string" || !issuedToken) return setState(storedToken() ? "in" : "refused");
    sessionStorage.setItem(TOKEN_KEY, issuedToken);
    setState("in");
  } catch {
    setState(storedToken() ? "in" : "refused");
  }
}

/** Shares the token between tabs, because a tab opened with Ctrl+click starts with empty session storage. */
function shareTokenWithTabs() {
  const channel = new BroadcastChannel(`${TOKEN_KEY} ${location.pathname}`);
  channel.onmessage = ({ data }: MessageEvent<string>) => {
    const token = storedToken();
    if (!data && token) channel.postMessage(token);
    if (!data || token) return;
    sessionStorage.setItem(TOKEN_KEY, data);
    setState("in");
  };
  // An empty message requests the token.
  if (!storedToken()) channel.postMessage("");
}

/** Watches the URL for sign-in codes, including a link from `aionctl web` that is opened in an existing tab. */
export function watchSignInCodes() {
  shareTokenWithTabs();
  void signInFromUrl();
  window.addEventListener("hashchange", () => {
    if (parseSignInCode(location.hash)) void signInFromUrl();
  });
}

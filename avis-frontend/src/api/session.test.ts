import { beforeEach, expect, it, vi } from "vitest";

// Tests sign-in in the browser, and what happens to drafts (unsaved form input) when the user changes.

/** The parts of a browser tab that sign-in needs. Its storage survives a page reload. */
const tab = { stored: new Map<string, string>(), asked: [] as string[], page: new EventTarget(), location: { hash: "", pathname: "/", search: "", assign: () => {} } };

beforeEach(() => {
  tab.stored.clear();
  vi.stubGlobal("sessionStorage", {
    getItem: (key: string) => tab.stored.get(key) ?? null,
    setItem: (key: string, value: string) => tab.stored.set(key, value),
    removeItem: (key: string) => tab.stored.delete(key),
  });
  // Node's own BroadcastChannel would keep the test running.
  vi.stubGlobal("BroadcastChannel", class { postMessage() {} });
  vi.stubGlobal("location", tab.location);
  vi.stubGlobal("window", tab.page);
  vi.stubGlobal("history", { replaceState: () => (tab.location.hash = "") });
  vi.stubGlobal("fetch", (path: string, options: RequestInit = {}) => {
    tab.asked.push(`${path} ${typeof options.body === "string" ? options.body : ""}`.trim());
    return Promise.resolve(Response.json(path === "api/session" ? { here: true, name: "", role: "", csrf: "", obstacle: "", providers: [] } : { token: "t" }));
  });
});

/** Imports the modules afresh, as a page reload does. */
const loadPage = async () => {
  vi.resetModules();
  return { drafts: await import("./drafts"), session: await import("./session") };
};

it("signs in when a code is added to the URL of an open page", async () => {
  const { session } = await loadPage();
  session.watchSignInCodes();
  tab.location.hash = "#code=a-code";
  tab.page.dispatchEvent(new Event("hashchange"));
  expect(tab.location.hash).toBe("");
  await vi.waitFor(() => expect(session.signInState()).toBe("in"));
  expect(tab.asked).toContain('api/page/sign-in {"code":"a-code"}');
});

it("keeps drafts during the redirect to a provider, and stores them only for that time", async () => {
  const before = await loadPage();
  before.drafts.storeDraft("rules", { text: "mine", known: "" });
  expect(tab.stored.size).toBe(0);
  before.session.signInWithProvider("works");
  const after = await loadPage();
  expect(after.drafts.getDraft("rules")).toEqual({ text: "mine", known: "" });
  expect([...tab.stored.keys()]).toEqual(["aion.back"]);
});

it("discards drafts only when a different user signs in", async () => {
  const { drafts, session } = await loadPage();
  const signIn = (name: string, role: string) => {
    const who = { here: false, name, role, csrf: "", obstacle: "", providers: [] };
    vi.stubGlobal("fetch", () => Promise.resolve(Response.json(who)));
    return session.refreshUser();
  };
  await signIn("anna", "operator");
  drafts.storeDraft("send a", "hers");
  // The session ends.
  await signIn("", "");
  await signIn("anna", "operator");
  expect(drafts.getDraft("send a")).toBe("hers");
  await signIn("otto", "operator");
  expect(drafts.getDraft("send a")).toBeNull();
});

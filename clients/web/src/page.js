// AION serves this file as /aion/page.js without a build step, and rewrites its last line to define the global `aion`.
// types.d.ts documents the functions, and PageUpdates.java documents the WebSocket messages.

/** @import { Code, Entry, Curve, Kanban, SendOptions, Show, Status } from "./types.js" */

/** @type {Record<Code, string>} */
const SENTENCES = {
  offline: "There is no connection at the moment.",
  signIn: "Please sign in.",
  forbidden: "This page is not allowed to do that.",
  busy: "Too much is going on, so please try again in a moment.",
  tooLarge: "This is too large to send.",
  invalid: "This could not be sent as it is.",
  unavailable: "The system is not ready, so please try again in a moment.",
  timeout: "No answer came in time.",
};
/** @type {Record<number, Code>} */
const CODES = { 400: "invalid", 401: "signIn", 403: "forbidden", 404: "invalid", 413: "tooLarge", 421: "forbidden", 429: "busy" };
/** Connection timeout: three heartbeats. It is needed because losing the network does not close a socket. */
const SILENCE = 15000;
/** An outdated page reloads after this time without user input. */
const UNTOUCHED = 30000;
const SESSION = "aion.session";
const TIMES = new Set(["at", "since", "from", "to"]);

class PageError extends Error {
  /** @param {Code} code @param {string} message @param {string} detail */
  constructor(code, message, detail) {
    super(message);
    this.name = "PageError";
    this.code = code;
    this.detail = detail;
  }
}

/** Returns the session token. It is kept in localStorage, because a cookie would also be sent to pages on other ports. */
function findSession() {
  const [, fresh, hash] = /^#aion-session=([\w-]+)(.*)/.exec(location.hash) ?? [];
  if (fresh) history.replaceState(history.state, "", location.pathname + location.search + hash);
  try {
    if (fresh) localStorage.setItem(SESSION, fresh);
    return localStorage.getItem(SESSION) ?? "";
  } catch {
    return fresh ?? ""; // Storage is disabled, so the session lasts until the next page load.
  }
}

/**
 * Calls a listener, and logs its errors so that the other listeners still run.
 *
 * @param {() => void} listener
 */
function safely(listener) {
  try {
    listener();
  } catch (error) {
    console.error(error);
  }
}

/**
 * Like JSON.parse, but returns integers that would be rounded as strings.
 *
 * @param {string} json
 */
function parseExactly(json) {
  /** @param {string} token */
  const kept = (token) => (/^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token);
  return JSON.parse(/\d{16}/.test(json) ? json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, kept) : json);
}

/**
 * Adds an offset to each time field of a response, in place.
 *
 * @template T
 * @param {T} answer
 * @param {number} ahead
 * @returns {T}
 */
function shifted(answer, ahead) {
  /** @param {Record<string, unknown>} within */
  const move = (within) => {
    for (const name in within) {
      const value = within[name];
      if (typeof value === "number" && TIMES.has(name)) within[name] = value + ahead;
      else if (typeof value === "object") move(/** @type {{}} */ (value));
    }
  };
  move(/** @type {{}} */ (answer));
  return answer;
}

/** @type {typeof import("./types.js").connect} */
function connect(options = {}) {
  const sentences = { ...SENTENCES, ...options.sentences };
  const session = findSession();
  /** @type {Set<{ service: string, listener: (kanban: Kanban) => void, latest?: boolean, last?: string }>} */
  const services = new Set();
  /** @type {Set<{ topic: string, listener: (entries: Entry[]) => void }>} */
  const topics = new Set();
  /** @type {Map<string, (answer: Kanban | null) => void>} */
  const flows = new Map();
  /** @type {Set<{ listener: (show: Show) => void }>} */
  const shows = new Set();
  /** @type {Set<(status: Status) => void>} */
  const watchers = new Set();
  /** @type {Status} */
  let status = { online: false, message: "", user: "", missed: false };
  /** @type {WebSocket | undefined} */
  let socket;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  // `position` is where AION resumes in the log after a reconnect. Increasing `round` makes AION resend the current values.
  let [position, round, failures, maxSize, current, told] = [0, 0, 0, Infinity, Date.now(), false];
  let [heard, touched, version, revision, outdated] = [Date.now(), 0, "", "", false];

  // Calls wait until AION is reading the log for this page, so that listeners don't miss the kanban that a call causes.
  /** @type {(value?: unknown) => void} */
  let start = () => {};
  const started = new Promise((resolve) => (start = resolve));
  const latestStart = setTimeout(start, 3000);

  /**
   * Converts the times of a response from AION's clock to this browser's.
   *
   * @template T
   * @param {T} answer
   * @param {number} now
   */
  const onOwnClock = (answer, now) => (options.deviceClock ? answer : shifted(answer, Date.now() - now));

  /** @param {Code} code */
  const failure = (code, detail = "") => new PageError(code, sentences[code], detail);

  /** @param {Code | ""} problem */
  function become(problem, detail = "", user = status.user, missed = status.missed) {
    // A forbidden subscription delivers nothing, but all others are still up to date.
    const next = { online: !problem || problem === "forbidden", message: problem && sentences[problem], user, missed };
    if (next.online && !missed) current = Date.now();
    if (JSON.stringify(next) === JSON.stringify(status)) return;
    if (detail) console.error(`AION: ${detail}`);
    status = next;
    watchers.forEach((watcher) => safely(() => watcher(next)));
  }

  function signIn() {
    become("signIn");
    location.assign(`/aion/sign-in?back=${encodeURIComponent(location.pathname + location.search + location.hash)}`);
  }

  /** Sends the page's subscriptions to AION, once for all changes in the current task. */
  function tell() {
    if (told) return;
    told = true;
    queueMicrotask(() => {
      told = false;
      if (socket?.readyState !== WebSocket.OPEN) return;
      const wanted = { services: [...services].map((one) => one.service), topics: [...topics].map((one) => one.topic), flows: [...flows.keys()] };
      const latest = [...services].flatMap((one) => (one.latest ? [one.service] : []));
      socket.send(JSON.stringify({ session, position, round, latest, show: shows.size > 0, ...wanted }));
    });
  }

  /** @param {() => void} action @param {number} delay */
  function later(action, delay) {
    clearTimeout(timer);
    timer = setTimeout(action, delay);
  }

  function open() {
    socket = new WebSocket(`${location.origin.replace("http", "ws")}/aion/socket`);
    later(lost, SILENCE);
    socket.onopen = tell;
    // AION closes the socket with 4000 plus an HTTP status.
    socket.onclose = (event) => lost(CODES[event.code - 4000]);
    socket.onmessage = (event) => {
      later(lost, SILENCE);
      failures = 0;
      heard = Date.now();
      for (const message of parseExactly(event.data)) receive(message);
      if (status.online && !status.missed) current = Date.now();
    };
  }

  /** Detects a silent connection by the wall clock, because timers pause while a device sleeps. */
  const silent = () => status.online && Date.now() - heard > SILENCE;

  function look() {
    if (silent()) lost();
    if (outdated && status.online && Date.now() - touched > UNTOUCHED) {
      outdated = false;
      location.reload();
    }
  }

  function drop() {
    clearTimeout(timer);
    if (socket) socket.onopen = socket.onclose = socket.onmessage = null;
    socket?.close();
    socket = undefined;
  }

  /** @param {Code} code */
  function lost(code = "offline") {
    drop();
    if (code === "signIn") return signIn();
    // Add jitter, so that browsers don't all reconnect at once.
    later(open, Math.min(5000, 250 * 2 ** failures++) * (0.5 + Math.random() / 2));
    become(code);
  }

  /**
   * @param {{ type: string, position?: number, kanban?: Kanban, age: number, gap?: boolean, flow: string, topic: string, entries: Entry[],
   *   now: number, operator?: boolean, mayShelve?: boolean, show: Show & { revision: string },
   *   state: { user: string, maxSize: number, problem: Code | "", detail: string, version?: string, missed?: boolean } }} message
   */
  function receive(message) {
    position = message.position ?? position;
    const kanban = message.kanban ? { ...message.kanban, at: Date.now() - message.age, gap: message.gap ?? false } : null;
    if (kanban && (message.type === "kanban" || message.type === "latest")) {
      services.forEach((one) => {
        const wants = message.type === "kanban" || (one.latest && !one.last);
        // After a gap, AION sends the newest kanban, which the listener may already have seen.
        if (one.service !== kanban.service || !wants || (kanban.gap && one.last === kanban.id)) return;
        one.last = kanban.id;
        safely(() => one.listener(kanban));
      });
    } else if (message.type === "show") {
      revision = message.show.revision;
      const show = onOwnClock(message.show, message.now);
      if (options.deviceClock) show.now = message.now;
      if (message.operator) show.operator = true;
      if (message.mayShelve) show.mayShelve = true;
      shows.forEach((one) => safely(() => one.listener(show)));
    } else if (message.type === "static") {
      topics.forEach((one) => one.topic === message.topic && safely(() => one.listener(message.entries)));
    } else if (message.type === "answer") {
      flows.get(message.flow)?.(kanban);
    } else if (message.type === "state") {
      maxSize = message.state.maxSize;
      if (message.state.problem !== "unavailable") start();
      version ||= message.state.version ?? "";
      outdated = options.reload !== false && version !== (message.state.version ?? "");
      become(message.state.problem, message.state.detail, message.state.user, message.state.missed ?? false);
    }
  }

  /**
   * Sends a request. It never retries, because AION may have executed a request whose response was lost.
   *
   * @param {string} method
   * @param {string} path
   * @param {Blob | Uint8Array<ArrayBuffer>} [body]
   */
  async function call(method, path, body) {
    await started;
    const size = body instanceof Blob ? body.size : (body?.length ?? 0);
    if (size > maxSize && path !== "seen") throw failure("tooLarge", `it has ${size} bytes; 'maxSize' of the page allows ${maxSize}`);
    const abort = new AbortController();
    // The timeout allows for an upload at 50 KB per second.
    const limit = setTimeout(() => abort.abort(), 25000 + size / 50);
    let answer, text;
    try {
      answer = await fetch(`${location.origin}/aion/${path}`, { method, body, headers: session ? { Authorization: `Bearer ${session}` } : {}, signal: abort.signal });
      text = await answer.text();
    } catch (error) {
      throw failure("offline", String(error));
    } finally {
      clearTimeout(limit);
    }
    // A reverse proxy responds with HTML while AION is unreachable.
    const json = text && answer.headers.get("Content-Type")?.includes("json") ? parseExactly(text) : {};
    if (answer.ok) return json;
    if (answer.status === 401) signIn();
    throw failure(CODES[answer.status] ?? "unavailable", json.detail ?? `status ${answer.status}`);
  }

  /** @param {string} service @param {object} metadata @param {SendOptions} options */
  async function send(service, metadata, { files = [], number = 1 }, query = "") {
    const all = Array.from(files);
    const list = all.map((file) => ({ name: "name" in file ? file.name : `file.${/\/(\w+)/.exec(file.type)?.[1] ?? "bin"}`, size: file.size }));
    const head = new TextEncoder().encode(`${JSON.stringify({ metadata, files: list })}\n`);
    // Use a Blob only for files, because it passes through another browser process, which takes milliseconds.
    return call("POST", `send/${encodeURIComponent(service)}?number=${number}${query}`, all.length ? new Blob([head, ...all]) : head);
  }

  /** @param {object} value */
  const bodyOf = (value) => new TextEncoder().encode(JSON.stringify(value));

  /** @param {string} path @param {{ service: string }} question */
  const withQuery = (path, { service, ...rest }) => `${path}/${encodeURIComponent(service)}?${new URLSearchParams(Object.entries(rest).map(([name, value]) => [name, `${value ?? ""}`]))}`;

  /** @param {string} flow @param {number} timeout @returns {Promise<Kanban | null>} */
  async function answerOf(flow, timeout) {
    let limit;
    try {
      return await new Promise((resolve, reject) => {
        limit = setTimeout(() => reject(failure("timeout", `aionctl trace ${flow} shows where the flow is`)), timeout);
        flows.set(flow, resolve);
        tell();
      });
    } finally {
      clearTimeout(limit);
      flows.delete(flow);
      tell();
    }
  }

  /** @param {string} method @param {string} topic @param {object} metadata */
  const write = async (method, topic, metadata) => (await call(method, `static/${encodeURIComponent(topic)}`, bodyOf(metadata))).id;

  /** @template T @param {Set<T>} followers @param {T} follower */
  function follow(followers, follower) {
    followers.add(follower);
    tell();
    return () => void (followers.delete(follower) && tell());
  }

  const looking = setInterval(look, 1000);
  const touch = () => (touched = Date.now());
  /** @type {[string, () => void][]} */
  const events = [["pointerdown", touch], ["keydown", touch], ["visibilitychange", look]];
  events.forEach(([name, listener]) => globalThis.document?.addEventListener(name, listener, true));
  open();
  return {
    send: (service, metadata = {}, options = {}) => send(service, metadata, options),
    async ask(service, metadata = {}, options = {}) {
      const { flow } = await send(service, metadata, options, `&ask=${encodeURIComponent(options.from ?? "")}`);
      return answerOf(flow, options.timeout ?? 30000);
    },
    follow: (service, listener) => follow(services, { service, listener }),
    latest(service, listener) {
      round++;
      return follow(services, { service, listener, latest: true });
    },
    async history(service, field, { span = 3600000, thing } = {}) {
      const query = new URLSearchParams({ field, span: `${Math.round(span)}`, ...(thing && { by: thing.field, thing: thing.name }) });
      /** @type {Curve} */
      const curve = await call("GET", `history/${encodeURIComponent(service)}?${query}`);
      return onOwnClock(curve, curve.to);
    },
    show: {
      follow(listener) {
        round++;
        return follow(shows, { listener });
      },
      send: (index, value = "") => call("POST", `show/${index}`, bodyOf({ revision, value: String(value) })),
      sendFor: (index, thing, item, value = "") => call("POST", `show/${index}`, bodyOf({ revision, thing, item, value: String(value) })),
      async lookUp(index, fields = {}, { csv = false } = {}) {
        const { flow } = await call("POST", `lookup/${index}`, bodyOf({ revision, fields, csv }));
        // A statement may take 25 s, and may first have to wait for another browser's statement.
        const answer = await answerOf(flow, 60000);
        return { columns: [], rows: [], more: false, error: "", ...answer?.metadata, file: answer?.files[0] };
      },
      trend: (question) => call("GET", withQuery("trend", question)),
      alarms: ({ thing = "", from = 0, to = 0 } = {}) => call("GET", `alarms?${new URLSearchParams({ thing, from: `${from}`, to: `${to}` })}`),
      async tags(machine) {
        const found = await call("GET", withQuery("tags", machine));
        return onOwnClock(found, found.now);
      },
      seen: async (ids) => void (await call("POST", "seen", bodyOf(ids))),
      shelve: async (id, minutes, reason) => void (await call("POST", "shelve", bodyOf({ id, minutes, reason }))),
      forget: async (index, thing) => void (await call("POST", `forget/${index}`, bodyOf({ revision, thing }))),
    },
    static: {
      read: (topic) => call("GET", `static/${encodeURIComponent(topic)}`),
      keep: (topic, metadata) => write("POST", topic, metadata),
      set: (topic, metadata) => write("PUT", topic, metadata),
      delete: async (topic, id) => void (await call("DELETE", `static/${encodeURIComponent(topic)}?id=${encodeURIComponent(id)}`)),
      follow(topic, listener) {
        round++; // Makes AION resend all lists, even one that another listener already has.
        return follow(topics, { topic, listener });
      },
    },
    get status() {
      return status;
    },
    onStatus(listener) {
      watchers.add(listener);
      listener(status);
      return () => void watchers.delete(listener);
    },
    age: () => (status.online && !status.missed && !silent() ? 0 : Date.now() - current),
    async signOut() {
      await call("POST", "sign-out");
      location.reload();
    },
    close() {
      clearInterval(looking);
      events.forEach(([name, listener]) => globalThis.document?.removeEventListener(name, listener, true));
      clearTimeout(latestStart);
      start();
      drop();
      become("offline");
    },
  };
}

export { connect, PageError };

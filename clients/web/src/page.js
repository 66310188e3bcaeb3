// AION serves this file as /aion/page.js without a build step, and rewrites its last line to define the global `aion`.
// types.d.ts documents the functions, and PageUpdates.java documents the WebSocket messages.

/** @import { Code, Entry, Curve, Kanban, SendOptions, Show, Status } from "./types.js" */

/** @type {Record<Code, string>} */
const DEFAULT_MESSAGES = {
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
const CODE_BY_STATUS = { 400: "invalid", 401: "signIn", 403: "forbidden", 404: "invalid", 413: "tooLarge", 421: "forbidden", 429: "busy" };
/** Connection timeout: three heartbeats. It is needed because losing the network does not close a socket. */
const HEARTBEAT_TIMEOUT_MS = 15000;
/** If AION reports a new version of the page, the page reloads after this time without user input. */
const RELOAD_IDLE_MS = 30000;
const SESSION_KEY = "aion.session";
const TIME_FIELDS = new Set(["at", "since", "from", "to"]);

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
  const [, newToken, hash] = /^#aion-session=([\w-]+)(.*)/.exec(location.hash) ?? [];
  if (newToken) history.replaceState(history.state, "", location.pathname + location.search + hash);
  try {
    if (newToken) localStorage.setItem(SESSION_KEY, newToken);
    return localStorage.getItem(SESSION_KEY) ?? "";
  } catch {
    return newToken ?? ""; // Storage is disabled, so the session lasts until the next page load.
  }
}

/**
 * Calls a listener, and logs its errors so that the other listeners still run.
 *
 * @param {() => void} listener
 */
function callSafely(listener) {
  try {
    listener();
  } catch (error) {
    console.error(error);
  }
}

/**
 * Like JSON.parse, but an integer that a number can't hold exactly is returned as a string.
 *
 * @param {string} json
 */
function parseExactly(json) {
  /** @param {string} token */
  const quoteIfUnsafe = (token) => (/^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token);
  return JSON.parse(/\d{16}/.test(json) ? json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, quoteIfUnsafe) : json);
}

/**
 * Adds an offset to each time field of a response, in place.
 *
 * @template T
 * @param {T} response
 * @param {number} offsetMs
 * @returns {T}
 */
function shiftTimes(response, offsetMs) {
  /** @param {Record<string, unknown>} object */
  const shift = (object) => {
    for (const name in object) {
      const value = object[name];
      if (typeof value === "number" && TIME_FIELDS.has(name)) object[name] = value + offsetMs;
      else if (typeof value === "object") shift(/** @type {{}} */ (value));
    }
  };
  shift(/** @type {{}} */ (response));
  return response;
}

/** @type {typeof import("./types.js").connect} */
function connect(options = {}) {
  const messages = { ...DEFAULT_MESSAGES, ...options.sentences };
  const session = findSession();
  /** @type {Set<{ service: string, listener: (kanban: Kanban) => void, latest?: boolean, last?: string }>} */
  const serviceFollowers = new Set();
  /** @type {Set<{ topic: string, listener: (entries: Entry[]) => void }>} */
  const topicFollowers = new Set();
  /** @type {Map<string, (answer: Kanban | null) => void>} */
  const pendingAsks = new Map();
  /** @type {Set<{ listener: (show: Show) => void, brief?: boolean }>} */
  const showFollowers = new Set();
  /** @type {Set<(status: Status) => void>} */
  const statusListeners = new Set();
  /** @type {Status} */
  let status = { online: false, message: "", user: "", missed: false };
  /** @type {WebSocket | undefined} */
  let socket;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let socketTimer;
  // `position` is where AION resumes in the log after a reconnect. Increasing `round` makes AION resend the current values.
  let [position, round, failures, maxSize, upToDateAt, isSubscribeQueued] = [0, 0, 0, Infinity, Date.now(), false];
  let [lastMessageAt, lastInputAt, version, revision, isOutdated] = [Date.now(), 0, "", "", false];

  // Calls wait up to 3 s until AION is reading the log for this page, so that listeners don't miss the kanban that a call causes.
  /** @type {(value?: unknown) => void} */
  let markStarted = () => {};
  const started = new Promise((resolve) => (markStarted = resolve));
  const startTimeout = setTimeout(markStarted, 3000);

  /**
   * Converts the times of a response from AION's clock to this browser's.
   *
   * @template T
   * @param {T} response
   * @param {number} now
   */
  const toBrowserClock = (response, now) => (options.deviceClock ? response : shiftTimes(response, Date.now() - now));

  /** @param {Code} code */
  const pageError = (code, detail = "") => new PageError(code, messages[code], detail);

  /** @param {Code | ""} problem */
  function updateStatus(problem, detail = "", user = status.user, missed = status.missed) {
    // A forbidden subscription delivers nothing, but all others are still up to date.
    const next = { online: !problem || problem === "forbidden", message: problem && messages[problem], user, missed };
    if (next.online && !missed) upToDateAt = Date.now();
    if (JSON.stringify(next) === JSON.stringify(status)) return;
    if (detail) console.error(`AION: ${detail}`);
    status = next;
    statusListeners.forEach((listener) => callSafely(() => listener(next)));
  }

  function signIn() {
    updateStatus("signIn");
    location.assign(`/aion/sign-in?back=${encodeURIComponent(location.pathname + location.search + location.hash)}`);
  }

  /** Sends the page's subscriptions to AION, once for all changes in the current task. */
  function sendSubscriptions() {
    if (isSubscribeQueued) return;
    isSubscribeQueued = true;
    queueMicrotask(() => {
      isSubscribeQueued = false;
      if (socket?.readyState !== WebSocket.OPEN) return;
      const subscriptions = { services: [...serviceFollowers].map((follower) => follower.service), topics: [...topicFollowers].map((follower) => follower.topic), flows: [...pendingAsks.keys()] };
      const latest = [...serviceFollowers].flatMap((follower) => (follower.latest ? [follower.service] : []));
      const allAlarms = [...showFollowers].some((follower) => !follower.brief);
      socket.send(JSON.stringify({ session, position, round, latest, show: showFollowers.size > 0, allAlarms, ...subscriptions }));
    });
  }

  /** @param {() => void} action @param {number} delay */
  function schedule(action, delay) {
    clearTimeout(socketTimer);
    socketTimer = setTimeout(action, delay);
  }

  function open() {
    socket = new WebSocket(`${location.origin.replace("http", "ws")}/aion/socket`);
    schedule(onDisconnect, HEARTBEAT_TIMEOUT_MS);
    socket.onopen = sendSubscriptions;
    // AION closes the socket with 4000 plus an HTTP status.
    socket.onclose = (event) => onDisconnect(CODE_BY_STATUS[event.code - 4000]);
    socket.onmessage = (event) => {
      schedule(onDisconnect, HEARTBEAT_TIMEOUT_MS);
      failures = 0;
      lastMessageAt = Date.now();
      for (const message of parseExactly(event.data)) receive(message);
      if (status.online && !status.missed) upToDateAt = Date.now();
    };
  }

  /** Detects a silent connection by the wall clock, because timers pause while a device sleeps. */
  const isTimedOut = () => status.online && Date.now() - lastMessageAt > HEARTBEAT_TIMEOUT_MS;

  function checkHealth() {
    if (isTimedOut()) onDisconnect();
    if (isOutdated && status.online && Date.now() - lastInputAt > RELOAD_IDLE_MS) {
      isOutdated = false;
      location.reload();
    }
  }

  function closeSocket() {
    clearTimeout(socketTimer);
    if (socket) socket.onopen = socket.onclose = socket.onmessage = null;
    socket?.close();
    socket = undefined;
  }

  /** @param {Code} code */
  function onDisconnect(code = "offline") {
    closeSocket();
    if (code === "signIn") return signIn();
    // Add jitter, so that browsers don't all reconnect at once.
    schedule(open, Math.min(5000, 250 * 2 ** failures++) * (0.5 + Math.random() / 2));
    updateStatus(code);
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
      serviceFollowers.forEach((follower) => {
        const wantsKanban = message.type === "kanban" || (follower.latest && !follower.last);
        // After a gap, AION sends the newest kanban, which the listener may already have seen.
        if (follower.service !== kanban.service || !wantsKanban || (kanban.gap && follower.last === kanban.id)) return;
        follower.last = kanban.id;
        callSafely(() => follower.listener(kanban));
      });
    } else if (message.type === "show") {
      revision = message.show.revision;
      const show = toBrowserClock(message.show, message.now);
      if (options.deviceClock) show.now = message.now;
      if (message.operator) show.operator = true;
      if (message.mayShelve) show.mayShelve = true;
      // An update that omits alarms may still arrive after a listener has asked for all.
      showFollowers.forEach((follower) => (follower.brief || show.omittedUnseen === undefined) && callSafely(() => follower.listener(show)));
    } else if (message.type === "static") {
      topicFollowers.forEach((follower) => follower.topic === message.topic && callSafely(() => follower.listener(message.entries)));
    } else if (message.type === "answer") {
      pendingAsks.get(message.flow)?.(kanban);
    } else if (message.type === "state") {
      maxSize = message.state.maxSize;
      if (message.state.problem !== "unavailable") markStarted();
      version ||= message.state.version ?? "";
      isOutdated = options.reload !== false && version !== (message.state.version ?? "");
      updateStatus(message.state.problem, message.state.detail, message.state.user, message.state.missed ?? false);
    }
  }

  /**
   * Sends a request. It never retries, because AION may have executed a request whose response was lost.
   *
   * @param {string} method
   * @param {string} path
   * @param {Blob | Uint8Array<ArrayBuffer>} [body]
   */
  async function request(method, path, body) {
    await started;
    const size = body instanceof Blob ? body.size : (body?.length ?? 0);
    if (size > maxSize && path !== "seen") throw pageError("tooLarge", `it has ${size} bytes; 'maxSize' of the page allows ${maxSize}`);
    const abort = new AbortController();
    // The timeout allows for an upload at 50 KB per second.
    const timeoutId = setTimeout(() => abort.abort(), 25000 + size / 50);
    let response, text;
    try {
      response = await fetch(`${location.origin}/aion/${path}`, { method, body, headers: session ? { Authorization: `Bearer ${session}` } : {}, signal: abort.signal });
      text = await response.text();
    } catch (error) {
      throw pageError("offline", String(error));
    } finally {
      clearTimeout(timeoutId);
    }
    // A reverse proxy responds with HTML while AION is unreachable.
    const json = text && response.headers.get("Content-Type")?.includes("json") ? parseExactly(text) : {};
    if (response.ok) return json;
    if (response.status === 401) signIn();
    throw pageError(CODE_BY_STATUS[response.status] ?? "unavailable", json.detail ?? `status ${response.status}`);
  }

  /** @param {string} service @param {object} metadata @param {SendOptions} options */
  async function send(service, metadata, { files = [], number = 1 }, query = "") {
    const blobs = Array.from(files);
    const fileInfos = blobs.map((file) => ({ name: "name" in file ? file.name : `file.${/\/(\w+)/.exec(file.type)?.[1] ?? "bin"}`, size: file.size }));
    const header = new TextEncoder().encode(`${JSON.stringify({ metadata, files: fileInfos })}\n`);
    // Use a Blob only for files, because it passes through another browser process, which takes milliseconds.
    return request("POST", `send/${encodeURIComponent(service)}?number=${number}${query}`, blobs.length ? new Blob([header, ...blobs]) : header);
  }

  /** @param {object} value */
  const encodeJson = (value) => new TextEncoder().encode(JSON.stringify(value));

  /** @param {string} path @param {{ service: string }} question */
  const withQuery = (path, { service, ...parameters }) => `${path}/${encodeURIComponent(service)}?${new URLSearchParams(Object.entries(parameters).map(([name, value]) => [name, `${value ?? ""}`]))}`;

  /** @param {string} flow @param {number} timeout @returns {Promise<Kanban | null>} */
  async function awaitAnswer(flow, timeout) {
    let timeoutId;
    try {
      return await new Promise((resolve, reject) => {
        timeoutId = setTimeout(() => reject(pageError("timeout", `aionctl trace ${flow} shows where the flow is`)), timeout);
        pendingAsks.set(flow, resolve);
        sendSubscriptions();
      });
    } finally {
      clearTimeout(timeoutId);
      pendingAsks.delete(flow);
      sendSubscriptions();
    }
  }

  /** @param {string} method @param {string} topic @param {object} metadata */
  const writeStatic = async (method, topic, metadata) => (await request(method, `static/${encodeURIComponent(topic)}`, encodeJson(metadata))).id;

  /** @template T @param {Set<T>} followers @param {T} follower */
  function follow(followers, follower) {
    followers.add(follower);
    sendSubscriptions();
    return () => void (followers.delete(follower) && sendSubscriptions());
  }

  const healthTimer = setInterval(checkHealth, 1000);
  const recordInput = () => (lastInputAt = Date.now());
  /** @type {[string, () => void][]} */
  const events = [["pointerdown", recordInput], ["keydown", recordInput], ["visibilitychange", checkHealth]];
  events.forEach(([name, listener]) => globalThis.document?.addEventListener(name, listener, true));
  open();
  return {
    send: (service, metadata = {}, options = {}) => send(service, metadata, options),
    async ask(service, metadata = {}, options = {}) {
      const { flow } = await send(service, metadata, options, `&ask=${encodeURIComponent(options.from ?? "")}`);
      return awaitAnswer(flow, options.timeout ?? 30000);
    },
    follow: (service, listener) => follow(serviceFollowers, { service, listener }),
    latest(service, listener) {
      round++;
      return follow(serviceFollowers, { service, listener, latest: true });
    },
    async history(service, field, { span = 3600000, thing } = {}) {
      const query = new URLSearchParams({ field, span: `${Math.round(span)}`, ...(thing && { by: thing.field, thing: thing.name }) });
      /** @type {Curve} */
      const curve = await request("GET", `history/${encodeURIComponent(service)}?${query}`);
      return toBrowserClock(curve, curve.to);
    },
    show: {
      follow(listener, { brief = false } = {}) {
        round++;
        return follow(showFollowers, { listener, brief });
      },
      send: (index, value = "") => request("POST", `show/${index}`, encodeJson({ revision, value: String(value) })),
      sendFor: (index, thing, item, value = "") => request("POST", `show/${index}`, encodeJson({ revision, thing, item, value: String(value) })),
      async lookUp(index, fields = {}, { csv = false } = {}) {
        const { flow } = await request("POST", `lookup/${index}`, encodeJson({ revision, fields, csv }));
        // A statement may take 25 s, and may first have to wait for another browser's statement.
        const answer = await awaitAnswer(flow, 60000);
        return { columns: [], rows: [], more: false, error: "", ...answer?.metadata, file: answer?.files[0] };
      },
      trend: (question) => request("GET", withQuery("trend", question)),
      alarms: ({ thing = "", from = 0, to = 0 } = {}) => request("GET", `alarms?${new URLSearchParams({ thing, from: `${from}`, to: `${to}` })}`),
      async tags(machine) {
        const found = await request("GET", withQuery("tags", machine));
        return toBrowserClock(found, found.now);
      },
      seen: async (ids) => void (await request("POST", "seen", encodeJson(ids))),
      shelve: async (id, minutes, reason) => void (await request("POST", "shelve", encodeJson({ id, minutes, reason }))),
      forget: async (index, thing) => void (await request("POST", `forget/${index}`, encodeJson({ revision, thing }))),
    },
    static: {
      read: (topic) => request("GET", `static/${encodeURIComponent(topic)}`),
      keep: (topic, metadata) => writeStatic("POST", topic, metadata),
      set: (topic, metadata) => writeStatic("PUT", topic, metadata),
      delete: async (topic, id) => void (await request("DELETE", `static/${encodeURIComponent(topic)}?id=${encodeURIComponent(id)}`)),
      follow(topic, listener) {
        round++; // Makes AION resend all lists, even one that another listener already has.
        return follow(topicFollowers, { topic, listener });
      },
    },
    get status() {
      return status;
    },
    onStatus(listener) {
      statusListeners.add(listener);
      listener(status);
      return () => void statusListeners.delete(listener);
    },
    age: () => (status.online && !status.missed && !isTimedOut() ? 0 : Date.now() - upToDateAt),
    async signOut() {
      await request("POST", "sign-out");
      location.reload();
    },
    close() {
      clearInterval(healthTimer);
      events.forEach(([name, listener]) => globalThis.document?.removeEventListener(name, listener, true));
      clearTimeout(startTimeout);
      markStarted();
      closeSocket();
      updateStatus("offline");
    },
  };
}

export { connect, PageError };

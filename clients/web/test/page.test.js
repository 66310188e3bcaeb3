// Tests the browser client for users' own web pages against a scripted server. A kanban is a microservice's message, and a flow
// is a request's trace. Over a WebSocket, the client says what it wants (services, flows, topics), and the server pushes
// messages with increasing positions. UserPagesTest in system-tests checks that AION uses the same messages.
import assert from "node:assert/strict";
import { on, once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import test from "node:test";
import { gzipSync } from "node:zlib";
import { act, createElement } from "react";
import renderer from "react-test-renderer";
import { WebSocket, WebSocketServer } from "ws";
import { connect } from "../src/page.js";
import { useLatest, useStatic, useStatus } from "../src/useAion.js";

// The server's status message, which brings the client online.
const state = (position, problem = "") => ({ type: "state", position, state: { user: "", maxSize: 1000, problem, detail: "" } });
const kanban = (position, service, more) => ({ type: "kanban", position, age: 0, gap: false, kanban: { id: `k${position}`, service }, ...more });
const next = (subscribe) => new Promise((resolve) => subscribe(resolve));

/** Creates a page and its server. `answer` receives each HTTP request and returns its status and body. */
async function startPage(t, answer = () => [200, { flow: "f" }], { hash = "", sentences } = {}) {
  const server = createServer(async (request, response) => {
    let body = "";
    for await (const chunk of request) body += chunk;
    const [status, json] = answer(request, body);
    response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(json));
  });
  const sockets = new WebSocketServer({ server });
  sockets.on("connection", (socket) => socket.on("message", (text) => sockets.emit("wanted", JSON.parse(text), socket)));
  const messages = on(sockets, "wanted");
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin = `http://127.0.0.1:${server.address().port}`;
  const stored = new Map();
  const browser = {
    WebSocket,
    location: { origin, pathname: "/desk", search: "", hash, assign: (url) => server.emit("left", url), reload: () => server.emit("reloaded") },
    history: { replaceState: (_state, _title, url) => (location.hash = new URL(url, origin).hash) },
    localStorage: { getItem: (key) => stored.get(key), setItem: (key, value) => stored.set(key, value) },
  };
  for (const [name, value] of Object.entries(browser)) Object.defineProperty(globalThis, name, { value, configurable: true });
  const page = connect({ sentences });
  const stop = () => {
    sockets.clients.forEach((socket) => socket.terminate());
    server.close().closeAllConnections();
  };
  t.after(() => (page.close(), stop()));
  /** Returns the page's next message that matches, with its socket and a function `say` that replies. */
  async function wanted(fits = () => true) {
    for (;;) {
      const [message, socket] = (await messages.next()).value;
      if (fits(message)) return { ...message, socket, say: (...all) => socket.send(JSON.stringify(all)) };
    }
  }
  return { page, server, wanted, stop };
}

test("the package has at most 8 KB compressed", () => {
  const sources = ["page.js", "useAion.js"].map((name) => readFileSync(new URL(`../src/${name}`, import.meta.url)));
  assert.ok(gzipSync(Buffer.concat(sources)).length <= 8000);
});

test("only a brief listener receives a screen that omits alarms", async (t) => {
  const { page, wanted } = await startPage(t);
  const [brief, full] = [[], []];
  const show = (content) => ({ type: "show", now: 0, show: content });
  page.show.follow(({ title }) => brief.push(title), { brief: true });
  assert.equal((await wanted((message) => message.show)).allAlarms, false);
  const received = next((resolve) => page.show.follow(({ title }) => resolve(full.push(title))));
  (await wanted(({ allAlarms }) => allAlarms)).say(show({ title: "short", omittedUnseen: 0 }), show({ title: "all" }));
  await received;
  assert.deepEqual({ brief, full }, { brief: ["short", "all"], full: ["all"] });
});

test("ask sends its files, and receives its answer after a reconnect", async (t) => {
  const calls = [];
  const { page, wanted } = await startPage(t, (request, body) => (calls.push(request.url, body), [200, { flow: "f" }]));
  (await wanted()).say(state(5));
  const answer = page.ask("desk", { a: "ä" }, { files: [new Blob(["abc"], { type: "image/png" })], from: "end" });
  // The server drops the connection while the page waits for flow "f". It answers on the new one, with an age of 60 s.
  (await wanted(({ flows }) => flows.includes("f"))).socket.terminate();
  (await wanted(({ flows }) => flows.includes("f"))).say({ type: "answer", flow: "f", age: 60000, kanban: { id: "end" } });
  assert.equal((await answer).id, "end");
  assert.ok((await answer).at <= Date.now() - 60000);
  assert.deepEqual(calls, ["/aion/send/desk?number=1&ask=end", '{"metadata":{"a":"ä"},"files":[{"name":"file.png","size":3}]}\nabc']);
  // The page then unsubscribes from the flow.
  await wanted(({ flows }) => flows.length === 0);
});

test("the client reports a lost connection, and resumes after the last kanban", async (t) => {
  const { page, wanted } = await startPage(t);
  const [seen, statuses] = [[], []];
  page.follow("camera", ({ id, gap }) => seen.push([id, gap]));
  page.onStatus(({ online, message }) => statuses.push([online, message]));
  const first = await wanted();
  first.say(state(5), kanban(6, "camera"), kanban(7, "other"));
  first.socket.close();
  const second = await wanted(({ position }) => position > 0);
  assert.deepEqual([second.position, second.services, page.age() > 0], [7, ["camera"], true]);
  // `gap` says that kanban before this one were missed. `page.age()` is how stale the data are, and 0 while online.
  second.say(state(8), kanban(9, "camera", { gap: true }));
  await next((resolve) => page.follow("camera", resolve));
  assert.deepEqual(seen, [["k6", false], ["k9", true]]);
  assert.deepEqual(statuses, [[false, ""], [true, ""], [false, "There is no connection at the moment."], [true, ""]]);
  assert.equal(page.age(), 0);
});

test("a long whole number keeps its digits", async (t) => {
  const { page, wanted } = await startPage(t);
  const got = next((resolve) => page.follow("scanner", resolve));
  const metadata = String.raw`{"code": 340123450000000017, "safe": -9007199254740991, "sum": 0.30000000000000004, "text": "\" 340123450000000017"}`;
  (await wanted()).socket.send(`[{"type": "kanban", "age": 0, "kanban": {"service": "scanner", "metadata": ${metadata}}}]`);
  // Only the integer beyond JavaScript's safe range becomes a string.
  assert.deepEqual((await got).metadata, { ...JSON.parse(metadata), code: "340123450000000017" });
});

test("each failure has a message and a code", async (t) => {
  const answer = (request) => (request.url.includes("static") ? [429, { detail: "maxRate" }] : [200, { flow: "f" }]);
  const { page, wanted, stop } = await startPage(t, answer, { sentences: { busy: "Bitte warten." } });
  (await wanted()).say(state(5));
  await next((resolve) => page.onStatus(({ online }) => online && resolve()));
  await assert.rejects(page.static.set("a", {}), { name: "PageError", code: "busy", message: "Bitte warten.", detail: "maxRate" });
  // With its JSON syntax, this exceeds the `maxSize` of 1000 in `state`.
  await assert.rejects(page.send("desk", { text: "x".repeat(1000) }), { code: "tooLarge", message: "This is too large to send." });
  await assert.rejects(page.ask("desk", {}, { timeout: 1 }), { code: "timeout", detail: /aionctl trace f/ });
  stop();
  await assert.rejects(page.send("desk"), { code: "offline" });
});

test("the client removes its session from the URL, and redirects to the sign-in when the session ends", async (t) => {
  const { server, wanted } = await startPage(t, undefined, { hash: "#aion-session=s-1#list" });
  const { session, socket } = await wanted();
  assert.deepEqual([session, location.hash], ["s-1", "#list"]);
  // The close code for an ended session.
  socket.close(4401);
  assert.deepEqual(await once(server, "left"), ["/aion/sign-in?back=%2Fdesk%23list"]);
});

test("latest() starts with the newest earlier kanban, follow() does not, and neither gets a kanban twice", async (t) => {
  const { page, wanted } = await startPage(t);
  const [states, events] = [[], []];
  page.latest("door", ({ id }) => states.push(id));
  page.follow("door", ({ id }) => events.push(id));
  const { latest, say } = await wanted();
  assert.deepEqual(latest, ["door"]);
  say({ ...kanban(4, "door"), type: "latest", position: undefined }, kanban(6, "door"), kanban(6, "door", { gap: true }), kanban(7, "door"));
  await next((resolve) => page.follow("door", ({ id }) => id === "k7" && resolve()));
  assert.deepEqual([states, events], [["k4", "k6", "k7"], ["k6", "k7"]]);
});

test("data count as stale after a sleep, and while kanban may have been missed", async (t) => {
  const { page, wanted } = await startPage(t);
  const first = await wanted();
  first.say(state(5));
  await next((resolve) => page.onStatus(({ online }) => online && resolve()));
  // The computer wakes up an hour later, and the page reconnects.
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() + 3600000 });
  assert.ok(page.age() >= 3600000);
  const { say } = await wanted(({ position }) => position === 5);
  // The server reports that the client may have missed kanban.
  say({ ...state(-9), state: { ...state(0).state, missed: true } });
  await next((resolve) => page.onStatus(({ missed }) => missed && resolve()));
  assert.ok(page.status.online && page.age() >= 3600000);
});

test("the client reloads when the page's version changes", async (t) => {
  const { wanted, server } = await startPage(t);
  (await wanted()).say(...["a", "b"].map((version) => ({ ...state(5), state: { ...state(0).state, version } })));
  await once(server, "reloaded");
});

test("history times are converted to the browser's clock", async (t) => {
  const curve = { from: 0, to: 60000, step: 5000, points: [{ at: 55000, min: 1, mean: 2, max: 3, gap: false }] };
  const { page, wanted } = await startPage(t, ({ url }) => (url === "/aion/history/press?field=a%26b&span=60000" ? [200, curve] : [404, {}]));
  (await wanted()).say(state(5));
  const before = Date.now();
  const { to, points } = await page.history("press", "a&b", { span: 60000 });
  assert.ok(to >= before);
  assert.deepEqual(points, [{ at: to - 5000, min: 1, mean: 2, max: 3, gap: false }]);
});

test("hooks render incoming data, and drop the data of a topic that they have left", async (t) => {
  globalThis.IS_REACT_ACT_ENVIRONMENT = true;
  const { page, wanted } = await startPage(t);
  const Screen = ({ topic }) => JSON.stringify([useStatus(page).online, useLatest(page, "camera")?.id, useStatic(page, topic)]);
  let screen;
  await act(async () => (screen = renderer.create(createElement(Screen, { topic: "a" }))));
  const { say } = await wanted(({ topics }) => topics.includes("a"));
  await act(() => {
    say(state(5), { type: "static", topic: "a", entries: [] }, kanban(6, "camera"));
    return next((resolve) => page.follow("camera", resolve));
  });
  assert.equal(screen.toJSON(), '[true,"k6",[]]');
  await act(async () => screen.update(createElement(Screen, { topic: "b" })));
  assert.equal(screen.toJSON(), '[true,"k6",null]');
  await wanted(({ topics }) => topics.join() === "b");
  await act(async () => screen.unmount());
});

/* global aion, AionCamera */
const CAMERA_PORT = 8102;
const IDLE_MS = 30000; // without movement or touch for this long, the desk returns to its welcome screen
const ANSWER_TIMEOUT_MS = 120000; // after this long, the visitor is told that nobody answers
const DOUBLE_TAP_MS = 1000; // for this long after a screen change, a tap on the same spot is ignored
const SAME_SPOT_PX = 40;
const CAMERA_NOTICE = "The camera notices visitors, and recognises those who have asked for that. No picture is kept.";
const VISIT_TEXTS = {
  calling: (name) => [`Calling ${name}`, "One moment, please."],
  coming: (name) => [`${name} is coming`, "Please wait here."],
  wait: (name) => ["Please take a seat", `${name} will be with you in a few minutes.`],
  away: (name) => [`${name} can't see you today`, "We are sorry. Please choose somebody else, or come another day."],
  unanswered: (name) => [`${name} does not answer`, "Please choose somebody else."],
};

const page = aion.connect();
const $ = (selector) => document.querySelector(selector);
const newestMetadata = (entries) => entries[entries.length - 1]?.metadata ?? {};
let visit = {};
let answer = {};
let unansweredVisitId, shownSection, timer, isSending, sectionChangedAt, lastTap;

/** Shows one section. Calls `onTimeout` after `timeoutMs`, unless `showSection` is called again first. */
function showSection(id, onTimeout, timeoutMs) {
  for (const section of document.querySelectorAll("section")) section.hidden = section.id !== id;
  if (id !== shownSection || id === "visit") $(`#${id} h1`).focus();
  if (id !== shownSection) {
    sectionChangedAt = Date.now();
    // The next visitor must not see the previous visitor's input or messages.
    $("form").reset();
    $("#note").textContent = "";
  }
  shownSection = id;
  clearTimeout(timer);
  if (onTimeout) timer = setTimeout(onTimeout, timeoutMs);
}

function offerPeople() {
  if (!visit.id) showSection("choose", () => showSection("welcome"), IDLE_MS);
}

/** Restarts the idle timeout, because a visitor is present. */
function restartIdleTimer() {
  if (shownSection === "remember") showSection(shownSection, () => showSection("welcome"), IDLE_MS);
  else offerPeople();
}

function showVisit() {
  if (!visit.id) return shownSection === "visit" && showSection("welcome");
  const isAnswered = answer.visit === visit.id && answer.answer in VISIT_TEXTS;
  const state = isAnswered ? answer.answer : unansweredVisitId === visit.id ? "unanswered" : "calling";
  [$("#visit h1").textContent, $("#visit p").textContent] = VISIT_TEXTS[state](visit.name);
  $("#visit").dataset.state = state;
  $("#end").textContent = state === "calling" ? "Cancel" : "Done";
  if (state === "calling") showSection("visit", markUnanswered, ANSWER_TIMEOUT_MS);
  else showSection("visit", () => updateVisit({}).then(showVisit), IDLE_MS);
}

function markUnanswered() {
  unansweredVisitId = visit.id;
  showVisit();
}

/** Starts or ends a visit. The screen shows the visit that AION stores as a static kanban, so a reload and other tabs show the same. */
const updateVisit = (metadata) => ask("reception", metadata);

/**
 * Sends a request, and resolves with the reply's metadata. On failure, shows the error and resolves with undefined. While another request
 * is pending, sends nothing and resolves with undefined.
 */
async function ask(service, metadata) {
  if (isSending) return;
  isSending = true;
  try {
    const reply = await page.ask(service, metadata, { from: service, timeout: 10000 });
    $("#problem").textContent = "";
    return reply?.metadata;
  } catch (error) {
    $("#problem").textContent = error.message;
  } finally {
    isSending = false;
  }
}

/**
 * Keeps the second tap of a double tap from pressing a button on the next screen. Just after a screen change, the Cancel/Done button
 * (`#end`) ignores every tap, even on another spot.
 */
function ignoreDoubleTap(event) {
  if (event.detail === 0) return; // triggered by the keyboard
  const sameSpot = lastTap && Math.hypot(event.clientX - lastTap.clientX, event.clientY - lastTap.clientY) < SAME_SPOT_PX;
  if (Date.now() - sectionChangedAt < DOUBLE_TAP_MS && (sameSpot || event.target.id === "end")) event.stopPropagation();
  lastTap = event;
}

function personButton({ name, role }) {
  const button = $("template").content.firstElementChild.cloneNode(true);
  button.querySelector(".initials").textContent = name.split(" ", 2).map(([first]) => first).join("");
  button.querySelector("strong").textContent = name;
  button.querySelector("small").textContent = role;
  button.onclick = () => updateVisit({ name });
  return button;
}

/** Loads the camera script, and retries until its microservice has started. The desk works without it meanwhile. */
function startCamera() {
  const script = document.createElement("script");
  script.src = `//${location.hostname}:${CAMERA_PORT}/aion-camera.js`;
  script.onerror = () => {
    script.remove();
    setTimeout(startCamera, 5000);
  };
  script.onload = () =>
    AionCamera.send({
      token: new URLSearchParams(location.search).get("token"),
      onStatus: (sentence, state) => ($("#camera").textContent = state === "sending" ? CAMERA_NOTICE : sentence),
    });
  document.head.append(script);
}

document.addEventListener("click", ignoreDoubleTap, true);
$("#begin").onclick = offerPeople;
for (const section of [$("#choose"), $("#remember")]) section.onkeydown = section.onpointerdown = restartIdleTimer;
$("#end").onclick = () => updateVisit({});
page.follow("notice", ({ metadata }) => metadata.noticed && restartIdleTimer());
page.static.follow("people", (entries) => {
  $("#people").textContent = "";
  $("#people").append(...(newestMetadata(entries).people ?? []).map(personButton));
});
page.static.follow("visit", (entries) => {
  visit = newestMetadata(entries);
  showVisit();
});
page.static.follow("answer", (entries) => {
  answer = newestMetadata(entries);
  showVisit();
});
page.onStatus(({ message }) => ($("#problem").textContent = message));
startCamera();

// Greets known guests, and asks other visitors whether the desk may remember them. Requires desk.js.
/* global $, ask, newestMetadata, offerPeople, page, restartIdleTimer, showSection */
const GREETING_MS = 15000; // longer than the interval at which the microservice `guests` repeats a greeting
const REFUSALS = {
  "no face": "Please come closer, look at the camera, and agree again.",
  "several faces": "The camera sees several people. Please stand before it alone, and agree again.",
  "no consent": "The text has just changed. Please read it, and agree again.",
  "no name": "Please write your name.",
  unavailable: "This desk can't remember anybody at the moment.",
};
let guest, consent, greetingTimer;

function greet(name) {
  if (guest && name !== guest) $("#note").textContent = "";
  guest = name;
  $("#greeting").textContent = guest ? `Welcome back, ${guest}` : "";
  $("#forget").hidden = !guest;
  $("#offer").hidden = Boolean(guest) || !consent;
}

async function remember(event) {
  event.preventDefault();
  const reply = await ask("guests", { guest: $("input").value.trim().replace(/\s+/g, " "), consent });
  if (reply?.refused) $("#problem").textContent = REFUSALS[reply.refused];
  if (!reply?.remembered) return;
  offerPeople();
  $("#note").textContent = "Thank you. This desk now remembers you.";
}

async function forget() {
  if (!(await ask("guests", { guest, forget: true }))?.forgotten) return;
  greet();
  $("#note").textContent = "This desk has forgotten your face.";
}

$("#offer").onclick = () => {
  showSection("remember");
  restartIdleTimer();
};
$("#decline").onclick = () => {
  $("#problem").textContent = "";
  offerPeople();
};
$("form").onsubmit = remember;
$("#forget").onclick = forget;
page.follow("guests", ({ connectionKey, metadata }) => {
  if (connectionKey !== "greeting") return;
  greet(metadata.guest);
  clearTimeout(greetingTimer);
  greetingTimer = setTimeout(greet, GREETING_MS);
  if (guest) restartIdleTimer();
});
page.static.follow("consent", (entries) => {
  consent = $("#consent").textContent = newestMetadata(entries).text;
  greet(guest);
});

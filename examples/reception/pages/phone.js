/* global aion */
const page = aion.connect();
const $ = (selector) => document.querySelector(selector);
const newestMetadata = (entries) => entries[entries.length - 1]?.metadata ?? {};
const buttons = [...$("#answers").children];
let visit = {};
let answer = {};

function render() {
  const currentAnswer = visit.id && answer.visit === visit.id ? answer.answer : "";
  $("h1").textContent = visit.id ? `A visitor for ${visit.name}` : "Nobody is waiting";
  $("#hint").textContent = !visit.id ? "This page changes when a visitor comes." : currentAnswer ? "The desk shows your answer." : "What should the desk say?";
  $("#answers").hidden = !visit.id;
  for (const button of buttons) button.setAttribute("aria-pressed", button.value === currentAnswer);
}

for (const button of buttons) {
  button.onclick = () =>
    page.static.set("answer", { visit: visit.id, answer: button.value }).then(
      () => ($("#problem").textContent = ""),
      (error) => ($("#problem").textContent = error.message),
    );
}
page.static.follow("visit", (entries) => {
  visit = newestMetadata(entries);
  render();
});
page.static.follow("answer", (entries) => {
  answer = newestMetadata(entries);
  render();
});
page.onStatus(({ message }) => ($("#problem").textContent = message));

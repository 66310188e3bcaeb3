const { expect, test } = require("@playwright/test");
const { FIRST_START, PHONE, api, framesPass, looksRight, neverIdle, openDesk, says } = require("./desk.cjs");

const PASSWORD = "correct horse";

async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

async function signIn(phone) {
  await phone.goto(PHONE);
  await phone.getByLabel("Name").fill("anna");
  await phone.getByLabel("Password").fill(PASSWORD);
  await press(phone, "Enter");
  await says(phone, "Nobody is waiting");
}

test.beforeAll(async () => {
  expect((await api("users/anna", { method: "PUT", body: JSON.stringify({ role: "screen", password: PASSWORD }) })).status).toBe(200);
});

test("a visit can be completed by keyboard, without camera permission", async ({ page: desk, browser }) => {
  await neverIdle(desk);
  await desk.context().grantPermissions(["geolocation"]); // denies all others
  await openDesk(desk);
  const phone = await browser.newPage();
  await signIn(phone);
  await expect(desk.getByRole("status")).toContainText("is blocked", FIRST_START);
  await looksRight(desk, "welcome");

  await press(desk, "Tab", "Enter");
  await says(desk, "Whom would you like to see?");
  await looksRight(desk, "choose");
  await press(desk, "Tab", "Tab", "Enter");
  await says(desk, "Calling Kenji Sato");
  await looksRight(desk, "calling");
  await expect.poll(async () => (await api("kanban?service=inbox")).text()).toContain(`Kenji Sato, a visitor is waiting for you. Answer at ${PHONE}`);

  await says(phone, "A visitor for Kenji Sato");
  await press(phone, "Tab", "Enter");
  await says(desk, "Kenji Sato is coming");
  await expect(phone.getByRole("button", { pressed: true })).toHaveText("I am coming");
  await looksRight(desk, "coming");
  await looksRight(phone, "phone");

  await press(phone, "Tab", "Tab", "Enter");
  await says(desk, "Kenji Sato can't see you today");
  await looksRight(desk, "away");
  await desk.reload();
  await says(desk, "Kenji Sato can't see you today");
  await press(desk, "Tab", "Enter");
  await says(desk, "Welcome");
  await says(phone, "Nobody is waiting");
  await phone.close();
});

test("the camera notices a visitor", async ({ page: desk }) => {
  // Replaces Chromium's fake camera, whose picture always moves.
  await desk.addInitScript(() => {
    const pen = Object.assign(document.createElement("canvas"), { width: 320, height: 240 }).getContext("2d");
    setInterval(() => {
      pen.fillStyle = "#ccc";
      pen.fillRect(0, 0, 320, 240);
      pen.fillStyle = "#333";
      if (window.visitor) pen.fillRect(Math.random() * 220, 40, 100, 200);
    }, 100);
    navigator.mediaDevices.getUserMedia = async () => pen.canvas.captureStream();
  });
  await openDesk(desk);
  await framesPass(desk);
  await expect(desk.getByRole("status")).toContainText("No picture is kept");
  await says(desk, "Welcome");
  await desk.evaluate(() => (window.visitor = true));
  await says(desk, "Whom would you like to see?");
});

test("the desk reports an unanswered call and returns to the welcome screen", async ({ page: desk }) => {
  const sent = [];
  desk.on("request", (request) => request.url().includes("/aion/send/") && sent.push(request.url()));
  await desk.clock.install();
  await openDesk(desk);
  await desk.getByRole("button", { name: "I am here" }).click();
  await desk.clock.fastForward("00:02");
  // Freezes the clock, so that the next tap counts as a double tap even on a slow machine.
  await desk.clock.setFixedTime(Date.now() + 60_000);
  await desk.getByRole("button", { name: "Anna Berg" }).click();
  await says(desk, "Calling Anna Berg");
  await desk.getByRole("button", { name: "Cancel" }).click();
  await desk.clock.fastForward("02:00");
  await says(desk, "Anna Berg does not answer");
  expect(sent, "a double tap does not end the visit").toHaveLength(1);
  await desk.clock.fastForward("00:30");
  await says(desk, "Welcome");
});

test("the desk reports a lost network and an old browser, and recovers from the lost network", async ({ page: desk }) => {
  let [connected, socket] = [true, undefined];
  await desk.routeWebSocket("**/aion/socket", (route) => (connected ? (socket = route).connectToServer() : route.close()));
  await openDesk(desk);
  connected = false;
  await socket.close();
  await expect(desk.locator("#problem")).toHaveText("There is no connection at the moment.");
  connected = true;
  await expect(desk.locator("#problem")).toBeEmpty();

  await desk.route("**/aion/page.js", (route) => route.fulfill({ contentType: "text/javascript", body: "syntax of the future" }));
  await desk.reload();
  await expect(desk.locator("#problem")).toContainText("This browser is too old");
});

test("the public desk can't answer calls or read mail addresses", async ({ page: desk }) => {
  await openDesk(desk);
  expect(await desk.evaluate(() => window.aion.connect().static.set("answer", {}).catch(({ code }) => code))).toBe("forbidden");
  const people = JSON.stringify(await desk.evaluate(() => window.aion.connect().static.read("people")));
  expect(people).toContain("Anna Berg");
  expect(people).not.toContain("@");
});

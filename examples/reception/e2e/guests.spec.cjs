const { execFileSync } = require("node:child_process");
const { existsSync, readFileSync, readdirSync } = require("node:fs");
const { expect, test } = require("@playwright/test");
const { FIRST_START, api, framesPass, looksRight, neverIdle, openDesk, says } = require("./desk.cjs");

const FOLDER = `${process.env.AION_HOME}/Data/guests_1/faces`;
const FIRST = "First <b>Guest</b>";
const kept = () => (existsSync(FOLDER) ? readdirSync(FOLDER) : []).map((name) => JSON.parse(readFileSync(`${FOLDER}/${name}`)));
const text = async (path) => (await api(path)).text();
const button = (desk, name) => desk.getByRole("button", { name });

/** Opens the desk with a fake camera that shows the pictures passed to `stand`. */
async function openWithCamera(desk) {
  await neverIdle(desk);
  await desk.addInitScript(() => {
    const pen = Object.assign(document.createElement("canvas"), { width: 480, height: 360 }).getContext("2d");
    window.people = [];
    window.draw = () => {
      pen.fillStyle = "#555";
      pen.fillRect(0, 0, 480, 360);
      window.people.forEach((picture, place) => pen.drawImage(picture, 40 + 220 * place, 70, 184, 224));
    };
    setInterval(window.draw, 100);
    navigator.mediaDevices.getUserMedia = async () => pen.canvas.captureStream();
  });
  await openDesk(desk);
  await expect(desk.getByRole("status")).toContainText("No picture is kept", FIRST_START);
}

/** Shows these pictures to the camera, and waits until `guests` has handled several frames of them. */
async function stand(desk, ...names) {
  const files = names.map((name) => readFileSync(`${__dirname}/faces/${name}.jpg`, "base64"));
  await desk.evaluate(async (files) => {
    window.people = await Promise.all(files.map(async (file) => createImageBitmap(new Blob([Uint8Array.from(atob(file), (one) => one.charCodeAt(0))]))));
    window.draw();
  }, files);
  await framesPass(desk);
}

async function agree(desk, name) {
  await desk.getByLabel("Your name").fill(name);
  await desk.keyboard.press("Enter");
}

/** Activates a button by keyboard, which the guard against double taps does not delay. */
const activate = (desk, name) => button(desk, name).press("Enter");

test.skip(!process.env.DLIB_PYTHON, "needs dlib");

test("only a guest who has agreed is greeted, until erase person", async ({ page: desk }) => {
  test.slow();
  const greeting = desk.locator("#greeting");
  await openWithCamera(desk);
  await stand(desk, "s1-1");
  await says(desk, "Whom would you like to see?");
  await expect(button(desk, "Greet me by name")).toBeVisible(FIRST_START);
  await activate(desk, "Greet me by name");
  await expect(desk.locator("#consent")).toContainText("for 90 days");
  await looksRight(desk, "remember");

  await test.step("without consent nothing is kept", async () => {
    await desk.getByLabel("Your name").fill("Declining Guest");
    await activate(desk, "No, thank you");
    const answer = await desk.evaluate(() => window.aion.connect().ask("guests", { guest: "Unasked Guest", consent: true }));
    expect(answer.metadata).toEqual({ refused: "no consent" });
    await activate(desk, "Greet me by name");
    await expect(desk.getByLabel("Your name")).toHaveValue("");
    await stand(desk, "s1-1", "s5-1");
    await agree(desk, FIRST);
    await expect(desk.locator("#problem")).toContainText("sees several people");
    await stand(desk);
    await agree(desk, FIRST);
    await expect(desk.locator("#problem")).toContainText("Please come closer");
    expect(kept()).toEqual([]);
    expect(await text("static/guests")).toBe("[]");
    expect(await text("kanban?service=notice&limit=5")).toContain('"in":"file"');
  });

  await test.step("another picture of the guest is greeted, and another person is not", async () => {
    await stand(desk, "s1-1");
    await agree(desk, ` ${FIRST} `);
    await expect(desk.locator("#note")).toContainText("now remembers you");
    expect(kept()).toMatchObject([{ guest: FIRST, consent: await desk.locator("#consent").textContent() }]);
    await stand(desk, "s5-1");
    await expect(greeting).toBeEmpty();
    await stand(desk, "s1-3");
    await expect(greeting).toHaveText(`Welcome back, ${FIRST}`);
    await looksRight(desk, "greeting");
  });

  await test.step("a second guest agrees", async () => {
    await stand(desk, "s5-1");
    await activate(desk, "Greet me by name");
    await agree(desk, "Second Guest");
    await stand(desk, "s5-3");
    await expect(greeting).toHaveText("Welcome back, Second Guest");
  });

  await test.step("erase person removes the first guest alone", async () => {
    const log = async () => (await text("kanban?service=guests&limit=500")) + (await text("static/guests"));
    expect(await log()).toContain("First ");
    execFileSync(`${__dirname}/../../../scripts/aionctl`, ["erase", "person", "--yes", FIRST], { stdio: "inherit" });
    await expect.poll(() => kept().map(({ guest }) => guest)).toEqual(["Second Guest"]);
    await expect.poll(log).not.toContain("First ");
    await stand(desk, "s1-3");
    await expect(greeting).toBeEmpty();
  });

  await test.step("the second guest withdraws at the desk", async () => {
    await stand(desk, "s5-3");
    await activate(desk, "Forget me");
    await expect(desk.locator("#note")).toContainText("has forgotten your face");
    expect([kept(), await text("static/guests")]).toEqual([[], "[]"]);
    await stand(desk, "s5-3");
    await expect(greeting).toBeEmpty();
  });

  // Otherwise `notice` would mistake the first frame of the next test for motion.
  await stand(desk);
});

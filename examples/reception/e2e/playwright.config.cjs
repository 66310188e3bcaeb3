const { existsSync } = require("node:fs");

const executablePath = process.env.CHROMIUM ?? "/usr/bin/chromium";

module.exports = {
  // All tests share one desk.
  workers: 1,
  timeout: 180_000,
  expect: { timeout: 30_000 },
  reporter: "list",
  use: { launchOptions: { args: ["--use-fake-device-for-media-stream"], ...(existsSync(executablePath) && { executablePath }) } },
};

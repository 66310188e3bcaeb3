import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** A running AION, for `npm run dev`. Its services share this address where they run in one process. */
const aion = process.env.AION_URL ?? "http://127.0.0.1:11080";

const proxy = { "/api": { target: aion, changeOrigin: true } };

export default defineConfig({
  // Relative, so that the page also works below a path prefix of a reverse proxy.
  base: "./",
  // Screens use the client that users get for their own pages.
  resolve: { alias: { "@aion/page": fileURLToPath(new URL("../clients/web/src/page.js", import.meta.url)) } },
  build: {
    rollupOptions: { input: ["index.html", "screen.html"] },
    target: "es2022",
    // A data: address would need an exception in the Content-Security-Policy.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
  },
  server: { host: "127.0.0.1", proxy },
  // As avis-backend serves it: the policy shows what would break there.
  preview: { host: "127.0.0.1", proxy, headers: { "Content-Security-Policy": "default-src 'self'" } },
  // Some tests import modules, which takes seconds on a busy machine.
  test: { include: ["src/**/*.test.ts"], testTimeout: 60_000 },
});

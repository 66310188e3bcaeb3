import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** The AION that `npm run dev` proxies to. Its services share this address when they run in one process. */
const aionUrl = process.env.AION_URL ?? "http://127.0.0.1:11080";

const proxy = { "/api": { target: aionUrl, changeOrigin: true } };

export default defineConfig({
  // Use relative URLs, so that the page also works under a reverse proxy's path prefix.
  base: "./",
  // Screens (the dashboards that AION generates) use the same web client that users get for their own pages.
  resolve: { alias: { "@aion/page": fileURLToPath(new URL("../clients/web/src/page.js", import.meta.url)) } },
  build: {
    rollupOptions: { input: ["index.html", "screen.html"] },
    target: "es2022",
    // Don't inline assets: data URLs would need an exception in the Content-Security-Policy.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
  },
  server: { host: "127.0.0.1", proxy },
  // Send a Content-Security-Policy as avis-backend does, so that violations show up in the preview.
  preview: { host: "127.0.0.1", proxy, headers: { "Content-Security-Policy": "default-src 'self'" } },
  // Some tests import modules, which takes seconds on a busy machine.
  test: { include: ["src/**/*.test.ts"], testTimeout: 60_000 },
});

// A static host like the ones the page is published on: gzip, no rewriting, everything under a sub-path.
// It records every request, so that a test can check what was requested.

import { createServer } from "node:http";
import { access, readFile } from "node:fs/promises";
import { extname, join, normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

export const DIST = process.env.SYNOD_SITE ? join(process.env.SYNOD_SITE, "/") : fileURLToPath(new URL("../../dist/", import.meta.url));

const TYPES = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".wasm": "application/wasm",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".txt": "text/plain; charset=utf-8",
  ".woff2": "font/woff2",
};

/** Serves the built site at a sub-path, to prove that every address in it is relative. */
export async function serve({ folder = DIST, base = "/a/b/", gzipLevel = 9, port = 0 } = {}) {
  await access(join(folder, "index.html")).catch(() => {
    throw new Error("There is no built page in dist/. Type: cargo xtask build");
  });
  const requests = [];
  const compressed = new Map();
  const server = createServer(async (request, response) => {
    const path = new URL(request.url, "http://host").pathname;
    requests.push(path);
    const name = path.startsWith(base) ? normalize(path.slice(base.length)) || "." : null;
    const file = name === null || name.startsWith("..") ? null : name === "." ? "index.html" : name.replace(/\/$/, "/index.html");
    try {
      if (file === null) {
        throw new Error("outside the site");
      }
      if (!compressed.has(file)) {
        compressed.set(file, gzipSync(await readFile(join(folder, file)), { level: gzipLevel }));
      }
      response.writeHead(200, {
        "Content-Type": TYPES[extname(file)] ?? "application/octet-stream",
        "Content-Encoding": "gzip",
        "Cache-Control": "max-age=600",
      });
      response.end(compressed.get(file));
    } catch {
      response.writeHead(404, { "Content-Type": "text/plain" });
      response.end("File not found.\n");
    }
  });
  await new Promise((resolve) => server.listen(port, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${server.address().port}${base}`,
    requests,
    close: () => {
      server.closeAllConnections();
      return new Promise((resolve) => server.close(resolve));
    },
  };
}

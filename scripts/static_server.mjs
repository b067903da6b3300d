// Serves one folder at one path of 127.0.0.1 and nothing else. By hand: node scripts/static_server.mjs FOLDER
import { createServer } from "node:http";
import { readFile, stat } from "node:fs/promises";
import { extname, join, resolve, sep } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { gzip } from "node:zlib";

const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".csv": "text/csv; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".md": "text/markdown; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
  ".xml": "application/xml",
};

const COMPRESSIBLE_TYPE = /^text\/|json|xml|wasm/;
/** Only the development build's module is larger, and compressing it takes longer than sending it over loopback. */
const MAX_COMPRESSED_BYTES = 16 << 20;
const ACCEPTS_GZIP = /(^|,)\s*gzip\s*(;\s*q=(?!0(\.0*)?\s*(,|$))|,|$)/i;

/**
 * Resolves to `{ url, close }` once it listens. Port 0 takes any free one; `base` begins and ends with a slash.
 * While `isIncomplete()` is true, a request for a missing file waits for it.
 */
export function serve(folder, { base = "/", port = 0, cache = "no-cache", isIncomplete = () => false } = {}) {
  const server = createServer(async (request, response) => {
    const file = fileFor(folder, base, request.url);
    const read = () => file && readFile(file).catch(() => null);
    let body = await read();
    const isDirectory = async () => file && (await stat(join(file, "index.html")).catch(() => null));
    for (let isWaiting = file && isIncomplete(); !body && isWaiting && !(await isDirectory()); body = await read()) {
      await sleep(200);
      isWaiting = isIncomplete();
    }
    if (!body && (await isDirectory())) {
      // The page's relative links need the trailing slash.
      const { pathname, search } = new URL(request.url, "http://localhost");
      response.writeHead(302, { location: `./${pathname.split("/").at(-1)}/${search}` }).end();
      return;
    }
    if (!body) {
      response.writeHead(404, { "content-type": "text/plain" }).end("File not found.\n");
      return;
    }
    const type = TYPES[extname(file)] ?? "application/octet-stream";
    // With an ETag, several embeds on a page download the app once.
    const etag = `W/"${body.length}-${(await stat(file).catch(() => null))?.ctimeMs}"`;
    const headers = { "content-type": type, "cache-control": cache, etag, vary: "accept-encoding" };
    const compresses = COMPRESSIBLE_TYPE.test(type) && body.length <= MAX_COMPRESSED_BYTES && ACCEPTS_GZIP.test(request.headers["accept-encoding"] ?? "");
    if (request.headers["if-none-match"] === etag) response.writeHead(304, headers).end();
    else if (compresses) response.writeHead(200, { ...headers, "content-encoding": "gzip" }).end(await compress(file, body));
    else response.writeHead(200, headers).end(body);
  });
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, "127.0.0.1", () => {
      const url = `http://127.0.0.1:${server.address().port}${base}`;
      resolve({ url, close: () => new Promise((done) => (server.close(done), server.closeAllConnections())) });
    });
  });
}

const compressed = new Map();

/** Compresses each version of a file once. */
function compress(file, body) {
  if (!compressed.get(file)?.body.equals(body)) compressed.set(file, { body, result: promisify(gzip)(body) });
  return compressed.get(file).result;
}

function fileFor(folder, base, address) {
  let path;
  try {
    path = decodeURIComponent(new URL(address, "http://localhost").pathname);
  } catch {
    return null;
  }
  if (!path.startsWith(base)) return null;
  path = path.slice(base.length);
  if (path === "" || path.endsWith("/")) path += "index.html";
  const file = join(resolve(folder), path);
  return file.startsWith(join(resolve(folder), sep)) ? file : null;
}

/** Serves a folder to whoever started this, and says where. Without a port of their choice it takes 8080, or any free one. */
export async function listen(folder, port = process.env.PORT, options = {}) {
  checkPort(port);
  const taken = (error) => {
    if (error.code === "EACCES") fail(`You don't have permission to use port ${error.port}. Choose one above 1023.`);
    if (error.code !== "EADDRINUSE") throw error;
    if (!port) console.error("\nPort 8080 is already in use, so Conclave is using another one.");
    return port ? fail(`Port ${port} is already in use. Choose another one.`) : serve(folder, options);
  };
  const { url } = await serve(folder, { ...options, port: Number(port || 8080) }).catch(taken);
  console.log(`\nConclave is running at ${url} (press Ctrl+C to stop)`);
}

export function checkPort(port) {
  if (port && (!/^\d{1,5}$/.test(port) || Number(port) > 65535)) fail(`"${port}" is not a valid port. Use a number such as 9000.`);
}

function fail(why) {
  console.error(`\n${why}`);
  process.exit(1);
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) await listen(process.argv[2] ?? "dist");

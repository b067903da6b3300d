// Puts this page, the simulator and one run into a single HTML file that opens from disk. Loaded when it is asked for;
// scripts/offline.mjs makes the same file from a built page.

/** Everything by name: `read(name)` resolves to the bytes of a file of the built page. Resolves to the text of the file. */
export async function assemble(read, fragment) {
  const text = async (name) => new TextDecoder().decode(await read(plain(name)));
  const data = async (name, type) => `data:${type};base64,${base64(await read(plain(name)))}`;
  let page = await text("index.html");
  const boot = page.match(/<script src="[^"]*boot\.js" data-module="([^"]+)" data-wasm="([^"]+)"><\/script>/);
  if (!boot) throw new Error("the page does not start as expected");
  // A translated page loads the program from the parent folder.
  const program = boot[1].replace(/[^/]*$/, "");
  const glue = await text(boot[1]);
  const names = JSON.parse(await text(`${program}chunks.json`));
  const catalogTexts = await catalogs(page, text);
  const modulesFolder = Object.entries(catalogTexts).find(([url]) => url.endsWith("/modules.txt"))[1];
  const readModuleFile = (name) => text(`${program}${modulesFolder}/${name}`);
  const modules = await inlineModules(readModuleFile, `${modulesFolder}/quickjs.wasm`);
  names.push(`${modulesFolder}/quickjs.wasm`);
  const scripts = [];
  const styles = [];
  const script = (code, type = "") => {
    const safe = code.replace(/<\/(script)/gi, "<\\/$1").replace(/<!--/g, "<\\!--");
    scripts.push(safe);
    return `<script${type}>${safe}</script>`;
  };

  page = page.replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, "@policy@");
  page = page.replace(/<link rel="(?:modulepreload|preload|alternate|later(?=" data-styles))"[^>]*>/g, "");
  const put = async (pattern, make) => {
    for (const found of [...page.matchAll(pattern)]) {
      const made = await make(found[1]);
      page = page.replace(found[0], () => made);
    }
  };
  await put(/<link rel="icon" href="([^"]+)"[^>]*>/g, async (name) => `<link rel="icon" href="${await data(name, "image/svg+xml")}">`);
  await put(/<link rel="(?:stylesheet|later)" href="([^"]+)"[^>]*>/g, async (name) => {
    let css = (await text(name)).replace(/<\/style/gi, "");
    for (const [whole, font] of [...css.matchAll(/url\("?([^")]+\.woff2)"?\)/g)])
      css = css.replace(whole, `url(${await data(font, "font/woff2")})`);
    styles.push(css);
    return `<style>${css}</style>`;
  });
  // Learn is included if the file opens on one of its pages. The lab, the log analyzer and the rule book never are.
  const lessons = fragment.startsWith("#/learn") ? await textsOfLearn(text) : {};
  const isWith = Object.keys(lessons).length > 0;
  const texts = { ...lessons, ...catalogTexts, "search-index.json": await text("search-index.json"), licenses: await readModuleFile("LICENSES.txt") };
  texts["figures/index.json"] = await text("figures/index.json");
  const hidden = ['[href^="#/lab"]', '[href="#/logs"]', ...(isWith ? [] : ['[href="#/learn"]', '[href$="part=scorecard"]', ".needs-learn"])];
  const left = `a:is(${hidden}),.learn-cards li:has(${hidden}),.online-only{display:none!important}a.src{pointer-events:none;text-decoration:none}`;
  styles.push(left);
  // For src/ui/pages/learn/scenes/bundled.rs.
  const startTag = `<meta name="offline-start" content="${fragment.replace(/[&"<>]/g, encodeCharacter)}">`;
  page = page.replace("</head>", () => `${startTag}<style>${left}</style></head>`);
  await put(/<script src="([^"]*rescue\.js)"><\/script>/g, async (name) => script(await text(name)));

  const start = `${FILES_FROM_HERE}${modules}${glue.replace(/\bimport\(/g, "offlineImport(")}
const status = document.getElementById("loading-status");
if (!location.hash) location.hash = ${JSON.stringify(fragment).replaceAll("<", "\\u003c")};
__wbg_init({ module_or_path: offlineBytes("wasm") }).catch(
  (error) => { status.textContent = ${JSON.stringify("{{page-wasm-blocked}}")}; console.error(error); },
);`;
  let blocks = "";
  for (const [id, name] of [["wasm", boot[2]], ...names.map((name) => [name, program + name])])
    blocks += `<script type="text/plain" id="${id}">${base64(await read(plain(name)))}</script>\n`;
  blocks += `<script type="application/json" id="texts">${JSON.stringify(texts).replaceAll("<", "\\u003c")}</script>\n`;
  page = page.replace(boot[0], () => blocks + script(start, ' type="module"'));

  const hashes = async (parts) => (await Promise.all(parts.map(hash))).join(" ");
  const policy = [
    "default-src 'none'",
    `script-src ${await hashes(scripts)} 'wasm-unsafe-eval'`,
    `style-src ${await hashes(styles)}`,
    "style-src-attr 'unsafe-inline'",
    "img-src data: blob:",
    "font-src data:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
  return page.replace("@policy@", () => `<meta http-equiv="Content-Security-Policy" content="${policy}">`);
}

/** Every text catalog and `modules.txt`, by URL. */
async function catalogs(page, text) {
  const folder = page.match(/<meta name="catalogs" content="([^"]+)"/)[1];
  const urls = [...JSON.parse(await text(`${folder}/index.json`)), "modules"].map((name) => `${folder}/${name}.txt`);
  return Object.fromEntries(await Promise.all(urls.map(async (url) => [url, await text(url)])));
}

/** Code that defines `offlineImport`, which stands in for importing the bundles of scripts/custom/bundle.mjs. */
async function inlineModules(read, quickJsId) {
  let factories = "";
  for (const name of ["sandbox", "editor", "site_search"]) {
    const [, body, exported] = (await read(`${name}.js`)).match(/^([^]*)export\{([^}]*)\};\s*$/);
    const code = body.replace('fetch(new URL("./quickjs.wasm",import.meta.url))', `offlineFetch("${quickJsId}")`);
    factories += `async ${name}() {\n${code}\nreturn {${exported.replace(/([\w$]+) as ([\w$]+)/g, "$2:$1")}};\n},\n`;
  }
  return `const offlineFactories = {\n${factories}};
const offlineModules = {};
function offlineImport(url) {
  const name = url.match(/(\\w+)\\.js/)[1];
  return (offlineModules[name] ??= offlineFactories[name]());
}
`;
}

/** What the page fetches for Learn, by the names under which it does. */
async function textsOfLearn(text) {
  const texts = {};
  const take = async (name) => (texts[name] = await text(name));
  const LISTS = { lessons: "lessons", interview: "questions", wild: "systems", exercises: "exercises" };
  for (const [folder, list] of Object.entries(LISTS)) {
    const index = JSON.parse(await take(`${folder}/index.json`));
    for (const { id } of index[list]) await take(`${folder}/${id}.json`);
  }
  for (const { id } of JSON.parse(texts["interview/index.json"]).mocks) await take(`designs/${id}.json`);
  for (const name of ["lessons/practice", "lessons/lecture", "lessons/worksheets", "interview/sheet", "interview/trade-off", "incidents/index"]) await take(`${name}.json`);
  // The numbers on the cheat sheet link to runs of an experiment.
  const experiments = [...Object.values(texts).join().matchAll(/#\/play\/\w+\?lab=([\w-]+)/g)].map(([, id]) => id);
  for (const id of new Set(experiments)) await take(`lab/${id}.json`);
  return texts;
}

/** Code that answers `fetch` from the texts and modules inside the page. */
const FILES_FROM_HERE = `const offlineTexts = JSON.parse(document.getElementById("texts").textContent);
function offlineBytes(id) {
  return Uint8Array.from(atob(document.getElementById(id).textContent), (letter) => letter.charCodeAt(0));
}
async function offlineFetch(id) {
  return new Response(offlineBytes(id), { headers: { "content-type": "application/wasm" } });
}
window.fetch = async (url) => {
  if (url instanceof URL) return offlineFetch(url.pathname.split("/").pop());
  return url in offlineTexts ? new Response(offlineTexts[url]) : new Response("", { status: 404 });
};
`;

function plain(name) {
  return name.replace(/^\.\//, "").replace(/^.*\/(?=fonts\/)/, "");
}

function encodeCharacter(character) {
  return `&#${character.charCodeAt(0)};`;
}

function base64(bytes) {
  let letters = "";
  for (let at = 0; at < bytes.length; at += 32768) letters += String.fromCharCode(...bytes.subarray(at, at + 32768));
  return btoa(letters);
}

/** Without a secure connection a browser computes no hash: then inline code is allowed as such. */
async function hash(code) {
  if (!globalThis.crypto?.subtle) return "'unsafe-inline'";
  const sum = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(code));
  return `'sha256-${base64(new Uint8Array(sum))}'`;
}

async function save(root) {
  const read = async (name) => {
    const answer = await fetch(new URL(name, document.baseURI));
    if (!answer.ok) throw new Error(`${name}: ${answer.status}`);
    return new Uint8Array(await answer.arrayBuffer());
  };
  const page = await assemble(read, root.dataset.offline || "#/play/raft");
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([page], { type: "text/html" }));
  link.download = "conclave-offline.html";
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

const root = globalThis.document?.documentElement;
if (root?.hasAttribute("data-offline")) {
  save(root).then(
    () => root.dispatchEvent(new Event("conclave-saved")),
    (error) => {
      console.warn(error);
      root.dispatchEvent(new Event("conclave-not-saved"));
    },
  );
}

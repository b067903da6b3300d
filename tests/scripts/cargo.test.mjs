// The build finds its files and keeps its flags under each of Cargo's settings. These tests compile a tiny crate.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { WEB_TARGET } from "../../scripts/build/web-app.mjs";
import { cargoBuild, debugCli, separateDirectory, wasmTarget } from "../../scripts/cargo.mjs";
import { temporaryFolder } from "./temporary_folder.mjs";

const CRATE = {
  "Cargo.toml": '[package]\nname = "tiny"\nedition = "2024"\n[workspace]\n',
  "Cargo.lock": 'version = 4\n[[package]]\nname = "tiny"\nversion = "0.0.0"\n',
  "src/lib.rs": "",
  "src/main.rs": `#![allow(unexpected_cfgs)]
    fn main() {
        #[cfg(erase_components)] print!("<project flag>");
        #[cfg(user)] print!("<user flag>");
        #[cfg(extra = "a b")] print!("<extra flag>");
    }`,
};

function setEnv(t, variables) {
  const original = process.env;
  process.env = { ...original, ...variables };
  t.after(() => (process.env = original));
}

async function buildCrate(t, variables) {
  const folder = temporaryFolder(t, CRATE);
  setEnv(t, {
    CARGO_TARGET_DIR: join(folder, "final"),
    CARGO_BUILD_BUILD_DIR: join(folder, "intermediate"),
    CARGO_ENCODED_RUSTFLAGS: undefined,
    ...variables,
  });
  const { args, env } = wasmTarget(WEB_TARGET, ['--cfg=extra="a b"']);
  const manifest = ["--quiet", "--manifest-path", join(folder, "Cargo.toml")];
  return { folder, ...(await cargoBuild("Compiling", { args: [...manifest, ...args], env })) };
}

const LAYOUTS = {
  default: {},
  new: { RUSTC_BOOTSTRAP: "1", CARGO_UNSTABLE_BUILD_DIR_NEW_LAYOUT: "true" },
};
for (const [layout, variables] of Object.entries(LAYOUTS)) {
  test(`finds the files of a build in custom directories with the ${layout} layout`, async (t) => {
    const { folder, executable, libraries } = await buildCrate(t, variables);
    assert.ok(executable.startsWith(join(folder, "final")), executable);
    assert.ok(WebAssembly.validate(readFileSync(executable)));
    assert.ok(libraries.get("tiny").some((file) => file.endsWith(".rlib") && existsSync(file)));
  });
}

const USER_FLAGS = {
  RUSTFLAGS: " -C link-arg=-fuse-ld=mold  --cfg user -Clinker=no-such-linker",
  CARGO_ENCODED_RUSTFLAGS: "--codegen\x1flinker=no such linker\x1f--cfg\x1fuser",
  CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS: "--cfg user",
};
for (const [variable, value] of Object.entries(USER_FLAGS)) {
  test(`${variable} adds to the web app's flags`, async (t) => {
    const { executable } = await buildCrate(t, { [variable]: value });
    const flags = readFileSync(executable, "latin1").match(/<\w+ flag>/g);
    assert.deepEqual(flags.sort(), ["<extra flag>", "<project flag>", "<user flag>"]);
  });
}

test("the CLI and the separate builds follow Cargo's directories", (t) => {
  const folder = temporaryFolder(t);
  setEnv(t, { CARGO_TARGET_DIR: `${folder}/final`, CARGO_BUILD_BUILD_DIR: `${folder}/intermediate` });
  assert.equal(debugCli(), `${folder}/final/debug/conclave-cli`);
  assert.deepEqual(separateDirectory("tool"), {
    CARGO_TARGET_DIR: `${folder}/final/tool`,
    CARGO_BUILD_BUILD_DIR: `${folder}/intermediate/tool`,
  });
});

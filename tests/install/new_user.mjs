// Sets up an account that is as unlike a developer's as possible.
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { findChromium, findProgram } from "../../scripts/find-program.mjs";
import { ROOT, projectFiles } from "../../scripts/project-files.mjs";

const OLDEST_NODE = "26.0";
const IS_ROOT = process.getuid() === 0;
const NOBODY = 65534;
const FINDER_FILE = Buffer.from([0, 0, 0, 1, 0xff]);
/** What the surrounding make and test runner pass to their children. */
const INHERITED = /^(MAKE|MFLAGS$|FULL$|NODE_TEST_|XDG_|CARGO_ENCODED_RUSTFLAGS$)/;

/** Copies the project without .git, as if it had been unpacked from an archive and browsed in Finder. */
function unpack(checkout) {
  for (const file of projectFiles()) {
    cpSync(join(ROOT, file), join(checkout, file));
    for (let folder = dirname(file); folder !== "."; folder = dirname(folder)) {
      writeFileSync(join(checkout, folder, ".DS_Store"), FINDER_FILE);
    }
  }
}

/** Returns the folder of the oldest supported Node.js, or of the running one if micromamba is missing. */
function installNode(prefix) {
  if (!findProgram("micromamba")) return dirname(process.execPath);
  const source = ["--override-channels", "--channel", "conda-forge", `nodejs=${OLDEST_NODE}`];
  // With hard links, changing the owner would also change micromamba's cache.
  execFileSync("micromamba", ["create", "--quiet", "--yes", "--always-copy", "--prefix", prefix, ...source]);
  return join(prefix, "bin");
}

/** Returns the folder of Rust's programs. Copies a toolchain in root's home, which another user can't read. */
function installRust(prefix) {
  const sysroot = execFileSync("rustc", ["--print", "sysroot"], { encoding: "utf8" }).trim();
  if (!IS_ROOT || !sysroot.startsWith(homedir())) return join(sysroot, "bin");
  for (const folder of ["bin", "lib"]) cpSync(join(sysroot, folder), join(prefix, folder), { recursive: true });
  return join(prefix, "bin");
}

/** Fills the empty folder `root`, and returns the options for `spawn` that run a command as the new user. */
export function createUser(root) {
  const home = join(root, "new user");
  const cwd = join(home, "conclave main");
  mkdirSync(home);
  unpack(cwd);
  const tools = [installNode(join(root, "node")), installRust(join(home, "rust"))];
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !INHERITED.test(name))),
    HOME: home,
    PATH: [...tools, process.env.PATH].join(delimiter),
    CHROMIUM: findChromium(),
    CARGO_HOME: join(home, ".cargo"),
    CARGO_TARGET_DIR: join(home, "cargo target"),
    CARGO_BUILD_BUILD_DIR: join(home, "cargo build"),
    RUSTFLAGS: "-C target-cpu=native -C force-frame-pointers=yes",
    // Turns on Cargo's new directory layout in the releases that don't have it by default.
    RUSTC_BOOTSTRAP: "1",
    CARGO_UNSTABLE_BUILD_DIR_NEW_LAYOUT: "true",
  };
  if (!IS_ROOT) return { cwd, env };
  execFileSync("chown", ["-R", `${NOBODY}:${NOBODY}`, root]);
  return { cwd, env, uid: NOBODY, gid: NOBODY };
}

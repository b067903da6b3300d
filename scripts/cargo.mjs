// Asks Cargo where its files are. The user's settings move them, and their layout changes between Cargo's releases.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { run } from "./command.mjs";

/**
 * @typedef {object} Build
 * @property {string[]} args The arguments of a Cargo subcommand.
 * @property {NodeJS.ProcessEnv} [env] Overrides the environment. `undefined` removes a variable.
 * @property {boolean} [yieldsCpu] Lowers the build's priority.
 */

/**
 * @typedef {object} Artifacts
 * @property {string} executable
 * @property {Map<string, string[]>} libraries The files of each library, by crate name.
 */

const ROOT = join(import.meta.dirname, "..");
const BUILD = ["build", "--locked", "--message-format=json-render-diagnostics"];
const METADATA = ["metadata", "--locked", "--format-version=1"];
/** Flags for the user's own processor or linker, such as `-C target-cpu=native`, break a WebAssembly build. */
const NATIVE_FLAG = /^-C(target[-_](cpu|feature)|link[-_]args?|linker[\w-]*|link[-_]self[-_]contained)=/;

/**
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {string} The standard output.
 */
function cargoSync(args, env) {
  return execFileSync("cargo", args, {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "inherit"],
    encoding: "utf8",
    maxBuffer: Infinity,
  });
}

/** @returns {{ target: string, build: string }} The directories for final and for intermediate files. */
function directories() {
  const { target_directory: target, build_directory: build = target } = JSON.parse(
    cargoSync([...METADATA, "--no-deps"]),
  );
  return { target, build };
}

/**
 * @param {string} target
 * @returns {string[]} The folders into which Cargo unpacks the dependencies for that target.
 */
export function dependencyFolders(target) {
  /** @type {{ packages: { source: string | null, manifest_path: string }[] }} */
  const { packages } = JSON.parse(cargoSync([...METADATA, "--filter-platform", target]));
  const downloaded = packages.filter(({ source }) => source);
  return [...new Set(downloaded.map(({ manifest_path }) => join(manifest_path, "../..")))];
}

/** The CLI that `cargo build` and `cargo test` write. */
export function debugCli() {
  return join(directories().target, "debug/conclave-cli");
}

/**
 * The environment for a build in a subdirectory of its own, where it doesn't wait for another build's lock.
 *
 * @param {string} name
 */
export function separateDirectory(name) {
  const { target, build } = directories();
  return { CARGO_TARGET_DIR: join(target, name), CARGO_BUILD_BUILD_DIR: join(build, name) };
}

/**
 * Selects a WebAssembly target. `RUSTFLAGS` would replace the flags in .cargo/config.toml, so its flags are passed with
 * `--config`, which adds to them.
 *
 * @param {string} target
 * @param {string[]} [extraFlags] For rustc. They may contain spaces.
 * @returns {Required<Pick<Build, "args" | "env">>}
 */
export function wasmTarget(target, extraFlags = []) {
  const flags = [...userFlags().filter((flag) => !NATIVE_FLAG.test(flag)), ...extraFlags];
  return {
    args: ["--target", target, "--config", `target.${target}.rustflags=${JSON.stringify(flags)}`],
    env: { RUSTFLAGS: undefined, CARGO_ENCODED_RUSTFLAGS: undefined },
  };
}

/** @returns {string[]} The user's flags for rustc, with each code generation option in the form `-Cname=value`. */
function userFlags() {
  const { CARGO_ENCODED_RUSTFLAGS, RUSTFLAGS = "" } = process.env;
  const words = CARGO_ENCODED_RUSTFLAGS?.split("\x1f") ?? RUSTFLAGS.split(/\s+/);
  const lines = words.join("\n").replace(/^(-C\n|--codegen[\n=])/gm, "-C");
  return lines.split("\n").filter(Boolean);
}

/**
 * Runs `cargo build` for one executable.
 *
 * @param {string} description What the build does, for the error message.
 * @param {Build} build
 * @returns {Promise<Artifacts>}
 */
export async function cargoBuild(description, { args, ...options }) {
  return parseArtifacts(await run(description, ["cargo", ...BUILD, ...args], options));
}

/**
 * @param {Build} build
 * @returns {Artifacts}
 */
export function cargoBuildSync({ args, env }) {
  return parseArtifacts(cargoSync([...BUILD, ...args], env));
}

/**
 * @param {string} output Cargo's JSON messages, among which a procedural macro may have printed other lines.
 * @returns {Artifacts}
 */
function parseArtifacts(output) {
  const messages = output.split("\n").flatMap((line) => (line.startsWith("{") ? JSON.parse(line) : []));
  const artifacts = messages.filter(({ reason }) => reason === "compiler-artifact");
  const ofKind = (/** @type {string} */ kind) => artifacts.filter(({ target }) => target.kind.includes(kind));
  const executables = ofKind("bin").map(({ executable }) => executable);
  if (executables.length !== 1) throw new Error(`Expected one executable, but Cargo built ${executables.length}.`);
  return {
    executable: executables[0],
    libraries: new Map(ofKind("lib").map(({ target, filenames }) => [target.name, filenames])),
  };
}

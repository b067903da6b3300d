// The Cargo command that compiles the web app. index.html gives Trunk the same options.
import { cargoBuild, wasmTarget } from "../cargo.mjs";

export const WEB_TARGET = "wasm32-unknown-unknown";

/** @param {{ profile: string, feature: string, rustFlags?: string[] }} options */
export function compileWebApp({ profile, feature, rustFlags }) {
  const { args, env } = wasmTarget(WEB_TARGET, rustFlags);
  const app = ["-p", "conclave", "--bin", "conclave", "--no-default-features", "--features", feature];
  return cargoBuild("Compiling the web app", { args: [...app, "--profile", profile, ...args], env });
}

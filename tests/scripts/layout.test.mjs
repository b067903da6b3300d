// Quick checks of what installation depends on. tests/install runs the real `cargo install`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT, projectFiles } from "../../scripts/project-files.mjs";

function packagesOf(manifest) {
  const args = ["metadata", "--no-deps", "--offline", "--format-version", "1", "--manifest-path", manifest];
  return JSON.parse(execFileSync("cargo", args, { cwd: ROOT, encoding: "utf8" })).packages;
}

const targetsOf = (pkg, kind) => pkg.targets.filter((target) => target.kind.includes(kind));

// Without a package name, Cargo scans every manifest outside hidden directories. It gives up if more than one package has
// binaries, or if more than one has examples.
test("cargo install --git finds exactly one package to install", () => {
  const manifests = projectFiles().filter((file) => /(^|\/)Cargo\.toml$/.test(file) && !/(^|\/)\./.test(file));
  const installable = manifests.flatMap(packagesOf).filter((pkg) => ["bin", "example"].some((kind) => targetsOf(pkg, kind).length > 0));
  assert.deepEqual([...new Set(installable.map((pkg) => pkg.name))], ["conclave"]);
});

test("the default features build the CLI and no other binary", () => {
  const pkg = packagesOf("Cargo.toml").find(({ name }) => name === "conclave");
  const enabled = new Set(["default"]);
  for (const feature of enabled) pkg.features[feature]?.forEach((implied) => enabled.add(implied));
  const built = targetsOf(pkg, "bin").filter((bin) => (bin["required-features"] ?? []).every((feature) => enabled.has(feature)));
  assert.deepEqual(built.map((bin) => bin.name), ["conclave-cli"]);
});

test("only the comparison package depends on raft-rs", () => {
  const usesRaftRs = (lockFile) => readFileSync(join(ROOT, lockFile), "utf8").includes('name = "raft"');
  assert.deepEqual(projectFiles().filter((file) => file.endsWith("Cargo.lock") && usesRaftRs(file)), ["tests/raft-rs/Cargo.lock"]);
});

// A package outside the workspace can't inherit them.
test("the raft-rs comparison has the workspace's lints", () => {
  const lintsOf = (manifest) => {
    const tables = readFileSync(join(ROOT, manifest), "utf8").match(/^\[(workspace\.)?lints\.\w+\]\n(.+\n)+/gm);
    return tables.map((table) => table.replace("[workspace.", "["));
  };
  assert.deepEqual(lintsOf("tests/raft-rs/Cargo.toml"), lintsOf("Cargo.toml"));
});

for (const lockFile of ["package-lock.json", "tests/sites/package-lock.json"]) {
  test(`${lockFile} is not tied to a registry mirror`, () => {
    const { packages } = JSON.parse(readFileSync(join(ROOT, lockFile), "utf8"));
    const urls = Object.values(packages).flatMap(({ resolved }) => resolved ?? []);
    assert.deepEqual(urls.filter((url) => !url.startsWith("https://registry.npmjs.org/")), []);
  });
}

// tests/packaging runs Trunk itself.
test("the files that Trunk's configuration and index.html name exist", () => {
  const read = (file) => readFileSync(join(ROOT, file), "utf8");
  const hooks = read("Trunk.toml").match(/scripts\/[\w./-]+/g);
  const assets = read("index.html").match(/(?<=<link data-trunk [^>]*href=")[^"]+/g);
  assert.ok(hooks.length >= 2 && assets.length >= 20);
  const missing = [...hooks, ...assets].filter((file) => !existsSync(join(ROOT, file)));
  assert.deepEqual(missing, []);
});

test("the Cargo target, features and profile that index.html gives Trunk exist", () => {
  const page = readFileSync(join(ROOT, "index.html"), "utf8");
  const option = (name) => page.match(new RegExp(`data-${name}="([^"]+)"`))[1];
  const pkg = packagesOf("Cargo.toml").find(({ name }) => name === "conclave");
  const bin = targetsOf(pkg, "bin").find(({ name }) => name === option("bin"));
  assert.deepEqual(bin["required-features"], option("cargo-features").split(","));
  const manifest = readFileSync(join(ROOT, "Cargo.toml"), "utf8");
  assert.ok(manifest.includes(`[profile.${option("cargo-profile-dev")}]`));
  assert.ok(manifest.includes(`[profile.${option("cargo-profile-release")}]\ninherits = "release"\nopt-level = "z"`));
});

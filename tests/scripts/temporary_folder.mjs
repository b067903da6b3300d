// Scratch folders for the script tests.
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

/** `files` holds the text of each file by its path. A file that starts with a shebang is executable. */
export function write(folder, files) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: text.startsWith("#!") ? 0o755 : 0o644 });
  }
}

/** Creates a folder with a space in its name, and removes it after the test. */
export function temporaryFolder(t, files = {}) {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "conclave test-")));
  t.after(() => rmSync(folder, { recursive: true }));
  write(folder, files);
  return folder;
}

// Assigns the splitter's pieces to files. There is one piece for each set of chunks that share code, and most are tiny.
import { CHUNKS, chunk } from "./chunk-table.mjs";

/** A shared piece above this size gets its own file, so that other users of its pack don't download it. */
const LARGE_PIECE_BYTES = 32_000;
const SHARED_BY_TWO_BYTES = 5_000;
/** The packs that an embed can load without any interaction, besides `base`. */
export const EMBED_PACKS = ["routing", "embed", "protocols", "stage", "documents", "figures", "lanes"];
/** The chunks that most embeds do without, although they load the rest of the pack. */
const OPTIONAL_CHUNKS = ["keeping", "captions", "figure"];

const isEmbeddable = (/** @type {string} */ name) => EMBED_PACKS.includes(chunk(name).pack);

/** @typedef {{ id: string, users: string[], bytes: number }} Piece */

/**
 * @param {Piece} piece
 * @returns {string} The name of the file that holds it: a chunk's name, or `shared-...`.
 */
export function fileOf({ id, users, bytes }) {
  const [first] = users.map(chunk).sort((a, b) => CHUNKS.indexOf(a) - CHUNKS.indexOf(b));
  if (users.length === 1) return first.name;
  // An embed has no use for the code that a chunk it doesn't load shares with the rest of the app.
  const embeddable = users.filter(isEmbeddable).sort();
  // A first visit loads all of the base pack, and few large files compress better than many small ones.
  if (first.pack === "base") {
    if (embeddable.length === 0) return "shared-base-app";
    return embeddable.every((name) => OPTIONAL_CHUNKS.includes(name)) ? "shared-base-optional" : "shared-base";
  }
  const isOptional = embeddable.every((name) => OPTIONAL_CHUNKS.includes(name) || chunk(name).pack === "protocols");
  if (isOptional && embeddable.length === 1) return `shared-${first.pack}-${first.name}`;
  // Most code that only two algorithms share is too small for a file.
  if (isOptional && embeddable.length === 2 && bytes > SHARED_BY_TWO_BYTES)
    return `shared-${first.pack}-${embeddable.join("-")}`;
  return bytes > LARGE_PIECE_BYTES ? `shared-${first.pack}-${id.split("_").at(-1)}` : `shared-${first.pack}`;
}

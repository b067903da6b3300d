// Takes snapshots of a page, and lists the changes between two of them. src/js/boot/opening/page.js applies those.
import { escapeHtml } from "../pages/html.mjs";

/**
 * @typedef {{ tag: string, attributes: Record<string, string>, children: (Snapshot | string)[] }} Snapshot
 * @typedef {import("../../src/js/boot/opening/recording.js").Change} Change
 */

/**
 * @param {Element} element
 * @param {(element: Element) => Snapshot | undefined} [substitute] Can give another snapshot for any element.
 * @returns {Snapshot} It has no comments, and no IDs, which would clash with the simulator's.
 */
export function snapshot(element, substitute) {
  const attributes = [...element.attributes].filter(({ name }) => name !== "id");
  return (
    substitute?.(element) ?? {
      tag: element.localName,
      attributes: Object.fromEntries(attributes.map(({ name, value }) => [name, value])),
      children: [...element.childNodes]
        .filter((node) => node.nodeType !== node.COMMENT_NODE)
        .map((node) =>
          node.nodeType === node.TEXT_NODE
            ? String(node.nodeValue)
            : snapshot(/** @type {Element} */ (node), substitute),
        ),
    }
  );
}

/**
 * @param {Snapshot | string} node
 * @returns {string}
 */
export function toHtml(node) {
  if (typeof node === "string") return escapeHtml(node);
  const attributes = Object.entries(node.attributes).map(([name, value]) => ` ${name}="${escapeHtml(value)}"`);
  const start = `<${node.tag}${attributes.join("")}>`;
  return node.tag === "input" ? start : `${start}${node.children.map(toHtml).join("")}</${node.tag}>`;
}

/**
 * @param {Snapshot} before
 * @param {Snapshot} after An element of the same kind.
 * @param {number[]} [path]
 * @returns {Change[]}
 */
export function listChanges(before, after, path = []) {
  const names = Object.keys({ ...before.attributes, ...after.attributes });
  /** @type {Change[]} */
  const changes = names
    .filter((name) => before.attributes[name] !== after.attributes[name])
    .map((name) => [path, name, after.attributes[name] ?? null]);
  if (outline(before) !== outline(after)) return [...changes, [path, null, after.children.map(toHtml).join("")]];
  const earlier = elementsOf(before);
  return changes.concat(
    ...elementsOf(after).map((child, index) => listChanges(earlier[index], child, [...path, index])),
  );
}

/** @param {Snapshot} element */
function outline({ children }) {
  return JSON.stringify(children.map((child) => (typeof child === "string" ? child : [child.tag])));
}

/** @param {Snapshot} element */
function elementsOf({ children }) {
  return children.filter((child) => typeof child !== "string");
}

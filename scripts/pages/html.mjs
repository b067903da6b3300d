// A template tag for HTML that escapes every value unless it is already markup.

/** @typedef {Html | string | number | false | undefined} Value */

/** Markup that needs no escaping. */
export class Html {
  /** @param {string} markup */
  constructor(markup) {
    this.markup = markup;
  }
}

const LINK = /\[([^[\]]*)\]\((https:\/\/[^)]*)\)/g;

/**
 * `false` and `undefined` are left out, and the items of an array are joined.
 *
 * @param {TemplateStringsArray} strings
 * @param {...(Value | Value[])} values
 */
export function markup(strings, ...values) {
  const text = strings.map((string) => string.replace(/\n\s+/g, "\n"));
  return new Html(String.raw({ raw: text }, ...values.map((value) => [value].flat().map(escapeHtml).join(""))));
}

/** @param {Value} value */
export function escapeHtml(value) {
  if (value instanceof Html) return value.markup;
  if (value === false || value === undefined) return "";
  return String(value).replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/**
 * Text from a content file. As in the app, its only markup is `[label](https://...)`.
 *
 * @param {string} text
 */
export function linked(text) {
  return new Html(escapeHtml(text).replace(LINK, '<a href="$2">$1</a>'));
}

/**
 * Text from a content file, with its links reduced to their labels.
 *
 * @param {string} text
 */
export function unlinked(text) {
  return text.replace(LINK, "$1");
}

/** @param {string[]} lines Text from a content file. */
export function bullets(lines) {
  return markup`<ul>${lines.map((line) => markup`<li>${linked(line)}</li>`)}</ul>`;
}

/**
 * A table that scrolls sideways if it doesn't fit. The first cell of each row is its heading. On a phone, each row
 * becomes a block, so its cells repeat the names of their columns.
 *
 * @param {string} label
 * @param {Value[]} columns
 * @param {Value[][]} rows
 */
export function table(label, columns, rows) {
  const cell = (/** @type {Value} */ content, /** @type {number} */ index) =>
    markup`<td>${escapeHtml(content) && markup`<span class="column-name">${columns[index + 1]} </span>`}${content}</td>`;
  const row = (/** @type {Value[]} */ [heading, ...cells]) =>
    markup`<tr><th scope="row">${heading}</th>${cells.map(cell)}</tr>`;
  return markup`<div class="scrolling-table" tabindex="0" role="group" aria-label="${label}"><table>
    <thead><tr>${columns.map((name) => markup`<th scope="col">${name}</th>`)}</tr></thead>
    <tbody>${rows.map(row)}</tbody>
  </table></div>`;
}

// The list of results below the header's search field, in the app and on the static pages.

/**
 * @typedef {import("./site_search.js").Answer} Answer
 * @typedef {import("./results.js").Result} Result
 */

const MAX_SUGGESTIONS = 5;

/** @param {import("./results.js").MarkedText} marked */
const plain = (marked) => marked.map(([text]) => text).join("");

/**
 * @param {HTMLInputElement} field
 * @param {(query: string) => Answer} search
 * @param {Record<string, string>} labels The messages of site_search.ftl, without their prefix.
 * @param {string} root The URL of the app. It is empty in the app itself.
 */
export function showSuggestions(field, search, labels, root) {
  const form = /** @type {HTMLFormElement} */ (field.form);
  const [note, list] = [element("p", ""), element("div", "")];
  const box = element("div", "", note, list);
  box.className = "search-suggestions";
  note.role = "status";
  list.role = "group";
  list.ariaLabel = labels["result-list"];
  form.append(box);

  const update = () => {
    const { results, missing, corrected, isWeak } = search(field.value);
    const searchPage = `${root}#/search?q=${encodeURIComponent(field.value)}`;
    const links = results.slice(0, MAX_SUGGESTIONS).map((result, index) => {
      const source = [labels[`kind-${result.kind.replace("_", "-")}`], result.page].filter(Boolean).join(" · ");
      const link = element("a", "", element("span", plain(result.heading)));
      if (result.definition)
        link.append(Object.assign(element("span", result.definition), { className: "definition" }));
      else if (index === 0)
        link.append(Object.assign(element("span", plain(result.excerpt)), { className: "excerpt" }));
      link.append(element("small", source));
      // Only the app can lead to a control, and only the search page can show a passage that has no page.
      const opensDirectly = result.url !== null && !(root && result.control);
      link.href = opensDirectly ? root + result.url : searchPage;
      if (opensDirectly && result.control) link.dataset.control = result.control;
      return link;
    });
    if (results.length > MAX_SUGGESTIONS) links.push(Object.assign(element("a", labels.more), { href: searchPage }));
    const fill = (/** @type {string} */ id, /** @type {string[]} */ words) =>
      labels[id].replace("{words}", () => words.join(", "));
    if (missing.length > 0) note.textContent = `${fill("missing", missing)} ${links[0] ? labels["other-words"] : ""}`;
    else if (isWeak) note.textContent = links[0] ? labels.weak : labels["no-results"];
    else note.textContent = corrected.length > 0 ? fill("corrected", corrected) : "";
    list.replaceChildren(...links);
    box.hidden = !note.textContent && links.length === 0;
  };
  field.addEventListener("input", update);
  update();

  // The list shows only while the focus is in the form, and Safari doesn't focus a link that is clicked.
  box.addEventListener("mousedown", (event) => event.preventDefault());
  list.addEventListener("click", () => /** @type {HTMLElement | null} */ (document.activeElement)?.blur());
  form.addEventListener("keydown", (event) => {
    const stops = [field, ...list.querySelectorAll("a")];
    const position = stops.findIndex((stop) => stop === event.target);
    // The app's shortcuts would treat keys on a link as commands.
    if (position > 0) event.stopPropagation();
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      event.preventDefault();
      box.hidden &&= stops.length === 1;
      stops.at((position + step) % stops.length)?.focus();
    } else if (event.key === "Escape" && !box.hidden) {
      event.preventDefault();
      field.focus();
      box.hidden = true;
    }
  });
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} text
 * @param {Node[]} children
 */
function element(tag, text, ...children) {
  const created = document.createElement(tag);
  created.append(...(text ? [text] : []), ...children);
  return created;
}

// The CodeMirror editor for custom algorithms. src/ui/features/code_editor/code_mirror.rs drives it.
import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentLess, indentMore, isolateHistory } from "@codemirror/commands";
import { javascriptLanguage, localCompletionSource } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { search, searchKeymap } from "@codemirror/search";
import { EditorState, Transaction } from "@codemirror/state";
import { EditorView, drawSelection, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { lineMarks, lineStart, setMarks } from "./editor-marks.js";
import { theme } from "./editor-theme.js";

/**
 * @typedef {object} Options
 * @property {string} label The editor's accessible name.
 * @property {string} description How to leave the editor with the keyboard.
 * @property {Record<string, string>} phrases Translations of CodeMirror's own texts.
 * @property {{ name: string, parameters: string, description: string }[]} members The members of `node`.
 */

/** Input that shows that the user is reading or editing the code. */
const ATTENTION_EVENTS = ["keydown", "pointerdown", "pointermove", "wheel"];

/**
 * Creates an editor inside `host`.
 * @param {HTMLElement} host
 * @param {Options} options
 * @param {(text: string) => void} onEdit Called after each edit by the user.
 */
export function createEditor(host, options, onEdit) {
  // The content security policy forbids <style> elements. In a shadow root, CodeMirror uses adopted style sheets.
  const root = host.attachShadow({ mode: "open" });
  // The text as the app knows it. CodeMirror's copy has normalized line breaks.
  let knownText = "";
  // Whether `reveal` may scroll. The user's input in the editor clears this.
  let mayScroll = true;
  // Tab indents only after a click or an edit, and until Escape, so that tabbing through the page never gets stuck.
  let tabIndents = false;
  /** @param {boolean} value */
  const setTabIndents = (value) => () => {
    tabIndents = value;
    return false;
  };

  const extensions = [
    lineNumbers(),
    highlightActiveLineGutter(),
    highlightSpecialChars(),
    history(),
    drawSelection(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    search({ top: true }),
    javascriptLanguage,
    autocompletion({ override: [memberCompletions(options.members), localCompletionSource], icons: false }),
    lineMarks,
    theme,
    EditorState.phrases.of(options.phrases),
    EditorView.contentAttributes.of({ "aria-label": options.label, "aria-description": options.description, tabindex: "0" }),
    keymap.of([
      // The panel runs the code. This only keeps the default binding from inserting a line.
      { key: "Mod-Enter", run: () => true },
      { key: "Escape", run: setTabIndents(false) },
      { key: "Tab", run: (view) => acceptCompletion(view) || (tabIndents && indentMore(view)), shift: (view) => tabIndents && indentLess(view) },
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...searchKeymap,
      ...historyKeymap,
    ]),
    EditorView.domEventHandlers({
      mousedown: setTabIndents(true),
      blur: setTabIndents(false),
      // Leave dropped files to the page, which asks before it runs them.
      drop: (event) => Boolean(event.dataTransfer?.files.length),
    }),
    EditorView.updateListener.of((update) => {
      if (!update.docChanged || update.transactions.some((transaction) => transaction.annotation(Transaction.remote))) return;
      mayScroll = false;
      tabIndents = true;
      knownText = update.state.doc.toString();
      onEdit(knownText);
    }),
  ];
  const view = new EditorView({ root, parent: root, state: EditorState.create({ extensions }) });

  const lifetime = new AbortController();
  const { signal } = lifetime;
  for (const type of ATTENTION_EVENTS) host.addEventListener(type, () => (mayScroll = false), { capture: true, passive: true, signal });

  // Outside the shadow root, these events seem to come from `host`, so the page would take them for shortcuts and imports.
  host.addEventListener("paste", (event) => event.stopPropagation(), { signal });
  /** @param {KeyboardEvent} event */
  const onKeydown = (event) => {
    const isRun = event.key === "Enter" && (event.ctrlKey || event.metaKey);
    if (!isRun) event.stopPropagation();
  };
  host.addEventListener("keydown", onKeydown, { signal });

  return {
    /**
     * Shows another draft, with an empty undo history.
     * @param {string} text
     */
    open(text) {
      knownText = text;
      mayScroll = true;
      view.setState(EditorState.create({ doc: text, extensions }));
    },

    /**
     * Replaces the text in a step that can be undone. The cursor and the view stay with the text that remains.
     * @param {string} text
     */
    setText(text) {
      if (text === knownText) return;
      knownText = text;
      const annotations = [Transaction.remote.of(true), isolateHistory.of("full")];
      view.dispatch({ changes: changedPart(view.state.doc.toString(), view.state.toText(text).toString()), annotations });
    },

    /** @param {import("./editor-marks.js").Marks} marks */
    mark(marks) {
      view.dispatch({ effects: setMarks.of(marks) });
    },

    /** Lets `reveal` scroll again, because the user has asked to run or step through the code. */
    allowScrolling() {
      mayScroll = true;
    },

    /**
     * Scrolls to a line, unless the user has turned to the editor since `allowScrolling`.
     * @param {number} line
     */
    reveal(line) {
      // `EditorView.scrollIntoView` would also scroll the page, away from the stage on a phone.
      const scroll = () => {
        if (!mayScroll || signal.aborted) return;
        const { top, bottom } = view.lineBlockAt(lineStart(view.state.doc, line));
        const { scrollTop, clientHeight } = view.scrollDOM;
        if (top < scrollTop || bottom > scrollTop + clientHeight * 0.75) view.scrollDOM.scrollTop = top - clientHeight / 4;
      };
      scroll();
      // The heights of lines that were off screen are estimates until they have been drawn.
      requestAnimationFrame(() => requestAnimationFrame(scroll));
    },

    /**
     * Moves the focus and the cursor to a line.
     * @param {number} line
     */
    goTo(line) {
      const anchor = lineStart(view.state.doc, line);
      view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
      view.focus();
    },

    /** Removes the editor with its listeners and observers. */
    destroy() {
      lifetime.abort();
      view.destroy();
      // CodeMirror reuses one DOM range for measuring, which would keep the whole page in memory through `host`.
      host.remove();
    },
  };
}

/**
 * The change that turns `before` into `after`, without their common start and end.
 * @param {string} before
 * @param {string} after
 */
function changedPart(before, after) {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) start++;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) };
}

/**
 * Completes the members of `node`.
 * @param {Options["members"]} members
 * @returns {import("@codemirror/autocomplete").CompletionSource}
 */
function memberCompletions(members) {
  const options = members.map(({ name, parameters, description }) => ({ label: name, detail: parameters, info: description }));
  return (context) => {
    const match = context.matchBefore(/\bnode\.\w*/);
    return match && { from: match.from + "node.".length, options, validFor: /^\w*$/ };
  };
}

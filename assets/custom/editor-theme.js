// The editor's colors and fonts. The variables from style/tokens.css reach into the shadow root, and follow the theme.
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const control = { border: "1px solid var(--line-strong)", borderRadius: "var(--r-s)", background: "var(--sheet)", color: "var(--ink)", font: "inherit" };

const frame = EditorView.theme({
  "&": { height: "100%", background: "var(--sheet)", color: "var(--ink)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55", overflow: "auto" },
  ".cm-line": { padding: "0 2px 0 4px", borderLeft: "3px solid transparent" },
  ".cm-gutters": { border: "0", background: "var(--sheet)", color: "var(--ink-3)" },
  ".cm-activeLineGutter": { background: "none" },
  "&.cm-focused .cm-activeLineGutter": { background: "var(--select-wash)", color: "var(--ink)" },
  ".cm-cursor": { borderLeft: "2px solid var(--ink)" },
  // The selection is drawn above the text, because marked lines have opaque backgrounds.
  ".cm-selectionLayer": { zIndex: "1 !important", pointerEvents: "none" },
  ".cm-selectionBackground": { background: "color-mix(in srgb, var(--focus) 25%, transparent) !important" },
  "&.cm-focused .cm-matchingBracket": { background: "none", outline: "1px solid var(--line-strong)" },
  ".cm-searchMatch": { background: "var(--warn-wash)", outline: "1px solid var(--warn)" },
  ".cm-searchMatch-selected": { outlineWidth: "2px" },
  ".cm-line.cm-calling": { borderLeft: "3px dotted var(--line-strong)" },
  ".cm-line.cm-acting": { borderLeft: "3px solid var(--ink)", background: "var(--select-wash)" },
  ".cm-line.cm-shown": { borderLeft: "3px solid var(--warn)", background: "var(--warn-wash)" },
  ".cm-line.cm-failing, .cm-error-message": { borderLeft: "3px solid var(--alarm)", background: "var(--alarm-wash)" },
  ".cm-error-message": { maxWidth: "calc(100cqw - 3rem)", whiteSpace: "pre-wrap", overflowWrap: "anywhere", padding: ".125rem .5rem .25rem", color: "var(--alarm-ink)", font: "var(--w-med) var(--t-s)/1.35 var(--font)" },
  ".cm-panels": { background: "var(--raised)", color: "var(--ink)", font: "var(--t-s) var(--font)" },
  ".cm-panels-top": { borderBottom: "1px solid var(--line)" },
  ".cm-panel.cm-search label": { fontSize: "inherit" },
  ".cm-panel.cm-search [name=close]": { width: "1.5rem", height: "1.5rem", color: "inherit" },
  ".cm-textfield, .cm-button, .cm-button:active": control,
  ".cm-tooltip": { ...control, boxShadow: "var(--shadow-pop)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--ink)", color: "var(--on-ink)" },
  ".cm-completionDetail": { margin: "0", fontStyle: "normal" },
  ".cm-tooltip.cm-completionInfo": { maxWidth: "16rem", font: "var(--t-s)/1.35 var(--font)", whiteSpace: "normal" },
});

const syntax = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--term-4-ink)" },
  { tag: [tags.string, tags.regexp], color: "var(--term-3-ink)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--term-2-ink)" },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName)], color: "var(--term-1-ink)" },
  { tag: tags.function(tags.definition(tags.variableName)), color: "var(--term-1-ink)", fontWeight: "bold" },
  { tag: tags.comment, color: "var(--ink-2)", fontStyle: "italic" },
]);

export const theme = [frame, syntaxHighlighting(syntax)];

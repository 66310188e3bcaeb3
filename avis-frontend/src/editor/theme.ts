import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

/** Uses the CSS variables of aion.css, so that the editor follows the system's colour scheme. */
const theme = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", backgroundColor: "var(--surface)", fontSize: "14px" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.6", overflow: "auto" },
  ".cm-content": { padding: "12px 0", caretColor: "var(--ink)" },
  ".cm-line": { padding: "0 16px 0 8px" },
  ".cm-cursor": { borderLeft: "2px solid var(--ink)" },
  "&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground": {
    background: "color-mix(in srgb, var(--accent) 24%, transparent)",
  },
  ".cm-gutters": { color: "var(--ink-2)", backgroundColor: "var(--surface)", border: "0" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "44px", padding: "0 8px 0 12px" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: "color-mix(in srgb, var(--ink) 5%, transparent)" },
  ".cm-searchMatch": { backgroundColor: "transparent", outline: "1px solid var(--accent)" },
  ".cm-searchMatch-selected": { backgroundColor: "color-mix(in srgb, var(--accent) 30%, transparent)" },

  // Errors and warnings.
  ".cm-line.error": { backgroundColor: "color-mix(in srgb, var(--bad) 10%, transparent)" },
  ".cm-line.warning": { backgroundColor: "color-mix(in srgb, var(--warn) 10%, transparent)" },
  ".fault": { marginLeft: "24px", font: "14px var(--sans)", color: "var(--bad)" },
  ".warning > .fault": { color: "var(--warn)" },
  ".cm-gutterElement.error::before, .cm-gutterElement.warning::before": { content: "'! '", fontWeight: "600" },
  ".cm-gutterElement.error": { color: "var(--bad)", fontWeight: "600" },
  ".cm-gutterElement.warning": { color: "var(--warn)", fontWeight: "600" },
  "@media (max-width: 720px)": { ".fault": { display: "none" }, ".cm-lineNumbers .cm-gutterElement": { minWidth: "28px", padding: "0 4px" } },

  // Completion and search.
  ".cm-tooltip": { color: "var(--ink)", backgroundColor: "var(--surface)", border: "1px solid var(--line)", borderRadius: "6px" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)", maxHeight: "240px" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "3px 12px" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { color: "var(--surface)", backgroundColor: "var(--ink)" },
  ".cm-completionMatchedText": { textDecoration: "none", fontWeight: "600" },
  ".cm-tooltip.cm-completionInfo": { padding: "8px 12px", maxWidth: "320px", font: "14px/1.5 var(--sans)" },
  ".cm-panels": { color: "var(--ink)", backgroundColor: "var(--surface)", borderColor: "var(--rule)" },
  ".cm-panel.cm-search": { padding: "8px 12px", font: "14px var(--sans)" },
  ".cm-panel.cm-search label": { fontSize: "14px" },
  ".cm-textfield, .cm-button": { color: "var(--ink)", background: "var(--surface)", border: "1px solid var(--line)", borderRadius: "4px", fontSize: "14px" },
  ".cm-panel.cm-search [name=close]": { color: "var(--ink)", fontSize: "20px" },

  // The diff view. Markers show the changes too, so that it does not rely on colour alone.
  ".cm-changedLine, .cm-insertedLine": { backgroundColor: "color-mix(in srgb, var(--accent) 12%, transparent) !important" },
  ".cm-changedText": { background: "color-mix(in srgb, var(--accent) 20%, transparent) !important" },
  ".cm-deletedChunk": { position: "relative", paddingLeft: "8px", backgroundColor: "color-mix(in srgb, var(--ink) 7%, transparent) !important" },
  ".cm-deletedLine, .cm-deletedText": { color: "var(--ink-2)", background: "none !important" },
  ".cm-deletedLine::before": { content: "'−'", position: "absolute", left: "0", color: "var(--ink)" },
  ".cm-changeGutter": { width: "3px" },
  ".cm-changedLineGutter": { backgroundColor: "var(--accent) !important" },
  ".cm-deletedLineGutter": { backgroundColor: "var(--line) !important" },
  ".cm-collapsedLines": { padding: "4px 12px", color: "var(--ink-2)", background: "var(--ground)", font: "13px var(--sans)" },
  ".cm-collapsedLines::before, .cm-collapsedLines::after": { content: "'' !important" },
});

const highlightStyle = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: "var(--accent)" },
  { tag: tags.comment, color: "var(--ink-2)", fontStyle: "italic" },
  { tag: [tags.keyword, tags.labelName, tags.typeName], color: "var(--warn)" },
]);

export const editorTheme = [theme, syntaxHighlighting(highlightStyle)];

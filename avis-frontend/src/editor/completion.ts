import { autocompletion, startCompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import schema from "../../../common-pipeline/src/main/resources/io/aion/services/services.schema.json";
import { optionsAt, type Schema } from "../model/completion";

function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const line = state.doc.lineAt(pos);
  const suggestions = optionsAt(state.doc.toJSON(), line.number - 1, pos - line.from, schema as Schema);
  if (!suggestions || suggestions.options.length === 0) return null;
  const from = line.from + suggestions.from;
  // With nothing typed, every option matches. Show the options only after "key: ", or on request.
  if (from === pos && !explicit && !/\S\s$/.test(state.sliceDoc(line.from, pos))) return null;
  const labels = new Set(suggestions.options.map(({ label }) => label));
  // Close the list once an option is fully typed, so that Enter starts a new line.
  if (!explicit && labels.has(state.sliceDoc(from, pos))) return null;
  return {
    from,
    validFor: (typed) => /^[\w.-]*$/.test(typed) && !labels.has(typed),
    options: suggestions.options.map(({ label, info, insert, opensNext }) => ({
      label,
      ...(info && { info }),
      apply: (view, _, start, end) => {
        view.dispatch({ changes: { from: start, to: end, insert }, selection: { anchor: start + insert.length }, userEvent: "input.complete" });
        if (opensNext) startCompletion(view);
      },
    })),
  };
}

/** The editor's autocompletion for services.yml, based on the file's JSON schema. */
export const completion = autocompletion({ override: [complete], icons: false });

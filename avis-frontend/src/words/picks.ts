import type { Reason } from "../api/records";
import { cycleInEnglish, cycleInJapanese } from "./cycle";

/** The context needed to explain why a group of log lines was picked as important, in addition to the reason's own values. */
export interface ReasonFacts {
  count: number;
  error: boolean;
  /** Formats a timestamp in the form that suits its distance from now. */
  at: (iso: string) => string;
  number: (value: number) => string;
}

const TIMES_IN_WORDS = ["", "", "twice", "three times", "four times", "five times", "six times", "seven times", "eight times", "nine times", "ten times"];
const timesOf = (factor: number, number: (value: number) => string) => TIMES_IN_WORDS[Math.round(factor)] ?? `${number(Math.round(factor))} times`;
const withFullStop = (text: string) => (/[.!?]$/.test(text) ? `${text} ` : `${text}. `);
const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

const missedCycles = ({ onTime = 0, goal = 0, cause = "" }: Reason["values"], words: typeof cycleInEnglish) =>
  `${words.picked(onTime)} ${words.goal(goal)} ${words.causes[cause]?.means ?? ""}`.trim();

/** Phrases the reason for a pick. For `before-end`, `times` is how many of the line's `count` occurrences preceded a crash. */
function inEnglish({ code, values }: Reason, { count, error, at, number }: ReasonFacts): string {
  /** States in words that the pick is an error, so that colour is not the only indication. */
  const withSeverity = (text: string) => (error ? `An error, ${text}` : capitalize(text));
  const since = values.since ? at(values.since) : "";
  const times = values.times ?? 1;
  switch (code) {
    case "before-end": {
      const prefix = "The last line before it ended";
      return times === 1 ? `${prefix}.` : times >= count ? `${prefix}, each time.` : `${prefix}, ${timesOf(times, number)}.`;
    }
    case "error":
      return values.text ?? "An error.";
    case "new":
      return withSeverity("never seen before.");
    case "often":
      return withSeverity(`${timesOf(values.factor ?? 2, number)} as often as ever before.`);
    case "silent":
      return `It has written nothing since ${since}.`;
    case "loud":
      return withSeverity(`${timesOf(values.factor ?? 2, number)} as many lines as ever before.`);
    case "cycle":
      return missedCycles(values, cycleInEnglish);
    case "rollout":
      return values.text ?? "";
    case "outage":
      return `It waited for its remote system: ${values.text ?? ""}`;
    case "stuck":
      return "It ran, but handled none of the kanban that waited.";
    case "rule":
      // A rule without a reason uses its name as the text. Don't show the name twice.
      return `${values.text === values.rule ? "" : withFullStop(values.text ?? "")}Rule “${values.rule}”.`;
    default:
      return "";
  }
}

function inJapanese({ code, values }: Reason, { count, error, at, number }: ReasonFacts): string {
  const withSeverity = (text: string) => (error ? `エラー。${text}` : text);
  const since = values.since ? at(values.since) : "";
  const times = values.times ?? 1;
  const factor = number(Math.round(values.factor ?? 2));
  switch (code) {
    case "before-end": {
      const prefix = "終了する直前の行です";
      return times === 1 ? `${prefix}。` : times >= count ? `毎回、${prefix}。` : `${prefix} (${number(times)} 回)。`;
    }
    case "error":
      return values.text ?? "エラーです。";
    case "new":
      return withSeverity("これまでになかった行です。");
    case "often":
      return withSeverity(`これまでの最大の ${factor} 倍の回数です。`);
    case "silent":
      return `${since} から何も出力していません。`;
    case "loud":
      return withSeverity(`行数がこれまでの最大の ${factor} 倍です。`);
    case "cycle":
      return missedCycles(values, cycleInJapanese);
    case "outage":
      return `接続先を待機しました: ${values.text ?? ""}`;
    case "stuck":
      return "稼働していましたが、待機中のかんばんを処理しませんでした。";
    case "rollout":
      return `ロールアウトを停止しました。${values.text ?? ""}`;
    case "rule":
      return `${values.text === values.rule ? "" : `${values.text} `}ルール「${values.rule}」`;
    default:
      return "";
  }
}

/** UI text for picks (groups of notable log lines) and for the rules that select them. */
export const picksInEnglish = {
  toRead: (count: number, text: string) => (count === 1 ? "1 thing to read" : `${text} things to read`),
  nothing: "Nothing to read",
  muted: (count: number, text: string) => (count === 1 ? "1 thing is muted." : `${text} things are muted.`),
  noneMuted: "Nothing is muted.",
  /** Continues one of the phrases above. */
  outOf: (lines: string, since: string) => `out of ${lines} ${lines === "1" ? "line" : "lines"} since ${since}.`,

  times: "Times",
  said: "What was said",
  why: "Why it is here",
  when: (first: string, last: string) => (first === last ? first : `From ${first} to ${last}`),
  writer: (service: string, number: number) => `${service}, number ${number}`,
  writers: (service: string, count: string) => `${service}, ${count} instances`,
  reason: inEnglish,
  /** Describes the lines that were not picked. `areAllLines` is true if there are no picks. */
  usual: (count: string, one: boolean, all: boolean) =>
    one ? `1 ${all ? "" : "other "}line says what it says every day.` : `${count} ${all ? "" : "other "}lines say what they say every day.`,
  showAll: "Show all",
  gone: "This one is no longer in the list.",
  back: "Back to what matters",

  first: "First",
  last: "Last",
  by: "Said by",
  exitCode: "Exit code",
  pattern: "Pattern",
  allSuch: "All lines like this",

  read: "Mark as read",
  isRead: (service: string) => `${service}: marked as read until it happens again.`,
  mute: "Mute",
  muteFor: { "1h": "for an hour", "1d": "for a day", ever: "for ever" },
  isMuted: (service: string, time: string) => `${service}: muted ${time}.`,
  mutedUntil: (moment: string) => `Muted until ${moment}.`,
  mutedForEver: "Muted for ever.",
  unmute: "Unmute",
  isUnmuted: (service: string) => `${service}: no longer muted.`,
  showIt: "Show it",
  undo: "Undo",
  mutedOnes: "Muted",
  grouping: "Merge or split",
  sameAs: "This is the same as",
  merge: "Merge",
  apartBy: "Tell apart by",
  split: "Split",
  merged: "Merged by hand from:",
  undoMerge: "Undo merge",
  /** Followed by the pattern, with the word highlighted. */
  wasSplit: "Split by hand at the marked word of",
  undoSplit: "Undo split",

  rules: "Rules",
  rulesTitle: "Your own rules",
  rulesMean: "They say which lines matter besides those that AION finds by itself.",
  example: "Begin with an example",
  fault: (line: string, message: string) => `Line ${line}: ${message}`,
  faults: (count: number) => (count === 1 ? "1 fault." : `${count} faults.`),
  tryRules: "Try on yesterday's lines",
  trying: "Reading yesterday's lines",
  wouldPick: (count: number, text: string, lines: string) =>
    count === 0 ? `These rules pick nothing out of ${lines} lines.` : `These rules pick ${count === 1 ? "1 thing" : `${text} things`} out of ${lines} lines.`,
  save: "Save",
  saved: "Saved. The rules count from now on.",
  unsaved: "Not saved yet.",
  changedMeanwhile: "Somebody else has changed the rules meanwhile. Saving again replaces theirs.",
  takeTheirs: "Show theirs",
};

export const picksInJapanese: typeof picksInEnglish = {
  toRead: (_, text) => `確認事項が ${text} 件あります`,
  nothing: "確認事項はありません",
  muted: (_, text) => `${text} 件を非表示にしています`,
  noneMuted: "非表示の項目はありません",
  outOf: (lines, since) => `${since} からの ${lines} 行を確認済み`,

  times: "回数",
  said: "内容",
  why: "理由",
  when: (first, last) => (first === last ? first : `${first} から ${last} まで`),
  writer: (service, number) => `${service} ${number} 番`,
  writers: (service, count) => `${service} (${count} インスタンス)`,
  reason: inJapanese,
  usual: (count, _, all) => `${all ? "" : "ほかの "}${count} 行は普段どおりです。`,
  showAll: "すべて表示",
  gone: "この項目はもう一覧にありません。",
  back: "確認事項に戻る",

  first: "最初",
  last: "最後",
  by: "出力元",
  exitCode: "終了コード",
  pattern: "パターン",
  allSuch: "同じ形の行をすべて表示",

  read: "既読にする",
  isRead: (service) => `${service}: 既読にしました。再び出るまで表示しません。`,
  mute: "非表示",
  muteFor: { "1h": "1 時間", "1d": "1 日", ever: "ずっと" },
  isMuted: (service, time) => `${service}: 非表示にしました (${time})。`,
  mutedUntil: (moment) => `${moment} まで非表示`,
  mutedForEver: "ずっと非表示",
  unmute: "再び表示",
  isUnmuted: (service) => `${service}: 再び一覧に表示します。`,
  showIt: "表示",
  undo: "元に戻す",
  mutedOnes: "非表示の項目",
  grouping: "まとめる、分ける",
  sameAs: "同じ内容の項目",
  merge: "まとめる",
  apartBy: "分ける基準",
  split: "分ける",
  merged: "手動でまとめた項目:",
  undoMerge: "まとめを解除",
  wasSplit: "印の語で手動で分けたパターン:",
  undoSplit: "分割を解除",

  rules: "ルール",
  rulesTitle: "独自のルール",
  rulesMean: "AION が自動で見つける行のほかに、どの行が重要かを決めます。",
  example: "例から始める",
  fault: (line, message) => `${line} 行目: ${message}`,
  faults: (count) => `誤りが ${count} 件あります。`,
  tryRules: "昨日の行で試す",
  trying: "昨日の行を読み込み中",
  wouldPick: (count, text, lines) => (count === 0 ? `${lines} 行のうち、該当する行はありません。` : `${lines} 行のうち、${text} 件が該当します。`),
  save: "保存",
  saved: "保存しました。今から有効です。",
  unsaved: "まだ保存されていません。",
  changedMeanwhile: "その間にほかの人がルールを変更しました。もう一度保存すると、その変更を上書きします。",
  takeTheirs: "その変更を表示",
};

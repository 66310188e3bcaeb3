import type { PickReason } from "../api/records";
import { cycleInEnglish, cycleInJapanese } from "./cycle";
import { japaneseAlert } from "./healthAlerts";

/**
 * The context needed to explain a pick, which is a group of log lines that AION considers important. It supplements the values in the
 * `PickReason`.
 */
export interface ReasonContext {
  service: string;
  count: number;
  isError: boolean;
  /** Formats a timestamp in the form that suits its distance from now. */
  formatTime: (iso: string) => string;
  formatNumber: (value: number) => string;
}

const TIMES_IN_WORDS = ["", "", "twice", "three times", "four times", "five times", "six times", "seven times", "eight times", "nine times", "ten times"];
const timesInWords = (factor: number, formatNumber: (value: number) => string) => TIMES_IN_WORDS[Math.round(factor)] ?? `${formatNumber(Math.round(factor))} times`;
const withFullStop = (text: string) => (/[.!?]$/.test(text) ? `${text} ` : `${text}. `);
const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

const missedCyclesText = ({ onTime = 0, goal = 0, cause = "" }: PickReason["values"], words: typeof cycleInEnglish) =>
  `${words.pickReason(onTime)} ${words.goal(goal)} ${words.causes[cause]?.description ?? ""}`.trim();

/** Phrases the reason for a pick. For `before-end`, `times` is how many of the line's `count` occurrences came directly before a crash. */
function reasonInEnglish({ code, values }: PickReason, { count, isError, formatTime, formatNumber }: ReasonContext): string {
  /** States in words that the pick is an error, so that colour is not the only indication. */
  const withSeverity = (text: string) => (isError ? `An error, ${text}` : capitalize(text));
  const since = values.since ? formatTime(values.since) : "";
  const times = values.times ?? 1;
  switch (code) {
    case "before-end": {
      const prefix = "The last line before the service exited";
      return times === 1 ? `${prefix}.` : times >= count ? `${prefix}, each time.` : `${prefix}, ${timesInWords(times, formatNumber)}.`;
    }
    case "error":
      return values.text ?? "An error.";
    case "new":
      return withSeverity("never seen before.");
    case "often":
      return withSeverity(`${timesInWords(values.factor ?? 2, formatNumber)} as often as the previous peak.`);
    case "silent":
      return `The service has logged nothing since ${since}.`;
    case "loud":
      return withSeverity(`${timesInWords(values.factor ?? 2, formatNumber)} as many lines as the previous peak.`);
    case "cycle":
      return missedCyclesText(values, cycleInEnglish);
    case "rollout":
      return values.text ?? "";
    case "outage":
      return `The service waited for its remote system: ${values.text ?? ""}`;
    case "stuck":
      return "The service was running, but handled none of the waiting kanban.";
    case "rule":
      // A rule without a reason uses its name as the text. Don't show the name twice.
      return `${values.text === values.rule ? "" : withFullStop(values.text ?? "")}Rule “${values.rule}”.`;
    default:
      return "";
  }
}

function reasonInJapanese({ code, values }: PickReason, { service, count, isError, formatTime, formatNumber }: ReasonContext): string {
  const withSeverity = (text: string) => (isError ? `エラー。${text}` : text);
  const since = values.since ? formatTime(values.since) : "";
  const times = values.times ?? 1;
  const factor = formatNumber(Math.round(values.factor ?? 2));
  switch (code) {
    case "before-end": {
      const prefix = "終了する直前の行です";
      return times === 1 ? `${prefix}。` : times >= count ? `毎回、${prefix}。` : `${prefix} (${formatNumber(times)} 回)。`;
    }
    case "error":
      // A pick from an older release has no subject.
      return values.trouble ? `${japaneseAlert(values.trouble, values.subject ?? service, values as Record<string, number>)}。` : (values.text ?? "エラーです。");
    case "new":
      return withSeverity("これまでになかった行です。");
    case "often":
      return withSeverity(`これまでの最大の ${factor} 倍の回数です。`);
    case "silent":
      return `${since} から何も出力していません。`;
    case "loud":
      return withSeverity(`行数がこれまでの最大の ${factor} 倍です。`);
    case "cycle":
      return missedCyclesText(values, cycleInJapanese);
    case "outage":
      return `接続先と通信できませんでした。詳細: ${values.text ?? ""}`;
    case "stuck":
      return "稼働していましたが、待機中のかんばんを処理しませんでした。";
    case "rollout":
      return `${japaneseAlert(code)}。詳細: ${values.text ?? ""}`;
    case "rule":
      return `${values.text === values.rule ? "" : `${values.text} `}ルール「${values.rule}」`;
    default:
      return "";
  }
}

/** UI text for picks (groups of important log lines) and for the rules that select them. */
export const picksInEnglish = {
  pickCount: (count: number, countText: string) => (count === 1 ? "1 thing to read" : `${countText} things to read`),
  noPicks: "Nothing to read",
  mutedCount: (count: number, countText: string) => (count === 1 ? "1 entry is muted." : `${countText} entries are muted.`),
  noneMuted: "Nothing is muted.",
  /** Continues one of the phrases above. */
  outOf: (lines: string, since: string) => `out of ${lines} ${lines === "1" ? "line" : "lines"} since ${since}.`,

  countColumn: "Times",
  messageColumn: "Message",
  reasonColumn: "Why it is here",
  timeRange: (first: string, last: string) => (first === last ? first : `From ${first} to ${last}`),
  serviceInstance: (service: string, number: number) => `${service}, number ${number}`,
  serviceInstances: (service: string, count: string) => `${service}, ${count} instances`,
  reason: reasonInEnglish,
  /** Describes the lines that were not picked. `areAllLines` is true if there are no picks. */
  unpickedLines: (count: string, isSingle: boolean, areAllLines: boolean) =>
    isSingle ? `1 ${areAllLines ? "" : "other "}line is routine.` : `${count} ${areAllLines ? "" : "other "}lines are routine.`,
  showAll: "Show all",
  noLongerListed: "This entry is no longer in the list.",
  back: "Back to the important lines",

  first: "First",
  last: "Last",
  instancesLabel: "Logged by",
  exitCode: "Exit code",
  pattern: "Pattern",
  showSimilar: "All lines like this",

  markAsRead: "Mark as read",
  readNotice: (service: string) => `${service}: marked as read until it happens again.`,
  mute: "Mute",
  muteFor: { "1h": "for an hour", "1d": "for a day", ever: "for ever" },
  mutedNotice: (service: string, time: string) => `${service}: muted ${time}.`,
  mutedUntil: (dateTime: string) => `Muted until ${dateTime}.`,
  mutedForEver: "Muted permanently.",
  unmute: "Unmute",
  unmutedNotice: (service: string) => `${service}: no longer muted.`,
  showIt: "Show it",
  undo: "Undo",
  mutedLink: "Muted",
  grouping: "Merge or split",
  mergeWith: "This is the same as",
  merge: "Merge",
  splitBy: "Split by",
  split: "Split",
  merged: "Merged by hand from:",
  undoMerge: "Undo merge",
  /** Followed by the pattern, with the word highlighted. */
  wasSplit: "Split by hand at the marked word of",
  undoSplit: "Undo split",

  rules: "Rules",
  rulesTitle: "Your own rules",
  rulesHelp: "Your rules mark log lines as important, in addition to the lines that AION finds automatically.",
  example: "Begin with an example",
  fault: (line: string, message: string) => `Line ${line}: ${message}`,
  faults: (count: number) => (count === 1 ? "1 error." : `${count} errors.`),
  tryRules: "Try on yesterday's lines",
  trying: "Reading yesterday's lines",
  wouldPick: (count: number, countText: string, lines: string) =>
    count === 0 ? `These rules match none of ${lines} lines.` : `These rules find ${count === 1 ? "1 important entry" : `${countText} important entries`} in ${lines} lines.`,
  save: "Save",
  saved: "Saved. The rules apply from now on.",
  unsaved: "Not saved yet.",
};

export const picksInJapanese: typeof picksInEnglish = {
  pickCount: (_, countText) => `確認事項が ${countText} 件あります`,
  noPicks: "確認事項はありません",
  mutedCount: (_, countText) => `${countText} 件を非表示にしています`,
  noneMuted: "非表示の項目はありません",
  outOf: (lines, since) => `${since} からの ${lines} 行を確認済み`,

  countColumn: "回数",
  messageColumn: "内容",
  reasonColumn: "理由",
  timeRange: (first, last) => (first === last ? first : `${first} から ${last} まで`),
  serviceInstance: (service, number) => `${service} ${number} 番`,
  serviceInstances: (service, count) => `${service} (${count} インスタンス)`,
  reason: reasonInJapanese,
  unpickedLines: (count, _, areAllLines) => `${areAllLines ? "" : "ほかの "}${count} 行は普段どおりです。`,
  showAll: "すべて表示",
  noLongerListed: "この項目はもう一覧にありません。",
  back: "確認事項に戻る",

  first: "最初",
  last: "最後",
  instancesLabel: "出力元",
  exitCode: "終了コード",
  pattern: "パターン",
  showSimilar: "同じ形の行をすべて表示",

  markAsRead: "既読にする",
  readNotice: (service) => `${service}: 既読にしました。再び出るまで表示しません。`,
  mute: "非表示",
  muteFor: { "1h": "1 時間", "1d": "1 日", ever: "ずっと" },
  mutedNotice: (service, time) => `${service}: 非表示にしました (${time})。`,
  mutedUntil: (dateTime) => `${dateTime} まで非表示`,
  mutedForEver: "ずっと非表示",
  unmute: "再び表示",
  unmutedNotice: (service) => `${service}: 再び一覧に表示します。`,
  showIt: "表示",
  undo: "元に戻す",
  mutedLink: "非表示の項目",
  grouping: "まとめる、分ける",
  mergeWith: "同じ内容の項目",
  merge: "まとめる",
  splitBy: "分ける基準",
  split: "分ける",
  merged: "手動でまとめた項目:",
  undoMerge: "まとめを解除",
  wasSplit: "印の語で手動で分けたパターン:",
  undoSplit: "分割を解除",

  rules: "ルール",
  rulesTitle: "独自のルール",
  rulesHelp: "AION が自動で見つける行のほかに、どの行が重要かを決めます。",
  example: "例から始める",
  fault: (line, message) => `${line} 行目: ${message}`,
  faults: (count) => `エラーが ${count} 件あります。`,
  tryRules: "昨日の行で試す",
  trying: "昨日の行を読み込み中",
  wouldPick: (count, countText, lines) => (count === 0 ? `${lines} 行のうち、該当する行はありません。` : `${lines} 行のうち、${countText} 件が該当します。`),
  save: "保存",
  saved: "保存しました。今から有効です。",
  unsaved: "まだ保存されていません。",
};

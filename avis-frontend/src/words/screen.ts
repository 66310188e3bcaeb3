import type { Code } from "@aion/page";

/** Screens, curves, and what the sentence at the top says of alarms and pages. */
export interface ScreenWords {
  /** In place of the web client's English sentences. */
  problems: Partial<Record<Code, string>>;
  live: (time: string) => string;
  asOf: (time: string) => string;
  noAlarm: string;
  alarmsUnknown: string;
  since: (time: string, span: string) => string;
  seen: string;
  seenAt: (time: string, user: string) => string;

  noValue: string;
  old: (span: string) => string;
  tooHigh: string;
  below: (amount: string) => string;
  on: string;
  off: string;

  /** In the order of `SPANS`. */
  spans: readonly string[];
  now: string;
  limit: (value: string) => string;
  gap: (span: string) => string;
  noValues: string;
  between: (min: string, max: string) => string;
  range: (min: string, max: string) => string;
  curveOf: (name: string) => string;
  fromLog: (count: string) => string;

  set: string;
  setOne: (label: string) => string;
  typeNumber: (range: string) => string;
  sending: string;
  written: (time: string) => string;
  refused: (time: string, reason: string) => string;
  unsure: string;
  away: (service: string) => string;

  yes: string;
  no: string;
  find: string;
  searching: string;
  /** `asked` is what the person has typed, and may be empty. */
  found: (rows: number, more: boolean, asked: string) => string;
  queryFailed: (reason: string) => string;
  download: string;
  noPicture: string;
  noPictureFile: string;

  alarm: (text: string, more: number) => string;
  notServed: (page: string, more: number) => string;
}

export const screenInEnglish: ScreenWords = {
  problems: {},
  live: (time) => `live, ${time}`,
  asOf: (time) => `This screen shows the state of ${time}.`,
  noAlarm: "No alarm.",
  alarmsUnknown: "AION can't tell whether an alarm is raised.",
  since: (time, span) => `since ${time}, for ${span}.`,
  seen: "Seen",
  seenAt: (time, user) => `Seen at ${time}${user && ` by ${user}`}.`,

  noValue: "no value",
  old: (span) => `${span} old`,
  tooHigh: "too high",
  below: (amount) => `${amount} below its limit`,
  on: "on",
  off: "off",

  spans: ["1 hour", "8 hours", "24 hours", "7 days"],
  now: "now",
  limit: (value) => `limit ${value}`,
  gap: (span) => `no values for ${span}`,
  noValues: "No values in this time.",
  between: (min, max) => `between ${min} and ${max}`,
  range: (min, max) => `${min} to ${max}`,
  curveOf: (name) => `Curve of ${name}`,
  fromLog: (count) => `From the last ${count} kanban. AION keeps 7 days of a \`curve\` in a page's \`show\`.`,

  set: "Set",
  setOne: (label) => `Set ${label}`,
  typeNumber: (range) => `Type a number${range && ` from ${range}`}, without separators.`,
  sending: "Sending…",
  written: (time) => `Written at ${time}`,
  refused: (time, reason) => `Refused at ${time}: ${reason}`,
  unsure: "Not confirmed. Check whether it has arrived.",
  away: (service) => `${service} is away.`,

  yes: "yes",
  no: "no",
  find: "Find",
  searching: "Searching…",
  found: (rows, more, asked) => `${more ? "The first " : ""}${rows === 0 ? "Nothing found" : rows === 1 ? "1 row" : `${rows} rows`}${asked && ` for ${asked}`}.${more ? " The download has all." : ""}`,
  queryFailed: (reason) => `The query failed: ${reason}`,
  download: "Download CSV",
  noPicture: "No picture yet.",
  noPictureFile: "The file of this picture is missing.",

  alarm: (text, more) => (more > 0 ? `${text.replace(/\.$/, "")}, and ${more} more ${more === 1 ? "alarm" : "alarms"}.` : /[.!?。]$/.test(text) ? text : `${text}.`),
  notServed: (page, more) => `The page ${page}${more > 0 ? ` and ${more} more` : ""} can't be served.`,
};

export const screenInJapanese: ScreenWords = {
  problems: {
    offline: "現在、接続がありません。",
    signIn: "サインインしてください。",
    forbidden: "このページにはその権限がありません。",
    busy: "混み合っています。少し待ってからやり直してください。",
    tooLarge: "大きすぎて送信できません。",
    invalid: "この内容では送信できません。",
    unavailable: "システムの準備ができていません。少し待ってからやり直してください。",
    timeout: "時間内に応答がありませんでした。",
  },
  live: (time) => `ライブ ${time}`,
  asOf: (time) => `${time} 時点の表示です。`,
  noAlarm: "アラームはありません",
  alarmsUnknown: "アラームの有無を確認できません",
  since: (time, span) => `${time} から ${span}継続中`,
  seen: "確認",
  seenAt: (time, user) => `(${time} に${user && ` ${user} が`}確認済み)`,

  noValue: "値なし",
  old: (span) => `${span}前の値`,
  tooHigh: "上限超過",
  below: (amount) => `上限まで ${amount}`,
  on: "オン",
  off: "オフ",

  spans: ["1 時間", "8 時間", "24 時間", "7 日"],
  now: "現在",
  limit: (value) => `上限 ${value}`,
  gap: (span) => `欠測 ${span}`,
  noValues: "この期間の値はありません。",
  between: (min, max) => `最小 ${min}、最大 ${max}`,
  range: (min, max) => `${min}〜${max}`,
  curveOf: (name) => `${name} のグラフ`,
  fromLog: (count) => `直近 ${count} 件のかんばんから描いています。ページの \`show\` に \`curve\` として書くと 7 日分を保持します。`,

  set: "設定",
  setOne: (label) => `${label}を設定`,
  typeNumber: (range) => `${range && `${range} の`}数値を、桁区切りなしで入力してください。`,
  sending: "送信中…",
  written: (time) => `${time} に書き込み済み`,
  refused: (time, reason) => `${time} に拒否されました: ${reason}`,
  unsure: "確認が取れません。届いたかどうか確かめてください。",
  away: (service) => `${service} は応答していません。`,

  yes: "はい",
  no: "いいえ",
  find: "検索",
  searching: "検索中…",
  found: (rows, more, asked) => `${asked && `${asked}: `}${rows === 0 ? "該当なし" : more ? `先頭の ${rows} 件 (全件はダウンロードできます)` : `${rows} 件`}`,
  queryFailed: (reason) => `検索に失敗しました: ${reason}`,
  download: "CSV をダウンロード",
  noPicture: "画像はまだありません。",
  noPictureFile: "この画像のファイルがありません。",

  alarm: (text, more) => (more > 0 ? `${text} (ほか ${more} 件のアラーム)` : text),
  notServed: (page, more) => `ページ ${page} ${more > 0 ? `ほか ${more} 件` : ""}を配信できません`,
};

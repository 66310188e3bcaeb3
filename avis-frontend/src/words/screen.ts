import type { Code } from "@aion/page";
import { japaneseRefusal } from "./refusals";

/**
 * UI text for screens (the dashboards that AION generates) and charts. Also contains the headlines about alarms, and about web pages that
 * AION can't serve.
 */
export const screenInEnglish = {
  /** Translations that replace the web client's English error messages. */
  clientErrors: {} as Partial<Record<Code, string>>,
  live: (time: string) => `live, ${time}`,
  asOf: (time: string) => `This screen shows the state as of ${time}.`,
  noAlarm: "No alarm.",
  alarmsUnknown: "AION can't tell whether an alarm is raised.",
  unreachableSources: (names: string[]) => (names.length === 0 ? "" : `${names.length === 1 ? "A source is" : "Sources are"} unreachable: ${names.join(", ")}.`),
  sourcesUnknown: "AION can't tell whether the sources are reachable.",
  activeSince: (time: string, duration: string) => `since ${time}, for ${duration}.`,
  acknowledge: "Seen",
  acknowledgedAt: (time: string, user: string) => `Seen at ${time}${user && ` by ${user}`}.`,

  noValue: "no value",
  age: (duration: string) => `${duration} old`,
  lastKnown: (value: string, duration: string) => `unknown, was ${value} ${duration} ago`,
  tooHigh: "too high",
  belowLimit: (amount: string) => `${amount} below its limit`,
  on: "on",
  off: "off",

  /** The labels of a chart's time ranges, in the order of `CHART_SPANS_MS`. */
  spans: ["1 hour", "8 hours", "24 hours", "7 days"],
  now: "now",
  limit: (value: string) => `limit ${value}`,
  lowLimit: (value: string) => `limit ${value}`,
  gap: (duration: string) => `no values for ${duration}`,
  noValues: "No values in this time range.",
  between: (min: string, max: string) => `between ${min} and ${max}`,
  range: (min: string, max: string) => `${min} to ${max}`,
  curveOf: (name: string) => `Curve of ${name}`,

  set: "Set",
  setLabel: (label: string) => `Set ${label}`,
  enterNumber: (range: string) => `Type a number${range && ` from ${range}`}, without separators.`,
  sending: "Sending…",
  written: (time: string) => `Written at ${time}`,
  refused: (time: string, { reason }: { reason: string; cause: string }) => `Refused at ${time}: ${reason}`,
  waitsForBroker: (time: string) => `Waiting for the broker since ${time}.`,
  arrived: (time: string) => `Arrived at the broker at ${time}`,
  expired: "Expired. No confirmation came in time, and AION no longer sends it.",
  unconfirmed: "Not confirmed. Check whether the value was written.",
  unreachable: (service: string) => `${service} is unreachable.`,

  yes: "yes",
  no: "no",
  find: "Find",
  searching: "Searching…",
  /** `searchText` may be empty. */
  resultCount: (rows: number, hasMore: boolean, searchText: string) => `${hasMore ? "The first " : ""}${rows === 0 ? "Nothing found" : rows === 1 ? "1 row" : `${rows} rows`}${searchText && ` for ${searchText}`}.${hasMore ? " Download the CSV file for all rows." : ""}`,
  queryFailed: (reason: string) => `The query failed: ${reason}`,
  download: "Download CSV",
  noPicture: "No picture yet.",
  noPictureFile: "The file of this picture is missing.",

  alarm: (text: string, more: number) => (more > 0 ? `${text.replace(/\.$/, "")}, and ${more} more ${more === 1 ? "alarm" : "alarms"}.` : /[.!?。]$/.test(text) ? text : `${text}.`),
  notServed: (page: string, more: number) => `The page ${page}${more > 0 ? ` and ${more} more` : ""} can't be served.`,
};

export const screenInJapanese: typeof screenInEnglish = {
  clientErrors: {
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
  unreachableSources: (names) => (names.length === 0 ? "" : `接続できないデータ元があります: ${names.join("、")}`),
  sourcesUnknown: "データ元の接続状態を確認できません。",
  activeSince: (time, duration) => `${time} から ${duration}継続中`,
  acknowledge: "確認",
  acknowledgedAt: (time, user) => `(${time} に${user && ` ${user} が`}確認済み)`,

  noValue: "値なし",
  age: (duration) => `${duration}前の値`,
  lastKnown: (value, duration) => `不明 (${duration}前は ${value})`,
  tooHigh: "上限超過",
  belowLimit: (amount) => `上限まで ${amount}`,
  on: "オン",
  off: "オフ",

  spans: ["1 時間", "8 時間", "24 時間", "7 日"],
  now: "現在",
  limit: (value) => `上限 ${value}`,
  lowLimit: (value) => `下限 ${value}`,
  gap: (duration) => `欠測 ${duration}`,
  noValues: "この期間の値はありません。",
  between: (min, max) => `最小 ${min}、最大 ${max}`,
  range: (min, max) => `${min}〜${max}`,
  curveOf: (name) => `${name} のグラフ`,

  set: "設定",
  setLabel: (label) => `${label}を設定`,
  enterNumber: (range) => `${range && `${range} の`}数値を、桁区切りなしで入力してください。`,
  sending: "送信中…",
  written: (time) => `${time} に書き込み済み`,
  refused: (time, { reason, cause }) => `${time}: ${japaneseRefusal(cause, reason)}`,
  waitsForBroker: (time) => `${time} からブローカーへの送信待ちです。`,
  arrived: (time) => `${time} にブローカーに届きました`,
  expired: "期限切れです。時間内に受信確認がなかったため、今後は送信しません。",
  unconfirmed: "確認が取れません。届いたかどうか確かめてください。",
  unreachable: (service) => `${service} は応答していません。`,

  yes: "はい",
  no: "いいえ",
  find: "検索",
  searching: "検索中…",
  resultCount: (rows, hasMore, searchText) => `${searchText && `${searchText}: `}${rows === 0 ? "該当なし" : hasMore ? `先頭の ${rows} 件 (全件はダウンロードできます)` : `${rows} 件`}`,
  queryFailed: (reason) => `検索に失敗しました: ${reason}`,
  download: "CSV をダウンロード",
  noPicture: "画像はまだありません。",
  noPictureFile: "この画像のファイルがありません。",

  alarm: (text, more) => (more > 0 ? `${text} (ほか ${more} 件のアラーム)` : text),
  notServed: (page, more) => `ページ ${page} ${more > 0 ? `ほか ${more} 件` : ""}を配信できません`,
};

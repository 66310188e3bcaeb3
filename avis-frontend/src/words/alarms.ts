import type { ShowAlarm } from "@aion/page";
import { JAPANESE_BLIND_CAUSES, japaneseAlert } from "./healthAlerts";

/**
 * UI text for alarms, and for the items ("things") that dashboards ("screens") show as tiles and rows. "Seen" means acknowledged, and
 * "shelved" temporarily suppressed.
 */
export const alarmsInEnglish = {
  title: "Alarms",
  priority: { high: "High priority", normal: "", low: "Low priority" } satisfies Record<ShowAlarm["priority"], string>,
  alarmCount: (count: number) => (count === 1 ? "1 alarm" : `${count} alarms`),
  cleared: (since: string) => `raised at ${since}. Cleared, but not yet marked as seen.`,
  shelved: (to: string, user: string, reason: string) => `Shelved until ${to}${user && ` by ${user}`}: ${reason}`,
  emptyList: "No rule reports an alarm.",
  noneActive: "No active alarm.",
  cannotEvaluate: (service: string, { reason }: { reason: string; cause: string }) => `${service} can't evaluate its input: ${reason}`,
  coverage: (checked: string, limits: string) => `${checked} of ${limits} limits are checked`,
  someLimitsUnchecked: "No alarm, but some limits are not checked.",
  /**
   * Translations of the reasons why a limit is not checked, keyed by the cause's code. Empty in English, because the device sends English
   * reasons.
   */
  uncheckedCauses: {} as Record<string, string>,
  acknowledgeAll: (count: string) => `Mark all ${count} as seen`,
  more: (count: string) => `+${count} more`,
  /** Translates a rule's default alarm text. */
  defaultText: (text: string) => text,
  measured: (value: string) => `Measured ${value}.`,
  inAlarm: "alarm",
  soundOn: "Sound is on",
  soundOff: "Sound is off",
  soundBlocked: "The browser blocks sound. Tap to allow it",
  screenLink: (title: string) => `Screen: ${title}`,
  shelve: "Shelve",
  unshelve: "End shelving",
  reason: "Reason",
  durationLabel: "For",
  cancel: "Cancel",
  forget: "Forget",
  confirmForget: (name: string) => `Remove ${name} and its alarms, until it sends again?`,
  silentThings: "Tiles and rows without new values",
  sendsNoValues: (name: string, more: number) => (more > 0 ? `${name} and ${more} more send no values.` : `${name} sends no values.`),
  blindThings: (name: string, more: number) => `${name}${more > 0 ? ` and ${more} more` : ""} can't be checked.`,
  blind: "An alarm can't be checked",
  lastValue: (duration: string) => `Last value ${duration} ago`,
  name: "Name",
  noThings: (field: string) => `No kanban with the field "${field}" has arrived yet.`,
  thingLimitReached: (count: string, field: string) => `A screen shows at most ${count} values of "${field}". Further values are not shown.`,
  noCurve: "No chart is available. AION keeps at most 200 charts for all tiles and rows together.",
};

export const alarmsInJapanese: typeof alarmsInEnglish = {
  title: "アラーム",
  priority: { high: "優先度 高", normal: "", low: "優先度 低" },
  alarmCount: (count) => `アラーム ${count} 件`,
  cleared: (since) => `${since} に発生、復帰済み・未確認`,
  shelved: (to, user, reason) => `${to} まで保留${user && ` (${user})`}: ${reason}`,
  emptyList: "一覧に表示するアラームはありません。",
  noneActive: "発生中のアラームはありません",
  cannotEvaluate: (service, { reason, cause }) => `${japaneseAlert("cant-judge", service)}。${JAPANESE_BLIND_CAUSES[cause] ?? reason}`,
  coverage: (checked, limits) => `しきい値 ${limits} 件中 ${checked} 件を監視中`,
  someLimitsUnchecked: "アラームはありませんが、監視できていないしきい値があります",
  uncheckedCauses: { unheard: "データを受信していません", silent: "データが途絶えています", waiting: "次の全点読み取りを待っています", missing: "データにこのタグがありません", invalid: "有効な値がありません", stale: "このタグの受信が途絶えています", dependent: "条件または設定値のタグが無効です", unreadable: "この行の発報条件を読み取れません", impossible: "この型では発報しない設定値です" },
  acknowledgeAll: (count) => `${count} 件をすべて確認`,
  more: (count) => `ほか ${count} 件`,
  defaultText: (text) =>
    text
      .replace(/^ is above (-?[\d.]+)$/, " が上限 $1 を超過")
      .replace(/^ is below (-?[\d.]+)$/, " が下限 $1 未満")
      .replace(/^ is (no|not a) number$/, " が数値ではありません")
      .replace(/^ has no valid value/, " に有効な値がありません")
      .replace(/^No kanban for (\w+)$/, "$1 の間かんばんが届いていません"),
  measured: (value) => `測定値 ${value}。`,
  inAlarm: "アラーム",
  soundOn: "警報音 オン",
  soundOff: "警報音 オフ",
  soundBlocked: "ブラウザーが音を止めています。タップして許可",
  screenLink: (title) => `画面: ${title}`,
  shelve: "保留",
  unshelve: "保留を解除",
  reason: "理由",
  durationLabel: "期間",
  cancel: "キャンセル",
  forget: "削除",
  confirmForget: (name) => `${name} とそのアラームを、次に値が届くまで削除しますか?`,
  silentThings: "値が届いていないタイルと行",
  sendsNoValues: (name, more) => `${name} ${more > 0 ? `ほか ${more} 件` : ""}から値が届いていません。`,
  blindThings: (name, more) => `${name} ${more > 0 ? `ほか ${more} 件` : ""}を判定できません。`,
  blind: "判定できないアラームがあります",
  lastValue: (duration) => `最後の値は ${duration}前`,
  name: "名前",
  noThings: (field) => `フィールド「${field}」を持つかんばんは、まだ届いていません。`,
  thingLimitReached: (count, field) => `表示できる「${field}」は ${count} 件までです。それ以上は表示されません。`,
  noCurve: "グラフはありません。タイルと行のグラフは合計 200 本までです。",
};

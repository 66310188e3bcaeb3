/**
 * The causes that rules and connectors record with a dead letter, in the header `aion-dead-cause`. docs/clients/amqp.md lists them.
 * A screen shows them when a control is refused.
 */
export const JAPANESE_REFUSALS: Readonly<Record<string, string>> = {
  late: "データの到着が遅く、ルールはその時刻の処理をすでに終えています。",
  expired: "有効時間 (maxAge) を過ぎたため、書き込みを中止しました。もう一度操作してください。",
  superseded: "より新しい値が書き込み済みのため、書き込みませんでした。",
  "no-target": "書き込み先の設備またはタグを特定できません。services.yml を確認してください。",
  "invalid-value": "この値は書き込めません。範囲と型を確認してください。",
  rejected: "設備が書き込みを拒否しました。",
  unconfirmed: "設備から応答がなく、書き込まれたかどうか不明です。設備の状態を確認してください。",
  busy: "設備と通信できず、書き込み待ちが多すぎるため、書き込みませんでした。",
  "not-recorded": "操作をディスクに記録できないため、書き込みませんでした。",
};

/** The causes whose `reason` adds nothing that an operator needs. The others quote the machine, or name the value. */
const WITHOUT_DETAIL = new Set(["late", "superseded"]);

/** Explains a refusal in Japanese. Without a known cause, as from a user's program, the `reason` is the only detail. */
export const japaneseRefusal = (cause: string, reason: string) => (JAPANESE_REFUSALS[cause] ?? "受け付けられませんでした。") + (reason && !WITHOUT_DETAIL.has(cause) ? ` (詳細: ${reason})` : "");

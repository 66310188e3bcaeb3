import { JAPANESE_CAUSES } from "./causes";

/** A health alert, as far as its wording needs it. An older release, or a stored entry, may lack the optional fields. */
export interface HealthAlert {
  code: string;
  subject: string;
  /** AION's English summary. */
  text: string;
  reason?: string;
  /** AION's English suggestion for a fix. */
  cure?: string;
  cause?: string;
  figures?: Readonly<Record<string, number | undefined>> | undefined;
}

/** `name` is the subject, ready for a particle. `figures` are documented in `DeviceTrouble`. */
type Title = (name: string, figures: NonNullable<HealthAlert["figures"]>) => string;

const whole = (value: number) => Math.round(value).toLocaleString("ja");
const timeLeft = (hours: number) => (hours >= 2 ? `${whole(hours)} 時間` : `${whole(Math.max(1, hours * 60))} 分`);
/** Returns a phrase about a figure, or nothing if the alert lacks that figure. */
const about = (figure: number | undefined, phrase: (value: number) => string) => (figure === undefined ? "" : phrase(figure));
const kanbanCount = (count: number | undefined) => about(count, (value) => ` ${whole(value)} 件`);

const SEE_SERVICE = "パイプラインでこのサービスを開き、原因を確認してください。";
const SEE_DEAD_LETTERS = "「処理不能」のページで理由を確認し、再送するか削除してください。";
const FREE_QUEUE = "このサービスを復旧するか、ディスクの空きを増やしてください。";
const SEE_DISK = "「ディスク」のページで、削除されないファイルを確認してください。";

/** The Japanese sentence and advice for each code in config/compatibility/health-alerts.txt. Screens and the page both use them. */
export const JAPANESE_ALERTS: Readonly<Record<string, readonly [title: Title, advice: string]>> = {
  "gives-up": [(name) => `${name}がかんばんの処理に失敗しています`, SEE_DEAD_LETTERS],
  lost: [() => "かんばんが消失しました", "「かんばん」のページで途中で止まったフローを探し、送り直してください。"],
  "read-only": [() => "ディスクが読み取り専用になっています", "dmesg でディスクのエラーを確認し、点検または交換してください。"],
  blocked: [() => "RabbitMQ がかんばんを受け付けません", "RabbitMQ のディスクとメモリの空きを確認してください。"],
  full: [(name) => `${name}のキューが満杯です`, FREE_QUEUE],
  down: [(name, { affected = 0, instances = 0 }) => `${name}${affected < instances ? `の ${instances} 個中 ${affected} 個` : ""}が停止しています`, SEE_SERVICE],
  "cant-judge": [(name) => `${name}が判定できません`, SEE_SERVICE],
  crashing: [(name) => `${name}が異常終了を繰り返しています`, SEE_SERVICE],
  stuck: [(name, { affected = 0, instances = 0 }) => `${name}${affected < instances ? `の ${instances} 個中 ${affected} 個` : ""}の処理が止まっています`, SEE_SERVICE],
  outage: [(name) => `${name}が接続先と通信できません`, "接続先の電源、ネットワーク、設定を確認してください。"],
  "no-routes": [(name) => `${name}が新しい経路を待っています`, "原因を取り除くか、aionctl rollback で services.yml を元に戻してください。"],
  disk: [(_, { percent }) => `ディスクの使用率が${about(percent, (value) => ` ${whole(value)} % から`)}下がりません`, SEE_DISK],
  behind: [(name) => `${name}の処理が遅れています`, "処理を軽くするか、送る件数を減らしてください。"],
  unknown: [(name) => (name === "AION " ? `${name}の状態は不明です` : `${name}が応答しません`), "動作しているかを確認し、ログを調べてください。"],
  drops: [(name, { count }) => `${name}のバッファーが満杯のため、古いかんばんを${kanbanCount(count)}削除しました`, FREE_QUEUE],
  "no-replica": [(name) => `${name}にレプリカがありません`, "フェイルオーバーすると、積算値やアラームの最新の状態が失われます。レプリカを起動してください。意図して外した場合は、AION を再起動してください。"],
  "disk-low": [() => "ディスクの空きがわずかです", "すぐに空きを増やしてください。"],
  spill: [(name, { hours = Infinity }) => `${name}宛てのかんばんがディスクにたまっています${hours > 0 && hours < 72 ? ` (満杯まで約 ${timeLeft(hours)})` : ""}`, "バッファーが満杯になる前に、宛先を復旧してください。"],
  away: [() => "ワーカーと通信できません", "電源とネットワークを確認してください。"],
  "no-part": [() => "ワーカーにマスターの設定が適用されていません", "「ワーカー」のページで理由を確認してください。"],
  "refused-file": [() => "services.yml にエラーがあり、適用されませんでした", "services.yml を修正してください。それまでは、最後の正しいファイルで動作します。"],
  rollout: [() => "ロールアウトを停止しました", "変更内容を修正し、もう一度適用してください。"],
  cycle: [(name, { onTime, goal }) => `${name}が周期に間に合っていません${about(onTime, (value) => ` (時間内 ${value} %、目標 ${goal} %)`)}`, SEE_SERVICE],
  page: [(name) => `${name}を配信できません`, "services.yml で、このページの設定を修正してください。"],
  "disk-fills": [(_, { hours }) => `ディスクが${about(hours, (value) => `あと約 ${timeLeft(value)}で`) || " 1 日以内に"}満杯になります`, SEE_DISK],
  "log-behind": [(_, { seconds }) => `ログの保存が${seconds ? ` ${seconds < 120 ? `${whole(seconds)} 秒` : timeLeft(seconds / 3_600)}` : ""}遅れています`, "RabbitMQ と MongoDB、およびそのディスクを確認してください。"],
  dead: [(name, { count }) => `${name}に処理不能のかんばんが${kanbanCount(count)}あります`, SEE_DEAD_LETTERS],
  "backup-failed": [() => "前回のバックアップに失敗しました", "次回のバックアップまでに、原因を取り除いてください。"],
  warning: [(name) => `${name}に警告があります`, "動作は続いています。詳細を確認してください。"],
  wear: [() => "フラッシュメモリの消耗が速すぎます", "ディスクへの書き込みを減らすか、SSD を使ってください。"],
  restarted: [(name) => `${name}を再起動しました`, ""],
  repaired: [(name) => `${name}を修復しました`, ""],
  restored: [() => "バックアップから復元しました", ""],
  dropped: [(name, { count }) => `${name}宛てのかんばんが${count ? `${kanbanCount(count)}欠落しました` : "欠落したおそれがあります"}`, ""],
  rerouted: [(name) => `処理中のかんばんを残したまま、${name}の経路を変更しました`, ""],
  "maybe-lost": [(name) => `${name}でかんばんが消失したおそれがあります`, ""],
  "state-lost": [(name) => `${name}の状態の一部が失われました`, "積算値とアラームが正しいか、確認してください。"],
  other: [(name) => `${name}に確認の必要な異常があります`, ""],
};

/** The codes whose Japanese text says all that the English `reason` says. */
const WITHOUT_DETAIL = new Set(["away", "cycle", "disk", "no-replica", "state-lost"]);

/** AION writes a subject that is not a service as `KIND NAME`. */
const SUBJECT_KINDS: Readonly<Record<string, string>> = { page: "ページ", node: "ノード", device: "デバイス" };

const entryOf = (code: string) => JAPANESE_ALERTS[code] ?? JAPANESE_ALERTS.other;

/** Returns the Japanese sentence for an alert, without a full stop. `more` counts further subjects with the same alert. */
export function japaneseAlert(code: string, subject = "", figures: HealthAlert["figures"] = {}, more = 0): string {
  const name = subject.replace(/^\w+(?= )/, (kind) => SUBJECT_KINDS[kind] ?? kind) || "AION";
  return entryOf(code)?.[0](more > 0 ? `${name} ほか ${more} 件` : `${name} `, figures) ?? "";
}

export function japaneseAdvice({ code, subject, cause = "" }: HealthAlert): string {
  const [kind, node] = subject.split(" ");
  if (kind === "node" && node) return `ノードを修理してください。または、電源を切ってから次を実行してください: kubectl taint node ${node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`;
  return (JAPANESE_CAUSES[cause] ?? "") + entryOf(code)?.[1];
}

/** Returns the `reason`, which often quotes a program or a remote system, as a labelled detail. */
export const japaneseDetail = ({ code, reason }: HealthAlert) => (reason && !WITHOUT_DETAIL.has(code) ? `詳細: ${reason}` : "");

/** Why an alarm rule can't evaluate its input, for each constant of `RuleTrouble.Cause`. */
export const JAPANESE_BLIND_CAUSES: Readonly<Record<string, string>> = {
  GIVES_UP: "届いたデータを処理できません。センサーとアラームの設定を確認してください。",
  SLOW: "判定に時間がかかり、データがたまっています。",
  DEAD_FULL: "処理不能のかんばんが満杯です。不要なものを削除してください。",
  NEXT_FULL: "次のサービスのキューが満杯です。",
  NO_STATE: "アラームの状態を読み書きできません。Redis を確認してください。",
  NO_QUEUE: "データを受け取れません。RabbitMQ を確認してください。",
  UPSTREAM: "前段のサービスでデータが止まっています。",
  FAILED: "内部エラーが発生しました。AION のログを確認してください。",
};

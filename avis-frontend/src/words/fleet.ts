import type { WorkerTrouble } from "../model/kinds";
import { japaneseAlert } from "./healthAlerts";

/** The singular and plural phrase for each problem. */
const PHRASES: Record<WorkerTrouble, readonly [string, string]> = {
  "gives-up": ["fails to handle kanban", "fail to handle kanban"],
  lost: ["loses kanban", "lose kanban"],
  blocked: ["accepts no kanban", "accept no kanban"],
  full: ["has a full queue", "have a full queue"],
  down: ["has a service down", "have a service down"],
  "read-only": ["has a read-only disk", "have a read-only disk"],
  "cant-judge": ["has a failing rule", "have a failing rule"],
  crashing: ["has a failing service", "have a failing service"],
  stuck: ["has a stuck service", "have a stuck service"],
  outage: ["waits for a remote system", "wait for a remote system"],
  disk: ["has a full disk", "have a full disk"],
  "no-routes": ["waits for new routes", "wait for new routes"],
  behind: ["falls behind", "fall behind"],
  unknown: ["does not report", "do not report"],
  away: ["is unreachable", "are unreachable"],
  refused: ["refuses its file", "refuse their files"],
  held: ["gets no updates", "get no updates"],
  removed: ["was removed", "were removed"],
};
const countPhrase = (count: number, state: string) => (count > 0 ? [`${count} ${count === 1 ? "is" : "are"} ${state}`] : []);
const subjectOf = (service: string) => service || "A service";
const DESCRIPTIONS: Record<WorkerTrouble, (service: string) => string> = {
  "gives-up": (service) => `${subjectOf(service)} failed to handle some kanban.`,
  lost: () => "Kanban were lost: a microservice sent them, but they are in no queue.",
  blocked: () => "The worker's RabbitMQ is not accepting kanban.",
  full: (service) => `${subjectOf(service)} has a full queue, so its senders wait.`,
  down: (service) => `${subjectOf(service)} is down.`,
  "read-only": () => "The worker's disk is read-only.",
  "cant-judge": (service) => `${subjectOf(service)} can't evaluate its input.`,
  crashing: (service) => `${subjectOf(service)} keeps exiting.`,
  stuck: (service) => `${subjectOf(service)} is running, but is not handling any kanban.`,
  outage: (service) => `${subjectOf(service)} is waiting for its remote system.`,
  disk: () => "The worker's disk is still full.",
  "no-routes": (service) => `${subjectOf(service)} is waiting for its new routes.`,
  behind: (service) => `${subjectOf(service)} is falling behind.`,
  unknown: () => "The worker is connected, but has not reported its health.",
  away: () => "The worker has not reported since the master started.",
  refused: () => "The worker rejected its new configuration, and still runs the previous one.",
  held: () => "The master is not sending updates to this worker, so the worker keeps its current configuration.",
  removed: () => "The worker was removed, but services.yml still needs it.",
};

/** UI text for the page that lists a master's workers. */
export const fleetInEnglish = {
  title: "Workers",
  /** The headline has one clause per problem, followed by a summary of the remaining workers. */
  troubleClause: ([first = "", ...more]: readonly string[], trouble: WorkerTrouble) => (more.length === 0 ? `${first} ${PHRASES[trouble][0]}` : `${first} and ${more.length} more ${PHRASES[trouble][1]}`),
  joinClauses: (clauses: readonly string[]) => `${clauses.join(", ")}.`,
  remainingWorkers: (troubledCount: number, away: number, healthy: number) => [...countPhrase(troubledCount, "also unhealthy"), ...countPhrase(away, "unreachable"), ...countPhrase(healthy, "healthy")].join(", ").replace(/.$/, "$&."),
  allConnected: (count: number) => (count === 1 ? "The worker is connected." : `All ${count} workers are connected.`),
  noAnswerFrom: (name: string) => `${name} is not responding.`,

  noWorkers: "This device has no workers. A device becomes one with `aionctl device join CODE --manage`.",
  ageLegend: "If a number is older than 10 s, its age is shown below it.",
  inTrouble: "Unhealthy or unreachable",
  /** Shown inside a worker's box. */
  state: (trouble: WorkerTrouble | null) => (trouble === "away" ? "unreachable" : trouble ? PHRASES[trouble][0].replace(/^has an? /, "") : "healthy"),
  stateSince: (state: string, time: string) => `${state} since ${time}`,
  /** Shown next to a worker's box. */
  describe: (trouble: WorkerTrouble, service: string) => DESCRIPTIONS[trouble](service),
  noReportFor: (duration: string) => `No report for ${duration}.`,
  unreachableHint: "Check the worker's power and network. Its kanban are queued until it reconnects.",
  givenUp: (count: string) => `${count} failed`,
  lost: (count: string) => `${count} lost`,
  ago: (duration: string) => `${duration} ago`,
  healthyOfTotal: (healthy: number, total: number) => `${healthy} of ${total} ${healthy === 1 ? "is" : "are"} healthy`,
  others: "Others",
  devices: (count: number) => (count === 1 ? "1 device" : `${count} devices`),
  serviceOn: (service: string, device: string) => `${service} on ${device}`,
  devicesMissing: (names: string) => `Steps may be missing. These devices did not answer: ${names}.`,
};

const JAPANESE_STATES: Record<WorkerTrouble, string> = {
  "gives-up": "処理に失敗",
  lost: "かんばん消失",
  blocked: "受付停止",
  full: "キュー満杯",
  down: "サービス停止",
  "read-only": "書き込み不可",
  "cant-judge": "判定不能",
  crashing: "異常終了が続く",
  stuck: "処理が停止",
  outage: "通信断",
  disk: "ディスク満杯",
  "no-routes": "経路待ち",
  behind: "処理に遅れ",
  unknown: "状態不明",
  away: "未接続",
  refused: "設定を拒否",
  held: "設定を保留",
  removed: "削除済み",
};
const japaneseCountPhrase = (count: number, state: string) => (count > 0 ? [`${state} ${count} 台`] : []);
/** The problems that only the master sees. All others are the worker's own health alerts. */
const JAPANESE_DESCRIPTIONS: Partial<Record<WorkerTrouble, string>> = {
  unknown: "接続していますが、状態がわかりません。",
  away: "マスターの起動後、一度も報告がありません。",
  refused: "services.yml の担当部分を受け付けず、以前のファイルで動いています。",
  held: "マスターは services.yml の担当部分を送信しません。今の設定で動いています。",
  removed: "削除されましたが、services.yml ではまだ必要です。",
};

export const fleetInJapanese: typeof fleetInEnglish = {
  title: "ワーカー",
  troubleClause: ([first = "", ...more], trouble) => `${first}${more.length > 0 ? ` ほか ${more.length} 台` : " "}は${JAPANESE_STATES[trouble]}`,
  joinClauses: (clauses) => clauses.join("、"),
  remainingWorkers: (troubledCount, away, healthy) => [...japaneseCountPhrase(troubledCount, "ほかの異常"), ...japaneseCountPhrase(away, "未接続"), ...japaneseCountPhrase(healthy, "正常")].join("、"),
  allConnected: (count) => `ワーカー ${count} 台が接続中`,
  noAnswerFrom: (name) => `${name} が応答しません`,

  noWorkers: "このデバイスにワーカーはありません。`aionctl device join CODE --manage` で追加できます。",
  ageLegend: "番号の下は、最後の報告からの時間です (10 秒以上のとき)。",
  inTrouble: "異常または未接続",
  state: (trouble) => (trouble ? JAPANESE_STATES[trouble] : "正常"),
  stateSince: (state, time) => `${time} から${state}`,
  describe: (trouble, service) => JAPANESE_DESCRIPTIONS[trouble] ?? `${japaneseAlert(trouble, service || "サービス")}。`,
  noReportFor: (duration) => `最後の報告は ${duration}前です。`,
  unreachableHint: "電源とネットワークを確認してください。宛先がこのデバイスのかんばんは、再接続まで待機します。",
  givenUp: (count) => `${count} 件失敗`,
  lost: (count) => `${count} 件消失`,
  ago: (duration) => `${duration}前`,
  healthyOfTotal: (healthy, total) => `${total} 台中 ${healthy} 台が正常`,
  others: "その他",
  devices: (count) => `${count} 台`,
  serviceOn: (service, device) => `${device} の ${service}`,
  devicesMissing: (names) => `応答のないデバイスがあるため、一部が欠けている可能性があります: ${names}`,
};

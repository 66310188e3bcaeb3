/**
 * The phrases for the tools with which a change can be made, keyed by AION's tool code. `original` is the aionctl of AION's predecessor.
 */
const TOOLS_IN_ENGLISH: Record<string, string> = { page: "on the page", aionctl: "with aionctl", api: "by a program", master: "as its master", rollout: "by a roll-out that was rolled back", original: "with the original's aionctl", file: "in the file itself" };

/** UI text for the pipeline's last 24 hours and for the change history of services.yml. */
export const historyInEnglish = {
  title: "Last 24 hours",
  legend: "Finished above the line, waiting below it",
  serviceLegend: "Handled ↑, waiting ↓",
  noTraffic: "No kanban was finished or waited in the last 24 hours.",
  now: "now",
  timeLabel: "Time",
  notRunning: "AION was not running.",
  longestQueue: (count: string, service: string, time: string) => `Longest queue at ${time}: ${count} waiting for ${service}`,
  /** The peak values of a chart. */
  peaks: (rate: string, waiting: string) => `peaks: ${rate}, ${waiting} waiting`,
  perMinute: (count: string) => `${count}/min`,
  logsOfPeriod: "Logs of that time",
  kanbanOfPeriod: "Kanban of that time",

  /**
   * Describes who made a change. The name may be empty.
   *
   * @param via AION's code for the tool that was used
   */
  author: (name: string, via: string) => [name, TOOLS_IN_ENGLISH[via]].filter(Boolean).join(", "),
  onlyLayout: "Only comments or layout changed.",
};

const TOOLS_IN_JAPANESE: Record<string, string> = { page: "ページから", aionctl: "aionctl から", api: "プログラムから", master: "マスターから", rollout: "ロールアウトの取り消しで", original: "元の aionctl から", file: "ファイルを直接編集" };

export const historyInJapanese: typeof historyInEnglish = {
  title: "過去24時間",
  legend: "線の上が完了、下が待ち",
  serviceLegend: "処理 ↑、待ち ↓",
  noTraffic: "過去 24 時間に、完了したかんばんも待ちもありません。",
  now: "現在",
  timeLabel: "時刻",
  notRunning: "AION は動いていませんでした。",
  longestQueue: (count, service, time) => `待ちの最大は ${time}、${service} で ${count} 件`,
  peaks: (rate, waiting) => `最大 ${rate}、待ち最大 ${waiting} 件`,
  perMinute: (count) => `${count}/分`,
  logsOfPeriod: "この時刻のログ",
  kanbanOfPeriod: "この時刻のかんばん",

  author: (name, via) => [name, TOOLS_IN_JAPANESE[via]].filter(Boolean).join("、"),
  onlyLayout: "コメントか体裁だけの変更です。",
};

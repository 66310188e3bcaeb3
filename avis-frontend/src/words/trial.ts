import type { UntriedReason } from "../model/kinds";

type OfDifference = (count: string, subject: string, earlier: string) => string;

/** A change, tried on the kanban of the past. */
export interface TrialWords {
  tryIt: string;
  title: string;
  span: string;
  spans: Record<"1h" | "24h" | "7d", string>;
  logOf: string;
  thisDevice: string;
  running: string;
  starts: string;
  soFar: (count: string) => string;
  cancel: string;
  failed: string;
  brokeOff: string;

  nothingApplied: string;
  wouldGiveUp: (service: string, count: string) => string;
  wouldFinish: (service: string, count: string, before: string) => string;
  otherValues: (service: string) => string;
  wouldGet: (service: string, count: string, before: string) => string;
  fewerGivenUp: string;
  nothingRan: string;
  notAllTried: (services: string) => string;
  alike: string;

  noRuleChanged: string;
  tried: (count: string, since: string, time: string) => string;
  leftOut: (count: string) => string;
  where: string;
  pastsOf: (service: string) => string;
  past: Record<"gone" | "added", string>;
  eachWouldDo: string;
  columns: [string, string, string, string];
  same: string;
  difference: Record<"NEW" | "MISSING" | "KEY" | "FIELD" | "GIVEN_UP" | "OTHER", OfDifference>;
  firstAt: (time: string) => string;
  givesUpToday: (count: string) => string;
  takes: (time: string, before: string) => string;
  notCompared: (count: string) => string;
  notTried: string;
  whyUntried: Record<UntriedReason, string>;
  wouldLeave: string;
  didNotRun: string;
  asMany: (count: string) => string;
  insteadOf: (count: string, before: string) => string;

  theChange: string;
  lookFirst: (service: string) => string;
  back: string;
  applyAnyway: string;
  programsWait: (names: string) => string;
  runPrograms: string;
  saveAsTest: string;
}

export const trialInEnglish: TrialWords = {
  tryIt: "Try",
  title: "Trial",
  span: "Kanban of",
  spans: { "1h": "the last hour", "24h": "the last 24 hours", "7d": "the last 7 days" },
  logOf: "From the log of",
  thisDevice: "this device",
  running: "Trying the change on the log.",
  starts: "The trial is starting.",
  soFar: (count) => `${count} kanban so far`,
  cancel: "Cancel",
  failed: "The trial has no result.",
  brokeOff: "The connection to AION ended before the trial did.",

  nothingApplied: "Nothing is applied.",
  wouldGiveUp: (service, count) => `With this change, ${service} would have given up ${count} kanban.`,
  wouldFinish: (service, count, before) => `With this change, ${service} would have finished ${count} kanban instead of ${before}.`,
  otherValues: (service) => `With this change, ${service} would have had other results.`,
  wouldGet: (service, count, before) => `With this change, ${service} would have got ${count} kanban instead of ${before}.`,
  fewerGivenUp: "With this change, fewer kanban would have been given up.",
  nothingRan: "No kanban has tried the change.",
  notAllTried: (services) => `The trial could not try ${services}.`,
  alike: "All that ran would have done the same.",

  noRuleChanged: "The change concerns no rule, program or edge of this device.",
  tried: (count, since, time) => `${count} kanban since ${since}, tried in ${time}.`,
  leftOut: (count) => `${count} more are left out, because their files are gone.`,
  where: "Where it differs",
  pastsOf: (service) => `When ${service} finished kanban, and when it would have`,
  past: { gone: "was", added: "would be" },
  eachWouldDo: "What each microservice would have done",
  columns: ["microservice", "finished", "would finish", "difference"],
  same: "the same",
  difference: {
    NEW: (count, key) => `${count} more ${key}`,
    MISSING: (count, key) => `${count} fewer ${key}`,
    KEY: (count, key, earlier) => `${count} with the key ${key} instead of ${earlier}`,
    FIELD: (count, field) => `${count} with another ${field}`,
    GIVEN_UP: (count, reason) => `would give up ${count}: ${reason}`,
    OTHER: (count) => `${count} of further kinds`,
  },
  firstAt: (time) => `The first, at ${time}:`,
  givesUpToday: (count) => `gives up ${count} without the change`,
  takes: (time, before) => `${time} for each kanban instead of ${before}`,
  notCompared: (count) => `${count} at the ends of the span not compared`,
  notTried: "Not tried",
  whyUntried: {
    READY_MADE: "It has changed, and no trial runs this ready-made.",
    SOURCE: "It has changed, and the log does not have what a source reads.",
    PROGRAM: "It has changed, and runs only if you allow it.",
    NO_KANBAN: "No kanban of this span reached it.",
    SHORT_SPAN: "Its outputs depend on kanban outside the span. Try a longer one.",
    UNKNOWN_SENDER: "The file has no such microservice.",
  },
  wouldLeave: "What would have left the pipeline",
  didNotRun: "these did not run",
  asMany: (count) => `${count} kanban, as many as before`,
  insteadOf: (count, before) => `${count} kanban instead of ${before}`,

  theChange: "The change",
  lookFirst: (service) => `${service} would give up kanban that it handles today. Look at them before you apply.`,
  back: "Back to the file",
  applyAnyway: "Apply anyway",
  programsWait: (names) => `These programs have changed, and did not run: ${names}. In a trial they get a RabbitMQ of their own and \`AION_TRIAL=true\`. What they do elsewhere is real.`,
  runPrograms: "Try with these programs",
  saveAsTest: "`--save services.test.yml` turns the first difference into a test.",
};

export const trialInJapanese: TrialWords = {
  tryIt: "試す",
  title: "試行",
  span: "対象のかんばん",
  spans: { "1h": "過去1時間", "24h": "過去24時間", "7d": "過去7日間" },
  logOf: "使うログ",
  thisDevice: "このデバイス",
  running: "ログで変更を試しています。",
  starts: "試行を開始しています。",
  soFar: (count) => `ここまで ${count} 件`,
  cancel: "中止",
  failed: "試行の結果はありません。",
  brokeOff: "試行が終わる前に AION との接続が切れました。",

  nothingApplied: "何も適用されていません。",
  wouldGiveUp: (service, count) => `この変更では、${service} が ${count} 件のかんばんをあきらめていました。`,
  wouldFinish: (service, count, before) => `この変更では、${service} の完了は ${before} 件ではなく ${count} 件でした。`,
  otherValues: (service) => `この変更では、${service} の結果が異なっていました。`,
  wouldGet: (service, count, before) => `この変更では、${service} に届くのは ${before} 件ではなく ${count} 件でした。`,
  fewerGivenUp: "この変更では、処理をあきらめるかんばんが減っていました。",
  nothingRan: "この変更を通ったかんばんはありません。",
  notAllTried: (services) => `${services} は試せませんでした。`,
  alike: "実行したものの結果はすべて同じでした。",

  noRuleChanged: "この変更は、このデバイスのルール、プログラム、接続のどれにも関係しません。",
  tried: (count, since, time) => `${since} 以降の ${count} 件を ${time} で試しました。`,
  leftOut: (count) => `ほかの ${count} 件は、ファイルがないため除きました。`,
  where: "違いのある時刻",
  pastsOf: (service) => `${service} がかんばんを完了した時刻と、変更後に完了する時刻`,
  past: { gone: "実際", added: "変更後" },
  eachWouldDo: "各マイクロサービスの結果",
  columns: ["マイクロサービス", "実際の完了", "変更後の完了", "違い"],
  same: "同じ",
  difference: {
    NEW: (count, key) => `${key} ${count} 件増`,
    MISSING: (count, key) => `${key} ${count} 件減`,
    KEY: (count, key, earlier) => `キーが ${earlier} ではなく ${key}: ${count} 件`,
    FIELD: (count, field) => `${field} が異なる: ${count} 件`,
    GIVEN_UP: (count, reason) => `${count} 件をあきらめる: ${reason}`,
    OTHER: (count) => `その他 ${count} 件`,
  },
  firstAt: (time) => `最初の例 (${time}):`,
  givesUpToday: (count) => `変更前も ${count} 件をあきらめています`,
  takes: (time, before) => `1 件あたり ${before} ではなく ${time}`,
  notCompared: (count) => `期間の両端の ${count} 件は比較していません`,
  notTried: "未試行",
  whyUntried: {
    READY_MADE: "変更されていますが、この既製マイクロサービスは試行では実行しません。",
    SOURCE: "変更されていますが、送信元が読み取る内容はログにありません。",
    PROGRAM: "変更されていますが、許可された場合にのみ実行します。",
    NO_KANBAN: "この期間に届いたかんばんはありません。",
    SHORT_SPAN: "結果が期間外のかんばんに依存します。期間を長くしてください。",
    UNKNOWN_SENDER: "ファイルにこのマイクロサービスはありません。",
  },
  wouldLeave: "パイプラインから出ていくもの",
  didNotRun: "これらは実行していません",
  asMany: (count) => `${count} 件で変わらず`,
  insteadOf: (count, before) => `${before} 件ではなく ${count} 件`,

  theChange: "変更内容",
  lookFirst: (service) => `${service} は、今は処理できているかんばんをあきらめます。適用する前に確認してください。`,
  back: "ファイルに戻る",
  applyAnyway: "それでも適用",
  programsWait: (names) => `次のプログラムは変更されていますが、実行していません: ${names}。試行では専用の RabbitMQ と \`AION_TRIAL=true\` が渡されます。それ以外への操作は実際に行われます。`,
  runPrograms: "これらのプログラムも試す",
  saveAsTest: "`--save services.test.yml` で、最初の違いをテストにできます。",
};

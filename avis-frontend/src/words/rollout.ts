import type { Figure, RolloutStepName, RolloutStepState } from "../model/kinds";

/** What the page about a roll-out says. */
export interface RolloutWords {
  title: string;
  /** Answers at the top. */
  none: string;
  reached: (changed: number, all: number) => string;
  stepEndsIn: (span: string) => string;
  needsMore: string;
  untried: string;
  waitsAt: (changed: number, all: number) => string;
  promoted: string;
  pausedAt: (changed: number, all: number) => string;
  stillJudged: string;
  done: string;
  awayCount: (count: number) => string;
  harm: Record<Figure, string>;
  stopped: string;
  undone: string;
  neverHadIt: (count: number) => string;

  noneMeans: string;
  since: (clock: string) => string;
  fromTo: (from: string, to: string) => string;
  steps: string;
  step: Record<RolloutStepName, string>;
  stepState: Record<RolloutStepState | "takenBack", string>;
  compares: string;
  columns: readonly [now: string, before: string, others: string];
  figure: Record<Figure, string>;
  worse: string;
  perMinute: (value: string) => string;
  noEvidence: string;

  whatChanges: string;
  whyStopped: string;
  stopsByItself: string;
  mendIt: string;
  pause: string;
  goOn: string;
  takeBack: string;
  takeBackAsks: string;
  beginAgain: string;
  beginAgainAsks: string;
  promote: string;
  promoteAsks: string;
  held: string;
  keepIt: (names: string) => string;
  edit: string;
  keptOn: (count: string) => string;
  notCompared: string;
  getItLater: (names: string) => string;
}

export const rolloutInEnglish: RolloutWords = {
  title: "Roll-out",
  none: "No roll-out is under way.",
  reached: (changed, all) => `The change has reached ${changed} of ${all} ${all === 1 ? "device" : "devices"}.`,
  stepEndsIn: (span) => `This step takes at least ${span} more.`,
  needsMore: "AION waits for more evidence.",
  untried: "No kanban has tried the change.",
  waitsAt: (changed, all) => `It waits at ${changed} of ${all} ${all === 1 ? "device" : "devices"}.`,
  promoted: "A person gave all devices the change.",
  pausedAt: (changed, all) => `The roll-out is paused at ${changed} of ${all} ${all === 1 ? "device" : "devices"}.`,
  stillJudged: "It still stops if it does harm.",
  done: "The roll-out is done.",
  awayCount: (count) => (count === 1 ? "1 device gets the change when it is back." : `${count} devices get the change when they are back.`),
  harm: {
    givenUp: "The change gave up kanban, and was taken back.",
    rate: "The change lowered the rate, and was taken back.",
    time: "The change slowed kanban down, and was taken back.",
    restarts: "The change caused restarts, and was taken back.",
    errors: "The change caused errors, and was taken back.",
  },
  stopped: "The roll-out stopped, and was taken back.",
  undone: "A person took the change back.",
  neverHadIt: (count) => `${count} ${count === 1 ? "device" : "devices"} never had it.`,

  noneMeans: "A roll-out begins when you apply a services.yml that changes what workers run.",
  since: (clock) => `since ${clock}`,
  fromTo: (from, to) => `from ${from} to ${to}`,
  steps: "Steps",
  step: { one: "One device", tenth: "A tenth", all: "All" },
  stepState: { waiting: "not begun", running: "being judged", passed: "passed", skipped: "not judged", stopped: "stopped here", takenBack: "taken back" },
  compares: "How it compares",
  columns: ["with the change", "the same before", "not changed"],
  figure: { givenUp: "Given up or lost", rate: "Rate of a device", time: "Time for a kanban", restarts: "Restarts", errors: "Error lines" },
  worse: "worse",
  perMinute: (value) => `${value}/min`,
  noEvidence: "There are no figures to compare.",

  whatChanges: "What changes",
  whyStopped: "Why it stopped",
  stopsByItself: "If the change does harm, AION stops it, and all devices run the earlier file again.",
  mendIt: "All devices run the earlier file again. Correct services.yml or the program, and apply it again.",
  pause: "Pause",
  goOn: "Go on",
  takeBack: "Take it back",
  takeBackAsks: "Return all devices to the earlier file?",
  beginAgain: "Begin again",
  beginAgainAsks: "Roll out the same change again?",
  promote: "Give it to all",
  promoteAsks: "Give all devices a change that no kanban has tried?",
  held: "Held",
  keepIt: (names) => `${names}: each keeps what it runs until it is released.`,
  edit: "Edit services.yml",
  keptOn: (count) => `${count} kanban`,
  notCompared: "Not compared",
  getItLater: (names) => `Away: ${names}. Each gets its part when it is back.`,
};

export const rolloutInJapanese: RolloutWords = {
  title: "ロールアウト",
  none: "進行中のロールアウトはありません",
  reached: (changed, all) => `${all} 台中 ${changed} 台に変更を適用中`,
  stepEndsIn: (span) => `この段階はあと ${span}以上かかります`,
  needsMore: "判定の材料を待っています",
  untried: "変更はまだかんばんで試されていません",
  waitsAt: (changed, all) => `${all} 台中 ${changed} 台で待機中`,
  promoted: "変更は手動ですべてのデバイスに適用されました",
  pausedAt: (changed, all) => `${all} 台中 ${changed} 台で一時停止中`,
  stillJudged: "悪化すれば自動で止まります",
  done: "ロールアウトが完了しました",
  awayCount: (count) => `${count} 台には再接続後に適用します`,
  harm: {
    givenUp: "かんばんの処理に失敗したため、変更を元に戻しました",
    rate: "処理件数が減ったため、変更を元に戻しました",
    time: "処理が遅くなったため、変更を元に戻しました",
    restarts: "再起動が増えたため、変更を元に戻しました",
    errors: "エラーが増えたため、変更を元に戻しました",
  },
  stopped: "ロールアウトを止め、元に戻しました",
  undone: "変更は手動で元に戻されました",
  neverHadIt: (count) => `${count} 台には適用していません`,

  noneMeans: "ワーカーの動作を変える services.yml を適用すると、ロールアウトが始まります。",
  since: (clock) => `${clock} から`,
  fromTo: (from, to) => `${from} から ${to} まで`,
  steps: "段階",
  step: { one: "最初の 1 台", tenth: "全体の 1 割", all: "すべて" },
  stepState: { waiting: "未開始", running: "判定中", passed: "合格", skipped: "判定なし", stopped: "ここで停止", takenBack: "元に戻しました" },
  compares: "比較",
  columns: ["変更後", "変更前", "未変更のデバイス"],
  figure: { givenUp: "失敗・消失", rate: "1 台の処理件数", time: "1 件の処理時間", restarts: "再起動", errors: "エラー行" },
  worse: "悪化",
  perMinute: (value) => `${value}/分`,
  noEvidence: "比較できる数値はありません。",

  whatChanges: "変更の内容",
  whyStopped: "停止した理由",
  stopsByItself: "悪化した場合は自動で止まり、すべてのデバイスが以前のファイルに戻ります。",
  mendIt: "すべてのデバイスが以前のファイルに戻りました。services.yml かプログラムを直して、もう一度適用してください。",
  pause: "一時停止",
  goOn: "再開",
  takeBack: "元に戻す",
  takeBackAsks: "すべてのデバイスを以前のファイルに戻しますか?",
  beginAgain: "やり直す",
  beginAgainAsks: "同じ変更をもう一度ロールアウトしますか?",
  promote: "すべてに適用",
  promoteAsks: "かんばんで試されていない変更を、すべてのデバイスに適用しますか?",
  held: "保留中",
  keepIt: (names) => `${names}: 保留を解除するまで、今の設定で動きます。`,
  edit: "services.yml を編集",
  keptOn: (count) => `${count} 件`,
  notCompared: "比較の対象外",
  getItLater: (names) => `未接続: ${names}。再接続後に適用します。`,
};

/**
 * UI text for a microservice's cycle: the period within which it must send or handle each kanban. Times are passed as formatted strings.
 */
export const cycleInEnglish = {
  title: "Cycle",
  onTime: (name: string, share: number) => `${name} is on time in ${share} % of its cycles.`,
  goal: (share: number) => `Its goal is ${share} %.`,
  short: (share: number) => `${share} % on time`,
  /** The reason shown in the list of important log lines. */
  picked: (share: number) => `It is on time in ${share} % of its cycles.`,
  lateShare: (late: number, allowed: number) => `${late} % are late, ${allowed} % may be`,
  notMeasured: (name: string) => `AION has not yet seen a cycle of ${name}.`,
  noCycle: (name: string) => `${name} has no cycle in services.yml.`,
  every: (length: string) => `one cycle every ${length}`,
  within: (length: string) => `each kanban within ${length}`,
  lateCycles: "Late cycles",
  inSteps: (step: string, all: string) => `in each ${step} of the last ${all}`,
  noneLate: "No cycle was late.",
  longest: (time: string) => `The longest delay: ${time}`,
  thenAtOnce: "then several at once",
  waitedFor: "What late cycles waited for",
  inLast: (count: string, span: string) => `${count} in the last ${span}`,
  delay: "Delay of a cycle",
  last: (span: string) => `last ${span}`,
  /** Labels for the median, the 99th and 99.9th percentiles, and the maximum. */
  parts: ["half of them", "99 of 100", "999 of 1,000", "the longest"] satisfies [string, string, string, string],
  /** Keyed by the cause code that AION reports. */
  causes: {
    queue: {
      name: "The queue",
      means: "Kanban take too long to reach the handler.",
      todo: "Set `fast: yes`, or `inMemory: yes` for a cycle below 5 ms. If it has that, RabbitMQ or the program waits for the processor, or kanban come in bursts.",
    },
    handler: { name: "Its own work", means: "The handler takes too long.", todo: "Do less in the handler, or state a longer `cycle`." },
    program: {
      name: "Sent late",
      means: "The program itself sends late.",
      todo: "Sleep until a fixed time and not for the length of a cycle, do less in each cycle, or state a longer `cycle`.",
    },
    standstill: {
      name: "Stood still",
      means: "It sent or handled nothing for more than a second.",
      todo: "Look in its logs whether it ended or hung, and whether a next queue was full.",
    },
    core: {
      name: "No free core",
      means: "It is ready to run, but others have the processor.",
      todo: "Give it a core of its own, or run the other program on another device.",
    },
    collector: {
      name: "A collector's pause",
      means: "The garbage collector stops the program.",
      todo: "Allocate less in each cycle, or choose a collector with shorter pauses, such as `-XX:+UseZGC`.",
    },
  } as Record<string, { name: string; means: string; todo: string } | undefined>,
  rival: (name: string) => `The busiest other program was ${name}.`,
  unseen: "AION does not see its process, so it can't tell a collector's pause or a lack of cores.",
  jumped: (when: string) => `A clock jumped at ${when}. The cycles of those seconds are not counted.`,
  inTerminal: "In a terminal",
};

export const cycleInJapanese: typeof cycleInEnglish = {
  title: "周期",
  onTime: (name, share) => `${name} の周期の ${share} % が時間内です。`,
  goal: (share) => `目標は ${share} % です。`,
  short: (share) => `時間内 ${share} %`,
  picked: (share) => `周期の ${share} % が時間内です。`,
  lateShare: (late, allowed) => `遅れ ${late} %、許容 ${allowed} %`,
  notMeasured: (name) => `${name} の周期はまだ計測されていません。`,
  noCycle: (name) => `services.yml の ${name} に cycle がありません。`,
  every: (length) => `周期 ${length}`,
  within: (length) => `かんばんごとに ${length} 以内`,
  lateCycles: "遅れた周期",
  inSteps: (step, all) => `過去 ${all}、${step}ごと`,
  noneLate: "遅れた周期はありません。",
  longest: (time) => `最大の遅延: ${time}`,
  thenAtOnce: "その後まとめて",
  waitedFor: "遅れの原因",
  inLast: (count, span) => `過去 ${span}に ${count} 回`,
  delay: "周期の遅延",
  last: (span) => `過去 ${span}`,
  parts: ["中央値", "99 %", "99.9 %", "最大"],
  causes: {
    queue: {
      name: "キュー",
      means: "かんばんがハンドラーに届くまでに時間がかかっています。",
      todo: "`fast: yes`（周期が 5 ms 未満なら `inMemory: yes`）を設定してください。設定済みなら、RabbitMQ かプログラムが CPU を待っているか、かんばんがまとめて届いています。",
    },
    handler: { name: "自身の処理", means: "ハンドラーの処理に時間がかかっています。", todo: "ハンドラーの処理を減らすか、`cycle` を長くしてください。" },
    program: {
      name: "送信の遅れ",
      means: "プログラム自身の送信が遅れています。",
      todo: "周期の長さだけ待つのではなく決まった時刻まで待つか、1 周期の処理を減らすか、`cycle` を長くしてください。",
    },
    standstill: {
      name: "停止",
      means: "1 秒以上、送信も処理もしていません。",
      todo: "終了やハングがなかったか、次のキューが満杯でなかったか、ログで確認してください。",
    },
    core: {
      name: "空きコアなし",
      means: "実行できる状態ですが、ほかのプログラムが CPU を使っています。",
      todo: "専用のコアを割り当てるか、ほかのプログラムを別のデバイスで動かしてください。",
    },
    collector: {
      name: "GC による停止",
      means: "ガベージコレクターがプログラムを止めています。",
      todo: "1 周期のメモリ割り当てを減らすか、`-XX:+UseZGC` など停止の短いコレクターを選んでください。",
    },
  },
  rival: (name) => `ほかで最も CPU を使っていたのは ${name} です。`,
  unseen: "AION からプロセスが見えないため、GC による停止やコア不足は判別できません。",
  jumped: (when) => `${when} に時計が飛びました。その数秒間の周期は数えていません。`,
  inTerminal: "ターミナルでは",
};

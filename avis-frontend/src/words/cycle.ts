/**
 * UI text for a microservice's cycle: the period within which it must send or handle each kanban. Times are passed as formatted strings.
 */
export const cycleInEnglish = {
  title: "Cycle",
  onTime: (name: string, percent: number) => `${name} is on time in ${percent} % of its cycles.`,
  goal: (percent: number) => `Its goal is ${percent} %.`,
  onTimeShort: (percent: number) => `${percent} % on time`,
  /** The reason shown in the list of important log lines. */
  pickReason: (percent: number) => `The service is on time in ${percent} % of its cycles.`,
  latePercent: (late: number, allowed: number) => `${late} % late, ${allowed} % allowed`,
  notMeasured: (name: string) => `AION has not yet seen a cycle of ${name}.`,
  noCycle: (name: string) => `${name} has no cycle in services.yml.`,
  sourcePeriod: (period: string) => `one cycle every ${period}`,
  handlerDeadline: (period: string) => `each kanban within ${period}`,
  lateCycles: "Late cycles",
  histogramRange: (step: string, total: string) => `in each ${step} of the last ${total}`,
  noneLate: "No cycle was late.",
  longestDelay: (time: string) => `The longest delay: ${time}`,
  burstLabel: "then several at once",
  causesTitle: "Causes of late cycles",
  countInLast: (count: string, duration: string) => `${count} in the last ${duration}`,
  delay: "Delay of a cycle",
  lastPeriod: (duration: string) => `last ${duration}`,
  /** Labels for the median, the 99th and 99.9th percentiles, and the maximum. */
  percentileLabels: ["median", "99th percentile", "99.9th percentile", "maximum"] satisfies [string, string, string, string],
  /** Keyed by the cause code that AION reports. */
  causes: {
    queue: {
      name: "The queue",
      description: "Kanban take too long to reach the handler.",
      remedy: "Set `fast: yes` (for a cycle below 5 ms, `inMemory: yes`). If cycles are still late, check whether RabbitMQ and the program get enough CPU time, and whether kanban arrive in bursts.",
    },
    handler: { name: "Slow handler", description: "The handler takes too long.", remedy: "Do less work in the handler, or configure a longer `cycle`." },
    program: {
      name: "Sent late",
      description: "The program itself sends late.",
      remedy: "Sleep until a fixed deadline instead of for the length of a cycle, do less work in each cycle, or configure a longer `cycle`.",
    },
    standstill: {
      name: "Stalled",
      description: "The service sent or handled nothing for more than a second.",
      remedy: "Check its logs for an exit or a hang, and check whether the queue of a next microservice was full.",
    },
    core: {
      name: "No free core",
      description: "The service is ready to run, but other programs are using the processor.",
      remedy: "Give it a core of its own, or run the other program on another device.",
    },
    collector: {
      name: "Garbage collection",
      description: "The garbage collector stops the program.",
      remedy: "Allocate less in each cycle, or choose a collector with shorter pauses, such as `-XX:+UseZGC`.",
    },
  } as Record<string, { name: string; description: string; remedy: string } | undefined>,
  busiestOtherProgram: (name: string) => `The busiest other program was ${name}.`,
  processNotVisible: "The service's process is not visible to AION, so AION can't detect garbage collection pauses or a lack of CPU time.",
  clockJumped: (time: string) => `A clock jumped at ${time}. The cycles of those seconds are not counted.`,
  inTerminal: "In a terminal",
};

export const cycleInJapanese: typeof cycleInEnglish = {
  title: "周期",
  onTime: (name, percent) => `${name} の周期の ${percent} % が時間内です。`,
  goal: (percent) => `目標は ${percent} % です。`,
  onTimeShort: (percent) => `時間内 ${percent} %`,
  pickReason: (percent) => `周期の ${percent} % が時間内です。`,
  latePercent: (late, allowed) => `遅れ ${late} %、許容 ${allowed} %`,
  notMeasured: (name) => `${name} の周期はまだ計測されていません。`,
  noCycle: (name) => `services.yml の ${name} に cycle がありません。`,
  sourcePeriod: (period) => `周期 ${period}`,
  handlerDeadline: (period) => `かんばんごとに ${period} 以内`,
  lateCycles: "遅れた周期",
  histogramRange: (step, total) => `過去 ${total}、${step}ごと`,
  noneLate: "遅れた周期はありません。",
  longestDelay: (time) => `最大の遅延: ${time}`,
  burstLabel: "その後まとめて",
  causesTitle: "遅れの原因",
  countInLast: (count, duration) => `過去 ${duration}に ${count} 回`,
  delay: "周期の遅延",
  lastPeriod: (duration) => `過去 ${duration}`,
  percentileLabels: ["中央値", "99 %", "99.9 %", "最大"],
  causes: {
    queue: {
      name: "キュー",
      description: "かんばんがハンドラーに届くまでに時間がかかっています。",
      remedy: "`fast: yes`（周期が 5 ms 未満なら `inMemory: yes`）を設定してください。設定済みなら、RabbitMQ かプログラムが CPU を待っているか、かんばんがまとめて届いています。",
    },
    handler: { name: "自身の処理", description: "ハンドラーの処理に時間がかかっています。", remedy: "ハンドラーの処理を減らすか、`cycle` を長くしてください。" },
    program: {
      name: "送信の遅れ",
      description: "プログラム自身の送信が遅れています。",
      remedy: "周期の長さだけ待つのではなく決まった時刻まで待つか、1 周期の処理を減らすか、`cycle` を長くしてください。",
    },
    standstill: {
      name: "停止",
      description: "1 秒以上、送信も処理もしていません。",
      remedy: "終了やハングがなかったか、次のキューが満杯でなかったか、ログで確認してください。",
    },
    core: {
      name: "空きコアなし",
      description: "実行できる状態ですが、ほかのプログラムが CPU を使っています。",
      remedy: "専用のコアを割り当てるか、ほかのプログラムを別のデバイスで動かしてください。",
    },
    collector: {
      name: "GC による停止",
      description: "ガベージコレクターがプログラムを止めています。",
      remedy: "1 周期のメモリ割り当てを減らすか、`-XX:+UseZGC` など停止の短いコレクターを選んでください。",
    },
  },
  busiestOtherProgram: (name) => `ほかで最も CPU を使っていたのは ${name} です。`,
  processNotVisible: "AION からプロセスが見えないため、GC による停止やコア不足は判別できません。",
  clockJumped: (time) => `${time} に時計が飛びました。その数秒間の周期は数えていません。`,
  inTerminal: "ターミナルでは",
};

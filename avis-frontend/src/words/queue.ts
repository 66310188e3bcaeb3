/** UI text for a microservice's queue and for the `dead` and `unrouted` queues. Backticks mark keys of services.yml. */
export const queueInEnglish = {
  showQueue: "Show waiting kanban",
  kanbanWaitFor: (count: string, service: string) => `${count} kanban ${count === "1" ? "waits" : "wait"} for ${service}.`,
  longestWait: (duration: string) => `The oldest has waited ${duration}.`,
  empty: (service: string) => `No kanban waits for ${service}.`,
  inOrder: "In order, the first at the top",
  inOrderWithoutHead: "In order, but the first ones may be missing",
  waitColumn: "waits",
  inProgress: "being handled",
  missing: (count: string) => `${count} more ${count === "1" ? "was" : "were"} not found in the log, so they can't be shown.`,

  /** Explains why a running microservice can't keep up. */
  capacity: (time: string, copies: number, perMinute: string) => `The service takes ${time} per kanban, so ${copies === 1 ? "it handles" : `${copies} instances handle`} ${perMinute} a minute.`,
  arrivals: (count: string) => `${count} arrive each minute.`,
  moreCopies: (copies: number) =>
    `Reduce the work per kanban, send fewer kanban, or run ${copies} copies with \`multiple: yes\` and \`maxInstances: ${copies}\`. With several copies, kanban may be handled out of order.`,
  lessWork: "Reduce the work per kanban, or send fewer kanban.",
  catchesUp: (duration: string) => `At this rate the queue will be empty in ${duration}.`,
  changeFile: "Open services.yml",

  bulkActionsTitle: (count: string) => `Actions for all ${count}`,
  setAside: "Set aside",
  setAsideHelp: "Moves the kanban to the dead-letter queue, from which you can resend them.",
  confirmSetAside: (count: string) => `Set ${count} kanban aside?`,
  wereSetAside: (count: string) => `${count} kanban set aside.`,
  dropHelp: "Deletes the kanban permanently.",
  restartWarning: "Both actions restart the running instances, so that their unfinished kanban return to the queue.",
  emptying: "Waiting for the instances to stop.",

  dropAll: "Drop all",
  confirmDropAll: (count: string) => `Drop ${count} kanban permanently?`,
  dropped: (count: string) => `${count} kanban dropped.`,
  dropProgress: (count: string, total: string) => `${count} of ${total} dropped.`,
  share: (service: string, count: string) => `${service || "unknown sender"}: ${count}`,
  unread: (count: string) => `${count} more are read after you resend or drop others.`,
  byReason: "By reason",
  anyReason: "All reasons",
  onlyOldest: (count: string) => `The list and its groups include only the oldest ${count} kanban.`,
};

export const queueInJapanese: typeof queueInEnglish = {
  showQueue: "待ちの内容を見る",
  kanbanWaitFor: (count, service) => `${service} を ${count} 件が待機中`,
  longestWait: (duration) => `先頭は ${duration}待っています`,
  empty: (service) => `${service} を待つかんばんはありません`,
  inOrder: "到着順 (先頭が上)",
  inOrderWithoutHead: "到着順 (先頭の数件は欠けている可能性があります)",
  waitColumn: "待ち時間",
  inProgress: "処理中",
  missing: (count) => `ほか ${count} 件はログに見つからないため、表示できません。`,

  capacity: (time, copies, perMinute) => `1 件に ${time} かかるため、${copies === 1 ? "" : `${copies} インスタンスで`}毎分 ${perMinute} 件を処理します。`,
  arrivals: (count) => `到着は毎分 ${count} 件です。`,
  moreCopies: (copies) =>
    `1 件あたりの処理を軽くするか、送る件数を減らすか、\`multiple: yes\` と \`maxInstances: ${copies}\` で ${copies} 個を並列に動かしてください。並列にすると、かんばんの順序は保たれません。`,
  lessWork: "1 件あたりの処理を軽くするか、送る件数を減らしてください。",
  catchesUp: (duration) => `このペースなら ${duration}後に待ちがなくなります。`,
  changeFile: "services.yml を開く",

  bulkActionsTitle: (count) => `${count} 件すべてを`,
  setAside: "退避",
  setAsideHelp: "処理不能として保管します。そこから再送できます。",
  confirmSetAside: (count) => `${count} 件を退避しますか?`,
  wereSetAside: (count) => `${count} 件を退避しました。`,
  dropHelp: "完全に削除します。",
  restartWarning: "どちらも、保持中のかんばんを返させるため、稼働中のインスタンスを再起動します。",
  emptying: "インスタンスの終了を待っています。",

  dropAll: "すべて削除",
  confirmDropAll: (count) => `${count} 件を完全に削除しますか?`,
  dropped: (count) => `${count} 件を削除しました。`,
  dropProgress: (count, total) => `${total} 件中 ${count} 件を削除しました。`,
  share: (service, count) => `${service || "送信元不明"}: ${count} 件`,
  unread: (count) => `ほか ${count} 件の処理不能かんばんは、再送または削除で空きができると読み込まれます。`,
  byReason: "理由別",
  anyReason: "すべての理由",
  onlyOldest: (count) => `一覧と分類は、古い ${count} 件が対象です。`,
};

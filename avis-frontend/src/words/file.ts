import type { Effect, Mark } from "../model/kinds";

/** What the page about services.yml says. */
export interface FileWords {
  title: string;
  /** Answers at the top. */
  inEffect: string;
  runsByIt: string;
  errors: (count: number) => string;
  changesNothing: string;
  storedWrong: string;
  lastValid: string;
  changes: (count: number) => string;
  onlyText: string;
  notApplied: string;
  noneYet: string;
  beginHere: string;
  checking: string;

  keys: string;
  showOnly: string;
  hidden: string;
  example: string;
  apply: string;
  applying: string;
  discard: string;
  applied: (clock: string) => string;
  seePipeline: string;
  cantApply: string;
  endsEverything: string;
  endAll: string;

  changedMeanwhile: string;
  compareBoth: string;
  comparing: string;
  keep: string;
  take: string;
  takeAll: string;

  faults: string;
  fault: (line: string, message: string, hint: string) => string;
  differs: string;
  wouldChange: string;
  noDifference: string;
  graph: string;
  mark: Record<Mark, string>;
  file: string;
  device: (name: string) => string;
  onThisDevice: string;
  onWorkers: (names: readonly string[]) => string;
  renamedFrom: (name: string) => string;
  handsTo: (key: string, target: string) => string;
  effect: Record<Effect, string>;
  stillWait: (count: string, name: string) => string;

  revisions: string;
  olderOnes: (count: number) => string;
  today: string;
  revisionOf: (moment: string) => string;
  revisionMeans: string;
  isToday: string;
  back: string;
  rollBack: string;
  sure: string;
  yes: string;
  no: string;
  orWriteIt: string;
  /** The words of the editor itself, by its own in English. */
  phrases: Record<string, string>;
}

export const fileInEnglish: FileWords = {
  title: "services.yml",
  inEffect: "This file is in effect.",
  runsByIt: "AION runs by it.",
  errors: (count) => (count === 1 ? "The text has an error." : `The text has ${count} errors.`),
  changesNothing: "It can't be applied yet.",
  storedWrong: "The file on the device has errors.",
  lastValid: "The last valid one stays in effect.",
  changes: (count) => (count === 1 ? "1 change." : `${count} changes.`),
  onlyText: "Only the text differs.",
  notApplied: "Not applied yet.",
  noneYet: "There is no services.yml yet.",
  beginHere: "Write one, or begin with the example.",
  checking: "Checking.",

  keys: "Ctrl+Space completes, Tab indents. Esc leaves the text, then Tab goes on.",
  showOnly: "You may read this file, but not change it.",
  hidden: "AION hides the secrets of this file, so it can't be changed here. Open the page again with the address that `aionctl web` prints.",
  example: "Begin with an example",
  apply: "Apply",
  applying: "Applying.",
  discard: "Discard my changes",
  applied: (clock) => `In effect since ${clock}.`,
  seePipeline: "See the pipeline",
  cantApply: "Not applied.",
  endsEverything: "This file ends every microservice that runs now.",
  endAll: "End them all and apply",

  changedMeanwhile: "Somebody else has changed the file meanwhile.",
  compareBoth: "Compare both texts",
  comparing: "Lines with − are theirs. Decide on each difference, then apply.",
  keep: "Keep mine",
  take: "Take theirs",
  takeAll: "Take all of theirs",

  faults: "Faults",
  fault: (line, message, hint) => `Line ${line}: ${message}${hint && ` (${hint})`}`,
  differs: "What applying it changes",
  wouldChange: "What rolling back changes",
  noDifference: "Nothing that runs changes.",
  graph: "The pipeline after the change",
  mark: { added: "new", removed: "gone", changed: "changed", same: "as before" },
  file: "Whole device",
  device: (name) => `Device ${name}`,
  onThisDevice: "On this device",
  onWorkers: (names) => `On ${names.join(", ")}`,
  renamedFrom: (name) => `was ${name}`,
  handsTo: (key, target) => `${key} → ${target}`,
  effect: {
    restarts: "It restarts.",
    restartsPods: "On Kubernetes, it restarts.",
    restartsAll: "All microservices restart.",
    moves: "It restarts, and its waiting kanban move along.",
    ends: "It ends when its queue has been empty for 10 s.",
    endsNumbers: "The numbers above that end when their queues have been empty for 10 s.",
    pauses: "New kanban wait for about 15 s.",
  },
  stillWait: (count, name) => `${count} kanban wait for it. If it does not run, move them with \`aionctl drain ${name}\`.`,

  revisions: "Earlier files",
  olderOnes: (count) => `${count} more`,
  today: "in effect",
  revisionOf: (moment) => `The file of ${moment}`,
  revisionMeans: "Lines with − are those of today's file.",
  isToday: "This is the file in effect.",
  back: "Back to today's file",
  rollBack: "Roll back to this file",
  sure: "Replace today's file with this one?",
  yes: "Roll back",
  no: "Cancel",
  orWriteIt: "Or write it here",
  phrases: {},
};

export const fileInJapanese: FileWords = {
  title: "services.yml",
  inEffect: "このファイルが有効です。",
  runsByIt: "AIONはこの内容で動いています。",
  errors: (count) => `エラーが${count}件あります。`,
  changesNothing: "まだ適用できません。",
  storedWrong: "デバイス上のファイルにエラーがあります。",
  lastValid: "最後の正しいファイルが有効なままです。",
  changes: (count) => `変更が${count}件あります。`,
  onlyText: "テキストだけが異なります。",
  notApplied: "まだ適用されていません。",
  noneYet: "services.ymlはまだありません。",
  beginHere: "ここで書くか、例から始めてください。",
  checking: "確認しています。",

  keys: "Ctrl+Spaceで補完、Tabで字下げ。Escでテキストを離れ、Tabで次へ進みます。",
  showOnly: "このファイルは閲覧のみできます。",
  hidden: "秘密の値が隠されているため、ここでは変更できません。`aionctl web`が表示するアドレスでページを開き直してください。",
  example: "例から始める",
  apply: "適用",
  applying: "適用しています。",
  discard: "自分の変更を破棄",
  applied: (clock) => `${clock}から有効です。`,
  seePipeline: "パイプラインを見る",
  cantApply: "適用されませんでした。",
  endsEverything: "このファイルは、現在動いているすべてのマイクロサービスを終了します。",
  endAll: "すべて終了して適用",

  changedMeanwhile: "その間に、ほかの人がファイルを変更しました。",
  compareBoth: "両方のテキストを比べる",
  comparing: "−の行は相手のものです。違いごとに選んでから適用してください。",
  keep: "自分の行を残す",
  take: "相手の行を使う",
  takeAll: "すべて相手のものにする",

  faults: "問題",
  fault: (line, message, hint) => `${line}行目: ${message}${hint && ` (${hint})`}`,
  differs: "適用すると変わること",
  wouldChange: "元に戻すと変わること",
  noDifference: "動いているものは変わりません。",
  graph: "変更後のパイプライン",
  mark: { added: "新規", removed: "削除", changed: "変更", same: "変更なし" },
  file: "デバイス全体",
  device: (name) => `デバイス ${name}`,
  onThisDevice: "このデバイスの変更",
  onWorkers: (names) => `${names.join("、")} の変更`,
  renamedFrom: (name) => `旧名 ${name}`,
  handsTo: (key, target) => `${key} → ${target}`,
  effect: {
    restarts: "再起動します。",
    restartsPods: "Kubernetesでは再起動します。",
    restartsAll: "すべてのマイクロサービスが再起動します。",
    moves: "再起動し、待っているカンバンも移ります。",
    ends: "キューが10秒間空になると終了します。",
    endsNumbers: "それより大きい番号は、キューが10秒間空になると終了します。",
    pauses: "新しいカンバンは約15秒待ちます。",
  },
  stillWait: (count, name) => `カンバンが${count}件待っています。動いていない場合は\`aionctl drain ${name}\`で移してください。`,

  revisions: "以前のファイル",
  olderOnes: (count) => `ほか${count}件`,
  today: "有効",
  revisionOf: (moment) => `${moment}のファイル`,
  revisionMeans: "−の行は現在のファイルのものです。",
  isToday: "これは有効なファイルです。",
  back: "現在のファイルに戻る",
  rollBack: "このファイルに戻す",
  sure: "現在のファイルをこのファイルに置き換えますか？",
  yes: "元に戻す",
  no: "キャンセル",
  orWriteIt: "ここで書くこともできます",
  phrases: {
    Find: "検索",
    Replace: "置換",
    next: "次へ",
    previous: "前へ",
    all: "すべて",
    "match case": "大文字と小文字を区別",
    regexp: "正規表現",
    "by word": "単語単位",
    replace: "置換",
    "replace all": "すべて置換",
    close: "閉じる",
    "$ unchanged lines": "変更のない$行",
    Completions: "候補",
  },
};

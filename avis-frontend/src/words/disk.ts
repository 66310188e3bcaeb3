import { japaneseAlert } from "./healthAlerts";

/** Why a sweep deletes or keeps files, for each constant of `FileVerdict`. */
export const JAPANESE_VERDICTS: Readonly<Record<string, string>> = {
  OLD: "保存期間を過ぎています",
  UNUSED: "使われないまま保存期間を過ぎています",
  OVER: "ファイル数または容量の上限を超えています",
  FULL: "ディスクが満杯です",
  WITHIN: "ルールの範囲内です",
  RECENT: "最近使われた可能性があります",
  ROOM: "ディスクが満杯になるまで残します",
  YOUNG: "作成されたばかりです",
  LAST: "keepLast で保護されています",
  LATER: "ルールの実行時刻になっていません",
  KEPT: "手動で保護されています",
  USED: "かんばん、プロセス、データベースのいずれかが使用中か、使用中の可能性があります",
  NEEDED: "AION の動作に必要です",
  UNNAMED: "該当するルールがありません",
  LINK: "リンクのため対象外です",
  BEHIND_LINK: "リンク先またはマウント先にあるため、そのフォルダーかサービスを指定したルールでのみ削除できます",
  OTHER: "通常のファイルではありません",
  NO_MATCH: "該当するファイルがないか、すべて先のルールに該当します",
};

/** The names of the built-in rules. A user's rule is named after its line, as in `line 3: camera`. */
const JAPANESE_RULES: Readonly<Record<string, string>> = { "payload files": "ペイロードのファイル", "old output": "古いログ", "received files": "受信したファイル" };

/** UI text for the disk page, which shows the work of the data-sweeper, the service that deletes old files. */
export const diskInEnglish = {
  title: "Disk",

  /** Headlines. */
  loading: "Checking the disk.",
  noAnswer: "The data-sweeper is not responding.",
  usageUnknown: "The disk usage is unknown.",
  sweeperTooOld: "The data-sweeper is older than this page.",
  noDisk: "AION has no data yet.",
  usage: (percent: number) => `The disk is ${percent} % full.`,
  timeUntilFull: (duration: string) => `At the current rate, it will be full in ${duration}.`,
  cleanupThreshold: (limit: number) => `At ${limit} % disk usage, AION starts deleting the files that its rules allow it to delete.`,
  fullIn: (duration: string) => `The disk will be full in ${duration}.`,
  staysFull: (percent: number) => `The disk stays ${percent} % full.`,
  tooFewDeletable: (limit: number) => `The rules allow too few deletions to keep disk usage below ${limit} %.`,

  spaceTitle: "Disk space",
  free: "Free",
  inodes: "Free inodes",
  freeOfTotal: (free: string, total: string) => `${free} of ${total}`,
  cleanupLabel: "AION frees space",
  cleanupRange: (full: number, enough: number) => `starts at ${full} % used, stops at ${enough} %`,

  toDeleteTitle: "What a sweep would delete now",
  toDeleteHelp: "The rules in data-sweeper.yml say which files are deleted, and when.",
  plannedAt: (time: string) => `This list is as of ${time}.`,
  nothingToDelete: "Nothing.",
  toKeepTitle: "What stays, and why",
  nothingToKeep: "There are no files.",
  scanning: "Scanning all files.",
  /** An older data-sweeper sends no `verdict`. */
  verdict: (_verdict: string, reason: string) => reason.charAt(0).toUpperCase() + reason.slice(1),
  ruleName: (name: string) => name,
  note: (text: string) => text,
  examplePrefix: "such as",
  files: (count: string) => (count === "1" ? "1 file" : `${count} files`),
  deleteNow: "Delete now",
  confirmDelete: (files: string, size: string) => `Delete ${files}, ${size}?`,
  deleted: (files: string, size: string) => `Deleted ${files}, ${size}.`,
  cancel: "Cancel",

  protectedTitle: "Kept by hand",
  protectedHelp: "These files are protected from deletion until you release them.",
  noneProtected: "None.",
  path: "File or folder to keep",
  protect: "Keep",
  unprotect: "Release",
  protectedNotice: (path: string) => `${path} is protected from deletion.`,
  unprotectedNotice: (path: string) => `The rules apply to ${path} again.`,

  historyTitle: "Recently deleted",
  historyEmpty: "Nothing.",
  cause: { full: "because the disk was full", rule: "by the rules", asked: "by hand" },
  deleteFailed: (count: string) => `${count} could not be deleted.`,
};

export const diskInJapanese: typeof diskInEnglish = {
  title: "ディスク",

  loading: "ディスクを確認しています",
  noAnswer: "data-sweeper が応答しません",
  usageUnknown: "ディスクの使用率がわかりません",
  sweeperTooOld: "data-sweeper がこのページより古い版です",
  noDisk: "AION のデータはまだありません",
  usage: (percent) => `ディスクの使用率は ${percent} % です`,
  timeUntilFull: (duration) => `このまま増えると、あと約 ${duration}で満杯になります`,
  cleanupThreshold: (limit) => `${limit} % を超えると、AION が削除してよいファイルを削除します`,
  fullIn: (duration) => `ディスクがあと約 ${duration}で満杯になります`,
  staysFull: (percent) => japaneseAlert("disk", "", { percent }),
  tooFewDeletable: (limit) => `削除してよいファイルが少なく、${limit} % 以下にできません`,

  spaceTitle: "空き",
  free: "空き容量",
  inodes: "空き inode",
  freeOfTotal: (free, total) => `${free} / ${total}`,
  cleanupLabel: "AION による削除",
  cleanupRange: (full, enough) => `${full} % を超えると、${enough} % になるまで`,

  toDeleteTitle: "今、削除されるもの",
  toDeleteHelp: "何をいつ削除するかは、data-sweeper.yml のルールで決まります。",
  plannedAt: (time) => `この一覧は ${time} 時点のものです。`,
  nothingToDelete: "ありません。",
  toKeepTitle: "残るものと、その理由",
  nothingToKeep: "ファイルはありません。",
  scanning: "すべてのファイルを確認しています。",
  verdict: (verdict, reason) => (JAPANESE_VERDICTS[verdict] ?? reason) + (verdict === "USED" ? ` (詳細: ${reason})` : ""),
  ruleName: (name) => JAPANESE_RULES[name] ?? name.replace(/^line (\d+):/, "$1 行目:"),
  note: (text) => `安全のため、一部のファイルの削除を見合わせています。詳細: ${text}`,
  examplePrefix: "例:",
  files: (count) => `${count} ファイル`,
  deleteNow: "今すぐ削除",
  confirmDelete: (files, size) => `${files} (${size}) を削除しますか?`,
  deleted: (files, size) => `${files} (${size}) を削除しました。`,
  cancel: "キャンセル",

  protectedTitle: "手動で保護したもの",
  protectedHelp: "保護を解除するまで、どのルールでも削除されません。",
  noneProtected: "ありません。",
  path: "保護するファイルまたはフォルダー",
  protect: "保護する",
  unprotect: "保護を解除",
  protectedNotice: (path) => `${path} を保護しました。`,
  unprotectedNotice: (path) => `${path} の保護を解除しました。`,

  historyTitle: "最近の削除",
  historyEmpty: "ありません。",
  cause: { full: "ディスクが満杯", rule: "ルール", asked: "手動" },
  deleteFailed: (count) => `${count} 件は削除できませんでした。`,
};

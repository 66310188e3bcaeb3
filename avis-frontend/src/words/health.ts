import { japaneseAdvice, japaneseAlert, japaneseDetail, type HealthAlert } from "./healthAlerts";

/** Headlines for the health alerts whose text contains no counts, keyed by alert code. */
const HEADLINES: Partial<Record<string, (subject: string) => string>> = {
  "cant-judge": (subject) => `${subject} can't evaluate its input.`,
  "read-only": () => "The disk is read-only.",
  unknown: (subject) => (subject ? `${subject} is not responding.` : "AION's health is not known."),
  "refused-file": () => "services.yml was refused.",
  "backup-failed": () => "The last backup has failed.",
  wear: () => "The flash storage is wearing out fast.",
  restored: () => "This device was restored from a backup.",
};
/** The alerts whose own text lacks only the full stop. */
const SENTENCES = new Set(["restarted", "repaired", "rerouted", "no-replica", "maybe-lost", "state-lost"]);

/** UI text for health alerts, and for the device health page. */
export const healthInEnglish = {
  title: "Health",
  troubles: "Health alerts",
  noTrouble: "No health alerts.",
  /** An alert as a short phrase, for a list. */
  summary: ({ text }: HealthAlert) => text,
  /** An alert as a heading. */
  heading: ({ code, subject, text }: HealthAlert) => HEADLINES[code]?.(subject) ?? (SENTENCES.has(code) ? `${text}.` : text),
  detail: ({ reason = "" }: HealthAlert) => reason,
  advice: ({ cure = "" }: HealthAlert) => cure,
  writes: "Disk writes",
  writesPerDay: (gigabytes: string, disk: string, isFlashCard: boolean) => `${gigabytes} GB a day to ${disk}${isFlashCard ? " (SD card or eMMC)" : ""}, at the rate of the last hour.`,
  writesNotYetKnown: "Disk write figures are available one minute after AION starts.",
  writesUnknown: "Disk writes are unknown, because Linux reports no disk device for AION's folder.",
  pods: "AION's pods",
  standby: "standby",
  /** Keyed by Spring Boot Actuator status. */
  states: { UP: "up", DOWN: "down", OUT_OF_SERVICE: "not ready", NO_ANSWER: "no answer", NO_POD: "no pod" } as Partial<Record<string, string>>,
};

export const healthInJapanese: typeof healthInEnglish = {
  title: "状態",
  troubles: "異常",
  noTrouble: "異常はありません。",
  summary: ({ code, subject, figures }) => japaneseAlert(code, subject, figures),
  heading: ({ code, subject, figures }) => japaneseAlert(code, subject, figures),
  detail: japaneseDetail,
  advice: japaneseAdvice,
  writes: "ディスクへの書き込み",
  writesPerDay: (gigabytes, disk, isFlashCard) => `${disk}${isFlashCard ? " (SD カードまたは eMMC)" : ""} に 1 日あたり ${gigabytes} GB (直近 1 時間から換算)。`,
  writesNotYetKnown: "起動の 1 分後に表示されます。",
  writesUnknown: "AION のフォルダーがあるディスクを特定できません。",
  pods: "AION の Pod",
  standby: "待機系",
  states: { UP: "正常", DOWN: "異常", OUT_OF_SERVICE: "準備中", NO_ANSWER: "応答なし", NO_POD: "Pod なし" },
};

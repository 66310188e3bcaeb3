import type { StateKind, InstanceTrouble } from "../model/state";
import { alarmsInEnglish } from "./alarms";
import { createFormat } from "./format";
import { cycleInEnglish } from "./cycle";
import { devicesInEnglish } from "./devices";
import { diskInEnglish } from "./disk";
import { fileInEnglish } from "./file";
import { fleetInEnglish } from "./fleet";
import { healthInEnglish } from "./health";
import { historyInEnglish } from "./history";
import { trialInEnglish } from "./trial";
import { picksInEnglish } from "./picks";
import { queueInEnglish } from "./queue";
import { rolloutInEnglish } from "./rollout";
import { screenInEnglish } from "./screen";
import { trendInEnglish } from "./trend";
import { signInInEnglish } from "./signin";

const queueSuffix = (waiting: string | null) => (waiting ? `, ${waiting} kanban waiting` : "");
const nameAndMore = (name: string, more: number) => (more === 0 ? name : `${name} and ${more} more`);

/**
 * The English UI text. The Japanese text has the same keys.
 *
 * Counts and times that are passed as strings are already formatted.
 */
export const en = {
  language: "en" as "en" | "ja",
  /** The label of the language switch, written in the other language. */
  otherLanguage: "日本語",
  format: createFormat("en", { ms: "ms", s: "s", min: "min", h: "h", d: "d" }),

  pipeline: "Pipeline",
  parked: "Dead, unrouted",
  search: "Search",
  matchCount: (count: number) => `${count} found`,
  close: "Close",
  live: "live",

  /** Headlines. */
  connecting: "Connecting to AION.",
  noAnswer: "AION is not responding.",
  tryingAgain: "The page keeps trying.",
  noUpdatesSince: (since: string) => `No updates since ${since}.`,
  /** Shown below the headline. */
  unreachable: (host: string) => `No response from ${host}. Check that AION is running there.`,
  brokerBlocked: "RabbitMQ is not accepting kanban.",
  nothingRuns: "No services are running yet.",
  startHint: "Start them with the command below.",
  down: (name: string, more: number, waiting: string | null) => `${nameAndMore(name, more)} ${more === 0 ? "is" : "are"} down${queueSuffix(waiting)}.`,
  partlyDown: (name: string, down: number, total: number, waiting: string | null) => `${down} of ${total} ${name} ${down === 1 ? "is" : "are"} down${queueSuffix(waiting)}.`,
  fallsBehind: (name: string, waiting: string) => `${name} is falling behind, ${waiting} kanban waiting.`,
  keepsCrashing: (name: string, more: number, waiting: string | null) => `${nameAndMore(name, more)} ${more === 0 ? "keeps" : "keep"} exiting${queueSuffix(waiting)}.`,
  /** @param partly whether only some of the service's instances were removed */
  removed: (name: string, partly: boolean, waiting: string) => `${partly ? `Instances of ${name} were` : `${name} was`} removed, ${waiting} kanban still waiting.`,
  logBehind: (duration: string) => `The log is ${duration} behind.`,
  otherDevicesHealthy: "The other devices are healthy.",
  othersHealthy: (count: number) => (count === 1 ? "The other service is healthy." : `The other ${count} are healthy.`),
  restHealthy: "Everything else is healthy.",
  allHealthy: "Everything is healthy.",
  servicesHealthy: "All services are healthy.",
  lost: (count: string) => (count === "1" ? "1 kanban is lost." : `${count} kanban are lost.`),
  seeWhatToDo: "See what to do.",
  /** Shown when the queue lengths are unknown, followed by the reason. */
  queuesUnknown: "The queue lengths are unknown.",
  managementUnreachable: "RabbitMQ's management API is not responding.",
  /** For a service that is running but handles no kanban. */
  stuck: (name: string, waiting: string) => `${name} is stuck, ${waiting} kanban waiting.`,
  outage: (name: string, waiting: string | null) => `${name} is waiting for its remote system${waiting ? `, ${waiting} kanban waiting` : ""}.`,
  partlyStuck: (name: string, stuck: number, total: number, waiting: string) => `${stuck} of ${total} ${name} ${stuck === 1 ? "is" : "are"} stuck, ${waiting} kanban waiting.`,
  givenUp: (count: string) => (count === "1" ? "1 kanban has failed." : `${count} kanban have failed.`),
  unrouted: (count: string) => (count === "1" ? "1 kanban found no next service." : `${count} kanban found no next service.`),
  throughput: (rate: string, waiting: string | null) => `${rate} kanban a second, ${waiting ? `${waiting} waiting` : "none waiting"}.`,
  idle: (waiting: string | null) => (waiting ? `${waiting} kanban waiting.` : "No kanban is in transit."),

  /** The states shown in a service's box. */
  state: {
    running: "running",
    starting: "starting",
    waiting: "waiting",
    asleep: "asleep",
    retry: "backing off",
    failed: "down",
    draining: "draining",
    ended: "ended",
    away: "on another device",
    stale: "not known",
  } satisfies Record<StateKind, string>,
  runsFor: (duration: string) => `running ${duration}`,
  startsFor: (duration: string) => `starting for ${duration}`,
  nextRun: (time: string) => `next run ${time}`,
  asleepSince: (time: string) => `last ran ${time}`,
  nextTry: (duration: string) => `next try in ${duration}`,
  endedAt: (time: string) => `ended ${time}`,
  failedAt: (time: string) => `down since ${time}`,
  remaining: (count: string) => `${count} to go`,
  trouble: { "cant-judge": "can't evaluate", crashing: "keeps exiting", stuck: "handles nothing", outage: "remote system down", removed: "removed" } satisfies Record<InstanceTrouble, string>,
  tryNow: "Try now",
  restart: "Restart",
  restartRequested: "AION is restarting the service.",
  showStuckKanban: "Show the kanban being handled",
  onDevice: (device: string) => `on ${device}`,
  asOf: (time: string) => `as of ${time}`,

  waitingCount: (count: string) => `${count} waiting`,
  queueGrowth: (count: string) => `${count} more each second`,
  unconnectedServices: "Not connected",
  servicesAndRate: (services: number, rate: string) => `${services} ${services === 1 ? "service" : "services"}, ${rate}`,
  zoomOut: "Smaller",
  zoomIn: "Larger",
  zoomAll: "All",
  graphLabel: (device: string) => `The pipeline of ${device}`,

  /** The service panel. */
  metricsTitle: "Numbers",
  handled: "Handled",
  finished: "Finished",
  waiting: "Waiting",
  restarts: "Restarts",
  lastKanban: "Last kanban",
  unreported: "Consumed, not reported",
  sendsTo: "Sends to",
  receivesFrom: "Receives from",
  output: "Output",
  wholeOutput: "Whole output",
  noOutput: "This service has no output yet.",
  instance: (number: number) => `Number ${number}`,
  line: (number: number) => `line ${number}`,
  notInFile: "This service is no longer in services.yml.",
  otherDevice: (device: string) => `This service runs on ${device}. Open that device's page for details.`,
  latestKanban: "Latest kanban",
  latestPicture: "Latest picture",
  liveVideo: "Live video",
  pickPoints: "Click two points for a line, or the corners of a zone. Then paste the coordinates into services.yml.",
  clearPoints: "Clear",
  noFrames: "The camera is not sending pictures.",
  noKanban: "No kanban found in the log.",
  keys: (connectionKeys: string) => `connection key ${connectionKeys}`,
  files: "Files",
  id: "Id",
  loading: "Loading",
  noLongerExists: (name: string) => `There is no ${name} here any more.`,
  tryAgain: "Try again",
  /** Shown in place of a lazily loaded component that failed to load. */
  notLoaded: "This part of the page can't be loaded. AION may have been updated since you opened the page.",
  reloadPage: "Load the page again",

  /** Lost, dead-lettered and unrouted kanban. */
  lostTitle: "Lost",
  lostHelp: "Kanban that a service sent, but that were not handled and are in no queue.",
  lostRemedy: "Check the logs of RabbitMQ and of the next service. The kanban log still has these kanban: open a flow that stopped early, and resend its kanban.",
  lostCountReset: "The count resets when AION restarts.",
  dead: "Dead",
  deadHelp: "Kanban that failed, and were moved to the dead-letter queue.",
  unroutedTitle: "Unrouted",
  unroutedHelp: "Kanban that found no next service.",
  andMore: (count: string) => `And ${count} more.`,
  noneParked: "None.",
  resend: "Send again",
  drop: "Drop",
  confirmDrop: "Delete this kanban permanently?",
  keep: "Keep it",
  resent: "Sent again.",
  resendAll: "Send all again",
  confirmResendAll: (count: string) => (count === "1" ? "Send 1 kanban again?" : `Send ${count} kanban again?`),
  resendProgress: (count: string, total: string) => `${count} of ${total} sent again.`,
  body: "Content",
  readOnlyHint: "To change something here, open the address that `aionctl web` prints.",
  codeRefused: "This link no longer allows changes. Run `aionctl web` and open the new link.",

  /** The kanban search page. */
  kanban: "Kanban",
  newestKanban: (service: string, time: string) => `The newest kanban left ${service} at ${time}.`,
  logEmpty: "No kanban has been sent yet.",
  foundKanban: (count: string, more: boolean) => (more ? `${count} kanban found so far.` : `${count} kanban found.`),
  noneFound: "No such kanban found.",
  logReaches: (dateTime: string) => `The log reaches back to ${dateTime}.`,
  searchedBack: (dateTime: string) => `Searched back to ${dateTime}.`,
  searching: "Searching the log.",
  searchFailed: "The log can't be searched.",
  searchTextLabel: "Text or id",
  searchTextHint: "Metadata, file names, ids",
  service: "Service",
  any: "Any",
  connectionKey: "Connection key",
  time: "Time",
  lastPeriod: (duration: string) => `Last ${duration}`,
  until: "Until",
  clearSearch: "Clear",
  loadOlder: "Older ones",
  refresh: "Newest",
  saveResults: "Save as file",
  savedNewest: (count: string) => `Saved only the newest ${count} results. Narrow the search to save the rest.`,
  resultLimitReached: "Only the first matches are shown. Narrow the search to see others.",
  byHand: "by hand",
  sentByHand: "Sent by hand",
  givenUpLabel: "failed",
  unroutedLabel: "no next service",
  noOutputKanban: "ended here",

  /** The log pages. */
  logs: "Logs",
  linesSince: (count: string, dateTime: string) => (count === "1" ? `1 line since ${dateTime}.` : `${count} lines since ${dateTime}.`),
  nothingWritten: "There are no log lines yet.",
  foundLines: (count: string, more: boolean) => (more ? `${count} lines found so far.` : count === "1" ? "1 line found." : `${count} lines found.`),
  noLineFound: "No such line found.",
  noLogs: "The logs can't be read.",
  noNewLines: (since: string) => `No new lines since ${since}.`,
  lineText: "Text",
  level: "Level",
  levels: { error: "error", warning: "warning", info: "info", debug: "debug" },
  minLevel: (level: "error" | "warning" | "info" | "debug") => ({ error: "Errors", warning: "Warnings, errors", info: "Info and above", debug: "Debug and above" })[level],
  /** The label of the collapsed filters on a phone. */
  filtersLabel: "Service, level, time",
  olderLines: "Older lines",
  unread: (count: string) => (count === "1" ? "1 new line" : `${count} new lines`),
  skippedLines: (count: string) => `${count} lines came too fast to be shown live.`,
  wholeLine: (bytes: string) => `Show all ${bytes}`,
  linesAround: (service: string, timestamp: string) => `Log of ${service} around ${timestamp}.`,
  lineGone: "This line is no longer stored.",
  newestLinesOf: (service: string) => `Newest lines of ${service}`,
  searchOutput: "Search",
  picks: picksInEnglish,
  queue: queueInEnglish,
  cycle: cycleInEnglish,
  fleet: fleetInEnglish,
  rollout: rolloutInEnglish,
  alarms: alarmsInEnglish,
  screen: screenInEnglish,
  trend: trendInEnglish,
  history: historyInEnglish,
  trial: trialInEnglish,

  /** The pages about this device. */
  device: "Device",
  devices: devicesInEnglish,
  disk: diskInEnglish,
  health: healthInEnglish,
  file: fileInEnglish,
  signIn: signInInEnglish,

  /** The flow page. */
  flow: "Flow",
  /** An empty service name means that the kanban was sent manually. */
  flowStart: (service: string, dateTime: string) => (service ? `began at ${service}, ${dateTime}` : `sent by hand, ${dateTime}`),
  arrived: (time: string) => `The flow finished in ${time}.`,
  bottleneck: (time: string, service: string, isWait: boolean) => (isWait ? `It waited ${time} for ${service}.` : `It spent ${time} in ${service}.`),
  inTransit: (service: string, more: number) => (service ? `The kanban is on its way to ${nameAndMore(service, more)}.` : "The kanban is on its way."),
  sentAgo: (time: string) => `Sent ${time} ago.`,
  flowGivenUp: (service: string) => `The kanban failed in ${service}.`,
  flowDropped: "A user dropped the kanban.",
  /** For a dropped kanban. `service` is the microservice that had dead-lettered the kanban, or in whose queue it was waiting. */
  flowMeantFor: (service: string) => `It was meant for ${service}.`,
  flowResent: (service: string) => (service ? `A kanban failed in ${service}, and was resent.` : "A kanban found no next service, and was resent."),
  stepResent: (service: string) => (service ? `resent after it failed in ${service}` : "sent again"),
  stepDropped: (service: string) => (service ? `dropped before ${service} finished it` : "dropped"),
  notStoredYet: "Newer kanban are not stored yet.",
  flowUnrouted: (service: string) => (service ? `The kanban found no next service after ${service}.` : "The kanban found no next service."),
  afterDuration: (time: string) => `After ${time}.`,
  notInLog: "The log has no such flow.",
  notInLogYet: "A new flow takes a moment to appear.",
  retentionHint: "The log keeps kanban for a limited time.",
  flowTruncated: "This flow has more kanban than are shown.",
  workTime: (time: string) => `works ${time}`,
  waitTime: (time: string) => `waits ${time}`,
  stepSent: "sent it",
  notFinished: "not finished yet",
  kanbanOf: (service: string) => `Kanban of ${service}`,
  positionInFlow: (number: string, total: string) => `Number ${number} of ${total} in this flow`,
  fileCount: (count: string) => (count === "1" ? "1 file" : `${count} files`),
  metadata: "Metadata",
  noMetadata: "None.",
  payload: (bytes: string) => `${bytes}, passed between microservices and deleted after use`,
  inTerminal: "In a terminal",
  copyJson: "Copy as JSON",
  showFinishedKanban: "Show finished kanban",
  backToSearch: "Back to the search",
  openFlow: "Show its flow",
  timeline: "Timeline of the flow",
  download: "Download",

  /** The page for sending a kanban manually. */
  send: "Send",
  sendTitle: "Send a kanban",
  sendHelp: "Sending a kanban starts a new flow. The flow's page then opens.",
  sendTo: "To",
  instanceNumber: "Number",
  mustBeObject: "Metadata must be a JSON object, such as {\"bottle\": 1}.",
  notJson: (reason: string) => `Invalid JSON: ${reason}`,
  noService: "No service on this device accepts kanban.",

  /** The page shown when AION has no services. */
  runInFolder: "In the folder of your services.yml:",
  copy: "Copy",
  copied: "Copied",
  fileLikeThis: "A file like this",
  looksLikeThis: "looks like this here",
  startsWithAion: "starts with AION",
  keepsRunning: "keeps running",
  startsOnDemand: "starts on demand",
};

import type { StateKind, Trouble } from "../model/state";
import type { Format } from "./format";
import type { CycleWords } from "./cycle";
import type { DeviceWords } from "./devices";
import type { DiskWords } from "./disk";
import type { FileWords } from "./file";
import type { FleetWords } from "./fleet";
import type { HealthWords } from "./health";
import type { HistoryWords } from "./history";
import type { TrialWords } from "./trial";
import type { PickWords } from "./picks";
import type { QueueWords } from "./queue";
import type { RolloutWords } from "./rollout";
import type { AlarmWords } from "./alarms";
import type { ScreenWords } from "./screen";
import type { SignInWords } from "./signin";

export type Language = "en" | "ja";

/** Everything that the page says, in one language. What AION itself says (reasons, causes) is English in both. */
export interface Words {
  language: Language;
  /** The switch to the other language, in that language. */
  other: string;
  format: Format;

  pipeline: string;
  parked: string;
  search: string;
  found: (count: number) => string;
  close: string;
  live: string;

  /** The sentence at the top. */
  asking: string;
  noAnswer: string;
  tryingAgain: string;
  noNews: (since: string) => string;
  /** Below it. */
  unreachable: (host: string) => string;
  nothingRuns: string;
  takesNothing: string;
  oneCommand: string;
  down: (name: string, more: number, waiting: string | null) => string;
  partlyDown: (name: string, down: number, of: number, waiting: string | null) => string;
  fallsBehind: (name: string, waiting: string) => string;
  keepsEnding: (name: string, more: number, waiting: string | null) => string;
  /** @param partly only some of its instances */
  removed: (name: string, partly: boolean, waiting: string) => string;
  logBehind: (span: string) => string;
  otherDevicesWell: string;
  othersWell: (count: number) => string;
  everythingElse: string;
  well: string;
  allRun: string;
  lost: (count: string) => string;
  seeWhatToDo: string;
  /** Nobody knows what waits, and why. */
  notCounted: string;
  managementSilent: string;
  /** It runs, but handles nothing. */
  stuck: (name: string, waiting: string) => string;
  outage: (name: string, waiting: string | null) => string;
  partlyStuck: (name: string, stuck: number, of: number, waiting: string) => string;
  givenUp: (count: string) => string;
  unrouted: (count: string) => string;
  flowing: (rate: string, waiting: string | null) => string;
  resting: (waiting: string | null) => string;

  /** What stands in a box. */
  state: Record<StateKind, string>;
  runsFor: (span: string) => string;
  startsFor: (span: string) => string;
  nextRun: (clock: string) => string;
  asleepSince: (clock: string) => string;
  nextTry: (span: string) => string;
  endedAt: (clock: string) => string;
  failedAt: (clock: string) => string;
  left: (count: string) => string;
  trouble: Record<Trouble, string>;
  tryNow: string;
  restart: string;
  restartAsked: string;
  heldKanban: string;
  on: (device: string) => string;
  asOf: (clock: string) => string;

  waits: (count: string) => string;
  more: (count: string) => string;
  standAlone: string;
  servicesAndRate: (services: number, rate: string) => string;
  zoomOut: string;
  zoomIn: string;
  zoomAll: string;
  graphOf: (device: string) => string;

  /** The panel. */
  toDo: string;
  numbers: string;
  handled: string;
  finished: string;
  waiting: string;
  restarts: string;
  lastKanban: string;
  unreported: string;
  handsTo: string;
  comesFrom: string;
  output: string;
  wholeOutput: string;
  noOutput: string;
  instance: (number: number) => string;
  line: (number: number) => string;
  notInFile: string;
  otherDevice: (device: string) => string;
  latestKanban: string;
  latestPicture: string;
  liveVideo: string;
  noFrames: string;
  noKanban: string;
  keys: (keys: string) => string;
  files: string;
  id: string;
  loading: string;
  gone: (name: string) => string;
  tryAgain: string;
  /** Instead of a part of the page that can't be loaded. */
  notLoaded: string;
  loadAgain: string;

  /** In the panel of a service that runs and handles nothing. */
  /** @param number which of several; empty where it is the only one */

  /** Lost, dead and unrouted kanban. */
  lostTitle: string;
  lostMeans: string;
  lostToDo: string;
  lostUntil: string;
  dead: string;
  deadMeans: string;
  unroutedTitle: string;
  unroutedMeans: string;
  noneParked: string;
  andMore: (count: string) => string;
  sendAgain: string;
  drop: string;
  dropAsks: string;
  keep: string;
  sent: string;
  sendAll: string;
  sendAllAsks: (count: string) => string;
  sentSoFar: (count: string, of: string) => string;
  body: string;
  showOnly: string;
  codeRefused: string;

  /** The log: the page that searches it. */
  kanban: string;
  newest: (service: string, clock: string) => string;
  logEmpty: string;
  foundKanban: (count: string, more: boolean) => string;
  noneFound: string;
  logReaches: (moment: string) => string;
  searchedBack: (moment: string) => string;
  searching: string;
  searchFailed: string;
  text: string;
  textHint: string;
  service: string;
  any: string;
  connectionKey: string;
  time: string;
  last: (span: string) => string;
  until: string;
  allKanban: string;
  older: string;
  refresh: string;
  enough: string;
  saveResults: string;
  savedNewest: (count: string) => string;
  byHand: string;
  sentByHand: string;
  givenUpHere: string;
  noNextHere: string;
  nothingIn: string;

  /** What microservices have written. */
  logs: string;
  linesSince: (count: string, moment: string) => string;
  nothingWritten: string;
  foundLines: (count: string, more: boolean) => string;
  noLineFound: string;
  noLogs: string;
  noNewLines: (since: string) => string;
  lineText: string;
  level: string;
  levels: Record<"error" | "warning" | "info" | "debug", string>;
  andWorse: (level: "error" | "warning" | "info" | "debug") => string;
  /** Level, service and time, where they are folded away. */
  choices: string;
  olderLines: string;
  unread: (count: string) => string;
  leftOut: (count: string) => string;
  wholeLine: (bytes: string) => string;
  around: (service: string, stamp: string) => string;
  lineGone: string;
  newestOf: (service: string) => string;
  searchOutput: string;
  picks: PickWords;
  queue: QueueWords;
  cycle: CycleWords;
  fleet: FleetWords;
  rollout: RolloutWords;
  alarms: AlarmWords;
  screen: ScreenWords;
  history: HistoryWords;
  trial: TrialWords;

  /** This device, with a page for each of the first three. */
  device: string;
  devices: DeviceWords;
  disk: DiskWords;
  health: HealthWords;
  file: FileWords;
  signIn: SignInWords;

  /** One flow. */
  flow: string;
  /** An empty name: sent by hand. */
  began: (service: string, moment: string) => string;
  arrived: (time: string) => string;
  ofIt: (time: string, service: string, waits: boolean) => string;
  underWay: (service: string, more: number) => string;
  underWaySince: (time: string) => string;
  flowGivenUp: (service: string) => string;
  flowDropped: string;
  /** The microservice had given it up, or it still waited. */
  flowMeantFor: (service: string) => string;
  wasSentAgain: (service: string) => string;
  sentItAgain: (service: string) => string;
  droppedIt: (service: string) => string;
  notStoredYet: string;
  flowUnrouted: (service: string) => string;
  after: (time: string) => string;
  notInLog: string;
  notInLogYet: string;
  kept: string;
  cut: string;
  works: (time: string) => string;
  waitsFor: (time: string) => string;
  sentIt: string;
  notThereYet: string;
  kanbanOf: (service: string) => string;
  place: (number: string, of: string) => string;
  fileCount: (count: string) => string;
  metadata: string;
  noMetadata: string;
  payload: (bytes: string) => string;
  inTerminal: string;
  copyJson: string;
  itsKanban: string;
  backToSearch: string;
  openFlow: string;
  timeline: string;
  download: string;

  /** Sending a kanban by hand. */
  send: string;
  sendTitle: string;
  sendMeans: string;
  sendTo: string;
  number: string;
  object: string;
  notJson: (why: string) => string;
  noService: string;

  /** The page of an AION without services. */
  inFolder: string;
  copy: string;
  copied: string;
  fileLikeThis: string;
  looksLikeThis: string;
  startsWithAion: string;
  keepsRunning: string;
  startsOnDemand: string;
}

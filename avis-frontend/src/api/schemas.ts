// Generated from docs/reference/openapi.json by OpenApiTest. Do not edit.
export interface AdmissionsApplicant { address: string; asked: string; host: string; id: string; name: string }
export interface AlarmAlarm { by: Record<string, unknown>; measured: number | null; number: number; priority: string; seen: ListedAlarmSeen | null; sender: string; service: string; shelved: ListedAlarmShelved | null; since: string; state: string; text: string; value: unknown | null }
export interface AlarmAlarmRequest { by?: Record<string, unknown> | null; duration?: string | null; number?: number | null; reason?: string | null; service?: string | null; since?: string | null; user?: string | null; value?: string | null }
export interface AlarmHistoryEvent { at: number; by: string; id: string; limit: string; machine: string; priority: string; reason: string; service: string; since: number; state: string; text: string; trend: AlarmHistoryEvidence | null; unit: string; user: string }
export interface AlarmHistoryEvidence { by: string; field: string; raised: number; service: string; thing: string; value: string }
export interface AlarmHistoryPart { events: AlarmHistoryEvent[]; now: number; oldest: number; raised: AlarmHistoryEvent[] | null; reached: number }
export interface AlarmKeptEntry { by: Record<string, unknown>; changed: string; fields: Record<string, unknown>; number: number }
export interface AlarmQueuedAction { ids: string[] }
export interface AlarmScanLoggedAlarm { at: number; fields: Record<string, unknown>; id: string; measured: number; rule: string; sent: number }
export interface AlarmScanLoggedAlarms { events: AlarmScanLoggedAlarm[]; now: number; oldest: number; reached: number }
export interface Applied { addresses: string[]; changed: boolean; changes: Change[]; endsEverything: boolean; faults: Fault[]; pipelineAfter: PipelineEntry[]; pipelineBefore: PipelineEntry[]; servicesDir: ServicesDirUse; workers: AppliedWorkerChanges[] }
export interface AppliedWorkerChanges { changes: Change[]; endsEverything: boolean; name: string }
export interface AuditEntry { action: string; at: string; person: string; result: string; source: string; subject: string }
export interface Author { name: string; via: string }
export interface BoardRuleCoverage { blind: CoverageBlind[]; checked: number; limits: number; service: string }
export interface BoardState { at: string; cycles: CycleState[]; services: BoardStateLine[]; totals: BoardStateTotals }
export interface BoardStateLastIn { at: string; flow: string; id: string }
export interface BoardStateLastOut { at: string; flow: string; id: string; key: string; toDevice: string }
export interface BoardStateLine { ageMs: number | null; growingSince: string | null; growth: number; hopP50Ms: number | null; hopP99Ms: number | null; in: number; inRate: number; lastIn: BoardStateLastIn | null; lastOut: BoardStateLastOut | null; number: number; out: number; outRate: number; progress: BoardStateProgress | null; service: string; unreported: number; waiting: number | null; workMicros: number }
export interface BoardStateProgress { at: string; done: number; flow: string; id: string; text: string }
export interface BoardStateTotals { dead: number | null; hopP50Ms: number | null; hopP99Ms: number | null; hopsAreStarts: boolean; kanban: number; lossUnknownSince: string | null; lost: number; lostAt: string | null; reordered: number; repeated: number; uncountedSince: string | null; unlogged: number; unrouted: number | null; waiting: number }
export interface Change { after: string; before: string; key: string; kind: "ADDED" | "REMOVED" | "CHANGED" | "RENAMED"; name: string; subject: string }
export interface CoverageBlind { cause: string; limits: number; machine: string; reason: string; tag: string; trouble: boolean }
export interface Curve { from: number; points: CurvePoint[]; step: number; to: number }
export interface CurvePoint { at: number; gap: boolean; max: number; mean: number; min: number }
export interface CycleState { belowGoal: boolean; causes: CycleStateCauseCount[]; clockJumpedAt: string | null; cycleMs: number; cycles: number; delays: CycleStateDelays | null; goal: number; lastLateAt: string | null; late: number; lateByStep: number[]; number: number; onTime: number | null; processSeen: boolean; rival: string; seconds: number; service: string; source: boolean; stepSeconds: number }
export interface CycleStateCauseCount { cause: string; late: number }
export interface CycleStateDelays { longestAt: string; longestCause: string | null; longestMs: number; nearbyMs: number[]; p50Ms: number; p999Ms: number; p99Ms: number }
export interface DeadDropped { count: number }
export interface DeadResent { id: string; to: string }
export interface DeviceCallsDeviceAnswer { ageMs: number | null; body: unknown; device: string; health: unknown; problem: string; status: number }
export interface DeviceDeviceView { addr: string; aionHome: string; name: string; sshPort: number; username: string }
export interface DeviceTrouble { at: string; cause: string; code: string; cure: string; figures: Record<string, number>; reason: string; since: string; subject: string; text: string; worker: string }
export interface DiskWatchDisk { bytes: number; folders: string[]; freeBytes: number; freeInodes: number; hoursUntilFull: number | null; inodes: number; staysFull: boolean }
export interface DiskWatchDisks { disks: DiskWatchDisk[]; enoughPercent: number; fullPercent: number }
export interface DiskWrites { bytesPerDay: number | null; card: boolean; disk: string }
export interface DrainAnswer { queues: DrainDrained[]; stopping: string[] }
export interface DrainDrained { moved: number; queue: string; to: string; trouble: string }
export interface EnvironmentInstanceVariables { variables: Record<string, string>; withheld: string[] }
export interface Erased { files: string[]; gone: number; left: string }
export interface ErasedCounts { bytes: number; files: number; kanban: number; lines: number; parked: number; states: number; statics: number }
export interface ErasureBegun { erasures: number }
export interface ErasureReport { erasures: ErasureView[]; terms: Term[] }
export interface ErasureRequest { dryRun?: boolean; from?: string | null; person?: string | null; service?: string | null; to?: string | null }
export interface ErasureView { asked: string; done: string | null; gone: ErasedCounts; id: string; tried: string | null; waits: string[]; what: string }
export interface Evidence { before: number | null; devices: string[]; figure: string; microservice: string; now: number; others: number | null; reason: string; text: string; undecided: boolean; worse: boolean }
export interface Explanation { instances: ExplanationInstance[]; name: string }
export interface ExplanationInstance { causes: ExplanationShown[]; copy: number; mode: string; number: number; state: string }
export interface ExplanationShown { code: string; todo: string; what: string }
export interface Fault { column: number; file: string; hint: string; line: number; message: string; severity: "ERROR" | "WARNING" }
export interface FileLinksKanbanFile { link: string; name: string }
export interface FlowAcrossDevices { complete: boolean; flow: string; hops: unknown[]; missing: DeviceCallsDeviceAnswer[]; parked: unknown[] }
export interface HealthDeviceHealth { callFailure: string; troubles: DeviceTrouble[]; writes: DiskWrites | null }
export interface HealthFactsAvis { errorLines: Record<string, number>; pageProblems: Record<string, string> }
export interface HealthFactsBoard { cycles: HealthFactsMissedCycle[]; lost: number; lostAgoMs: number | null; parked: number; redisWorks: boolean; ruleStorage: HealthFactsRuleStorage; traffic: HealthFactsTraffic[]; uncountedMs: number | null; waiting: number; warnings: Record<string, string> }
export interface HealthFactsBroker { blocked: string; fileError: string; instances: HealthFactsInstance[]; refusedPages: Record<string, string>; rollout: HealthFactsStoppedRollout | null; room: HealthFactsRoom; workers: HealthFactsWorker[] }
export interface HealthFactsDisk { hoursUntilFull: number | null; staysAtPercent: number | null }
export interface HealthFactsInstance { cause: string; condition: "RUNNING" | "RESTING" | "STARTING" | "OBSTRUCTED" | "BACKING_OFF" | "FAILED" | "NOT_HANDLING" | "OUTAGE" | "CANT_JUDGE"; cure: string; failures: number; forMs: number; number: number; reason: string; restarts: number; service: string; state: string }
export interface HealthFactsLog { message: string; seconds: number }
export interface HealthFactsMissedCycle { cause: string; goal: number; onTime: number; service: string }
export interface HealthFactsParked { count: number; reason: string; senders: Record<string, WorkerHealthSender> }
export interface HealthFactsRoom { full: Record<string, string[]>; lowDisk: string; overflows: NamedQueueFileOverflow[]; spills: HealthFactsSpilled[] }
export interface HealthFactsRuleStorage { noReplica: boolean; stateLosses: Record<string, string> }
export interface HealthFactsSpilled { dropped: SpillFileDropped | null; ended: string | null; hoursLeft: number | null; kanban: number; receiver: string; since: string }
export interface HealthFactsStoppedRollout { at: string; summary: string }
export interface HealthFactsTraffic { growing: boolean; in: number; inRate: number; number: number; out: number; outRate: number; service: string; waiting: number; workMicros: number }
export interface HealthFactsWorker { ageMs: number; name: string; state: string; troubles: DeviceTrouble[]; why: string }
export interface InstanceView { copy: number; failures: number; lastExit: InstanceViewLastExit | null; mode: string; name: string; nextTry: string | null; number: number; pid: number | null; reason: string; restarts: number; since: string | null; skipped: number; state: string; stuck: InstanceViewStuckView | null; up: boolean; waiting: number | null }
export interface InstanceViewLastExit { at: string; code: number | null; failed: boolean; how: string }
export interface InstanceViewStuckView { flow: string; kanban: string; outage: string; since: string }
export interface Kanban { connectionKey: string; dataPath: string; fileList: string[]; finishAt: string; metadata: Record<string, unknown>; nextDeviceName: string; priorSuccess: boolean; processNumber: number; startAt: string }
export interface KanbanView { at: string | null; bad: string; dataPath: string; device: string; entered: string | null; fileList: string[]; finishAt: string; flow: string; foreign: boolean; id: string; key: string; left: string | null; metadata: Record<string, unknown>; number: number; parents: string[]; priorSuccess: boolean; sent: string | null; service: string; size: number; startAt: string; toDevice: string; toService: string }
export interface KanbanViewDetail { files: FileLinksKanbanFile[]; kanban: KanbanView }
export interface KanbanViewPage { complete: boolean; kanban: KanbanView[]; next: string | null; oldest: string | null; reached: string | null }
export interface KeptCyclesKept { cycleMs: number; onTime: number; source: boolean }
export interface LastDay { from: string; periodSeconds: number; services: LastDayServiceDay[]; watched: boolean[] }
export interface LastDayServiceDay { finished: number[]; handled: number[]; name: string; waiting: number[] }
export interface LeadershipLeadershipView { acts: boolean; leader: string; name: string }
export interface LineView { at: string; id: string; level: string; number: number; service: string; stream: string; text: string }
export interface LineViewAround { hit: string; lines: LineView[]; newer: string | null; older: string | null }
export interface LineViewNews { left: number; lines: LineView[] }
export interface LineViewPage { lines: LineView[]; next: string | null; reached: string | null }
export interface LineViewShare { bytes: number; lines: number; newest: string; oldest: string; service: string }
export interface ListedAlarmSeen { at: string; user: string }
export interface ListedAlarmShelved { reason: string; until: string; user: string }
export interface LogCallsAnswer { begin: string | null; kanban: LogCallsItem[]; more: boolean; next: string }
export interface LogCallsChosen { erasure?: string; kanban?: LogCallsRef[]; remove?: boolean }
export interface LogCallsItem { dataPath: string; fileList: string[]; flow: string; id: string; key: string; payloads: string[]; service: string; toDevice: string }
export interface LogCallsQuestion { erasure?: string; next?: string; wanted?: Wanted }
export interface LogCallsRef { flow: string; id: string }
export interface LogLag { behind: boolean; message: string; seconds: number; storedUntil: string }
export interface NamedQueueFileOverflow { ended: string | null; queue: string; receiver: string; since: string; virtualHost: string }
export interface NamedQueueView { consumers: number | null; deliverRate: number | null; messages: number | null; publishRate: number | null; queue: string; readers: string[]; reason: string; state: string; virtualHost: string; writers: string[] }
export interface NamesInstance { number: number; service: string }
export interface OutputBegin { reached?: Record<string, string> }
export interface PagesMachine { by: string; service: string; thing: string }
export interface PagesPageLink { host: string; port: number; scheme: string; title: string }
export interface PagesPlant { machines: PagesMachine[]; pages: PagesPageLink[]; timeZone: string }
export interface PagesSilentThing { at: string; field: string; name: string }
export interface Parked { at: string | null; bytes: number; cause: string; from: string; id: string; kanban: Kanban | null; number: number; queue: string; reason: string; service: string; text: string; trail: Trail; virtualHost: string }
export interface Person { fields: string[]; hash: string; key: string; length: number }
export interface PickMerge { groups?: string[] | null }
export interface PickRulesContent { faults: PickRulesLine[]; text: string }
export interface PickRulesLine { line: number; message: string }
export interface PickSplit { position?: number | null }
export interface PickView { acknowledged: boolean; context: PickViewLine[]; count: number; counts: number[]; first: string; group: string; id: string; last: string; merged: string[]; muted: boolean; mutedUntil: string | null; number: number | null; numbers: number[]; pattern: string; reason: PickViewWhy; service: string; severity: string; split: PickViewSplit | null; text: string }
export interface PickViewLine { id: string; marked: boolean; text: string; time: string }
export interface PickViewPage { lines: number; other: number; picks: PickView[]; since: string; until: string }
export interface PickViewSplit { group: string; pattern: string; position: number }
export interface PickViewWhy { code: string; values: Record<string, unknown> }
export interface PipelineEntry { name: string; nextService: Record<string, string[]> }
export interface PodHealth { commit: string; health: string; node: string; pod: string; service: string; standby: boolean; version: string }
export interface ProvidersProvider { id: string; name: string }
export interface QueueEmptierEmptying { count: number; running: boolean; trouble: string }
export interface QueueState { consumers: number; draining: boolean; emptySince: string | null; messages: number; name: string }
export interface Revision { at: string; author: Author; bytes: number; id: string }
export interface RolloutView { away: string[]; endedAt: string | null; evidence: Evidence[]; givenUp: Record<string, number>; held: string[]; previous: string; revision: string; secondsLeft: number; startedAt: string | null; state: string; steps: RolloutViewStepView[]; summary: string; trial: string; untried: boolean }
export interface RolloutViewStepView { devices: string[]; name: string; note: string; size: number; state: string }
export interface RuleSnapshot { entries: Record<string, StateEntry>; instance: NamesInstance; kind: string; taken: Record<string, number> }
export interface RuleTrialAnswer { faults: PickRulesLine[]; lines: number; picks: PickView[]; since: string }
export interface RuleTrouble { cause: "GIVES_UP" | "SLOW" | "DEAD_FULL" | "NEXT_FULL" | "NO_STATE" | "NO_QUEUE" | "UPSTREAM" | "FAILED"; number: number; service: string; text: string }
export interface RulesRevision { name: string; readyFor: string }
export interface ServiceView { instances: InstanceView[]; name: string; nextByQueue: Record<string, string[]>; nextService: Record<string, string[]>; readyMade: string | null; removed: boolean }
export interface ServicesDirUse { folder: string; missing: string[]; paths: string[] }
export interface SessionCredentials { code?: string; name?: string; password?: string }
export interface SessionSessionView { csrf: string; here: boolean; name: string; obstacle: string; providers: ProvidersProvider[]; role: string }
export interface SignInCode { code: string }
export interface SignInToken { token: string }
export interface SnapshotSummary { at: number; blank: boolean; idle: boolean }
export interface Span { from: string; service: string; to: string }
export interface SpillFileDropped { from: string; kanban: number; to: string }
export interface StateEntry { due: number; evictable: boolean; value: Record<string, unknown> }
export interface StateItem { kind: string; name: string; value: string }
export interface StuckQueue { flow: string; held: number; idleMs: number; kanban: string; limitMs: number; number: number; outage: string; service: string; waiting: number }
export interface SweepKept { path: string }
export interface SweepPlan { disks: SweepPlanFullness[]; faults: string[]; files: SweepPlanLine[]; note: string; troubles: string[] }
export interface SweepPlanFullness { folders: string[]; freeBytes: number; usedInodesPercent: number; usedPercent: number }
export interface SweepPlanLine { bytes: number; example: string; files: number; goes: boolean; reason: string; rule: string; verdict: string }
export interface Swept { at: string; bytes: number; cause: "full" | "rule" | "asked"; failed: number; files: number; millis: number; troubles: string[] }
export interface TagScanMachineTags { machine: string; now: number; tags: TagScanTagValue[] }
export interface TagScanTagValue { at: number; field: string; quality: string; value: unknown | null }
export interface TagTagFacts { hold: number; limits: TagTagLimit[]; renamed: string; sources: string; units: Record<string, string> }
export interface TagTagLimit { field: string; high: number | null; level: string; low: number | null; rule: string }
export interface Term { gone: ErasedCounts; keepSeconds: number; looked: string; service: string; waits: string[] }
export interface TopologyStatus { alarm: string; at: string; draining: QueueState[]; inPlace: boolean; pending: string[]; reachable: boolean; refused: string[]; settings: string[]; settingsNotSeen: string[]; trouble: string }
export interface Trace { complete: boolean; flow: string; hops: TraceHop[] }
export interface TraceHop { entered: string | null; files: number; flow: string; hopMs: number | null; id: string; key: string; left: string | null; metadata: Record<string, unknown>; number: number; parents: string[]; sent: string | null; service: string; toDevice: string; toService: string; workMs: number | null }
export interface Trail { entered: number; flow: string; id: string; left: number; number: number; parents: string[]; sent: number; service: string; traceparent: string }
export interface TransferListOneDevice { device: string; limit: number | null; queued: number | null; rate: number; state: string; transfers: TransferListOneTransfer[]; why: string }
export interface TransferListOneTransfer { bytes: number; direction: string; done: number; files: number; flow: string; kanban: string; left: number | null; number: number; rate: number; service: string; since: string; why: string }
export interface TransferPauseRequest { paused?: boolean | null }
export interface Trend { events: TrendEvent[]; from: number; held: boolean; now: number; oldest: number; points: TrendPoint[]; reached: number; step: number; to: number }
export interface TrendEvent { at: number; state: string }
export interface TrendPoint { at: number; count: number; duration: number; gap: boolean; max: number; mean: number; min: number; state: string | null; states: Record<string, number> | null }
export interface TrustAdmit { name?: string | null }
export interface TrustAllow { allow?: string[] | null; manage?: boolean | null; only?: boolean | null }
export interface TrustInvite { address?: string | null; allow?: string[] | null; days?: number | null; devices?: number | null }
export interface TrustInvited { code: string }
export interface TrustJoin { allow?: string[] | null; code?: string | null; manage?: boolean | null }
export interface TrustRemovalResponse { unconfirmed: string[] | null }
export interface TrustTrusted { allowed: string[]; connected: boolean; manages: boolean; masterFault: string; name: string; seen: string | null; version: string }
export interface UpgradeFailure { id: string; reason: string }
export interface UploadWantedFiles { folder: string; paths: string[] }
export interface UserPagesState { name: string; port: number; problem: string }
export interface UsersNewUser { password?: string; role?: string }
export interface UsersUserView { name: string; role: string }
export interface WaitingSearchQueued { kanban: KanbanView; since: string | null }
export interface WaitingSearchWaitingKanban { arrivalsPerMinute: number | null; behind: number; headFound: boolean; kanban: WaitingSearchQueued[]; missing: number; workMs: number | null }
export interface Wanted { ahead: string | null; dryRun: boolean; kanban: string[]; person: Person | null; span: Span | null; until: string }
export interface WorkerHealth { complete: boolean; dead: number; givenUp: number; headline: string; lost: number; reason: string; service: string; services: WorkerHealthService[]; severity: string; trouble: string; troubleMs: number; troubles: DeviceTrouble[]; uptimeMs: number; waiting: number }
export interface WorkerHealthSender { failed: number; failedAgeMs: number; received: number }
export interface WorkerHealthService { errorLines: number; givenUp: number; handled: number; name: string; reason: string; restarts: number; senders: Record<string, WorkerHealthSender>; sent: number; state: string; trouble: string; waiting: number; workMicros: number }
export interface WorkerMasterAddress { host: string; name: string; port: number }
export interface WorkerReport { file: WorkerReportFileStatus; health: WorkerHealth | null; master: WorkerMasterAddress; obeys: boolean; processId: number; refusal: string; refusedVersion: string }
export interface WorkerReportAssignment { text: string; version: string }
export interface WorkerReportFileStatus { aionVersion: string | null; edited: boolean | null; failedUpgrade: UpgradeFailure | null; fromMaster: boolean; secrets: string[]; version: string }
export interface WorkerReportRoster { connected?: Record<string, WorkerReport>; duplicates?: Record<string, string>; health?: WorkerHealth | null; joined?: Record<string, string> }
export interface WorkerStatus { ageMs: number | null; aionVersion: string; health: WorkerHealth | null; microservices: number; name: string; original: boolean; revision: string; state: string; why: string }

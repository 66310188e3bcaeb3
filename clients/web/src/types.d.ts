/** The reason for a failure. Each code has a user-facing text in `PageError.message`. */
export type Code = "offline" | "signIn" | "forbidden" | "busy" | "tooLarge" | "invalid" | "unavailable" | "timeout";

/** JSON values by name. An integer beyond `Number.MAX_SAFE_INTEGER` is delivered as a string, so that it keeps all its digits. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- only the page knows what its microservices send
export type Metadata = Record<string, any>;

/** A file attached to a kanban. */
export interface KanbanFile {
  name: string;
  /** The URL for `<img src>`, a link or `fetch`. It is valid for at least a day. */
  url: string;
}

/** A message that a microservice has sent ("finished"). `flow` is shared by all kanban that derive from the same first one. */
export interface Kanban {
  id: string;
  flow: string;
  /** The microservice that sent the kanban. */
  service: string;
  /** The number of the sending instance, from 1. */
  number: number;
  /** The key that selects the next microservices, under `nextService` in services.yml. */
  connectionKey: string;
  metadata: Metadata;
  /** The first 100 files of the kanban's `fileList`. */
  files: KanbanFile[];
  /** When the kanban was finished, on the browser's clock (`Date.now()`). */
  at: number;
  /** Whether the page may have missed kanban before this one, because it was disconnected or too slow. */
  gap: boolean;
}

/** A static kanban: a value that is stored under a topic until it is deleted. */
export interface Entry {
  id: string;
  metadata: Metadata;
}

/** The state of the connection. */
export interface Status {
  /** Whether the page's subscriptions are up to date. */
  online: boolean;
  /** A message for the user. Empty if there is no problem, and during the first connection attempt. */
  message: string;
  /** The name of the signed-in user. Empty on a page that needs no sign-in. */
  user: string;
  /** Whether the page may have missed kanban that AION no longer has. Stays true until each affected microservice finishes a new kanban. */
  missed: boolean;
}

/** The history of a numeric field. Times are on the browser's clock (`Date.now()`). */
export interface Curve {
  from: number;
  to: number;
  /** The milliseconds that one point covers: 5 s for up to an hour, 1 min for up to a day, else 10 min. */
  step: number;
  /** The points, oldest first. A step without a value has no point. */
  points: CurvePoint[];
}

/** The aggregate of all values in one step. */
export interface CurvePoint {
  /** When the step began. */
  at: number;
  min: number;
  mean: number;
  max: number;
  /** Whether values are missing before this point, in which case it should not be connected to the previous one. */
  gap: boolean;
  /** In a trend: the number of readings. It is 0 if the point only repeats a value that holds. */
  count?: number;
  /** In a trend with `step`: the value of a text or boolean tag. Of several, it is the first. */
  state?: string | null;
  /** In a trend: the milliseconds that the point lasts, without its gaps. If values are `held`, this is the weight of its mean. */
  duration?: number;
  /** In a trend with `step`: the milliseconds of each state if the point has several, for up to 32 states. */
  states?: Record<string, number> | null;
}

/** Identifies one machine among those that a microservice reports on. */
export interface MachineName {
  service: string;
  /** The field by which the dashboard groups its tiles or rows. Empty for a single machine. */
  by: string;
  /** The machine's value of the field `by`, such as its name. Empty for a single machine. */
  thing: string;
}

/**
 * A query for a trend, the logged values of one tag (a named value of a machine). Times are on AION's clock, so that they mean the same in
 * every browser. The default range is the last 30 minutes.
 */
export interface TrendQuestion extends MachineName {
  field: string;
  from?: number;
  to?: number;
  /** Requests the newest individual readings (about 5,000), instead of at most 2,000 aggregated points for the whole range. */
  exact?: boolean;
  /**
   * The milliseconds that one point covers. If set, AION answers after about half a second with the part that it has read, without
   * `events`. Continue from `Trend.reached`. A multiple of 60,000 is much faster, because AION then reads summaries.
   */
  step?: number;
}

/** One part of the alarm history. It contains all events from the time `reached` on, in no particular order. Times are on AION's clock. */
export interface AlarmHistory {
  events: AlarmEvent[];
  /** The start of the time range that this part covers. For older events, ask again with this time as `to`. */
  reached: number;
  /** The time of the oldest entry in the log. */
  oldest: number;
  /** AION's current time. */
  now: number;
  /**
   * The events `raised` and `seen` of the alarms that are raised now, however old they are. Null if the question has `to`, or if AION does
   * not know the raised alarms.
   */
  raised?: AlarmEvent[] | null;
}

/** A change of an alarm. The events of one alarm have the same `service`, `by` and `since`. */
export interface AlarmEvent extends Pick<ShowAlarm, "id" | "service" | "by" | "since" | "text"> {
  /** When the change happened. */
  at: number;
  /** `seen` means acknowledged, and `shelved` means temporarily suppressed. */
  state: "raised" | "cleared" | "seen" | "shelved" | "unshelved";
  user: string;
  reason: string;
  /**
   * The query for the tag that raised the alarm, if the page may read that trend. `raised` is when the tag was measured. `value` is the
   * tag's value as JSON text, or empty.
   */
  trend: (TrendQuestion & { raised: number; value: string }) | null;
  /** The first part of `by`, which names the machine. Empty if the alarm names none. */
  machine?: string;
  priority?: ShowAlarm["priority"];
  /** The limit that the value violates, such as `HH 95`. Empty if it is unknown, or without `trend`. */
  limit?: string;
  /** The unit of the value. May be empty. */
  unit?: string;
}

/** The unit and alarm limits of a tag (a named value of a machine). */
export interface TagFacts {
  unit: string;
  /** The limits that the page's alarm rules currently check. */
  limits: { low: number | null; high: number | null }[];
}

/** The logged values of a tag. Times are on AION's clock, and `step` is 0 if each point is one reading. */
export interface Trend extends Curve, TagFacts {
  /** Whether a value holds until the next one, because the source reports only changes. Each `mean` is then weighted by time. */
  held: boolean;
  /**
   * The start of the range that was read. It is later than `from` if the query stopped at its limit. For the rest, ask again with this time
   * as `to`.
   */
  reached: number;
  /** The time of the oldest entry in the log. */
  oldest: number;
  /** AION's current time. */
  now: number;
  events: { at: number; state: "raised" | "seen" | "cleared" }[];
}

/** The current values of one machine. */
export interface MachineTags {
  machine: string;
  /** The latest value of each tag. `at` is on the browser's clock (`Date.now()`). `lost` is as in `ShowValue`. With `holds`, the value is current at any age. */
  tags: (TagFacts & { field: string; value: unknown; at: number; quality: "good" | "uncertain" | "bad" | "offline"; lost?: boolean; holds?: boolean })[];
}

export interface HistoryOptions {
  /** How far back the history reaches, in milliseconds, from 1 s to 7 days. Defaults to one hour. */
  span?: number;
  /** Selects a curve within `tiles` or `rows`, by that entry's `field` and one of the field's values. */
  thing?: { field: string; name: string };
}

/** The live content of the dashboard that `show` defines for this page in services.yml. Times are on the browser's clock (`Date.now()`). */
export interface Show {
  title: string;
  /** The `timeZone` of services.yml, if it has one. */
  timeZone?: string;
  /** With `deviceClock`: AION's time. */
  now?: number;
  /** The items in the order of `show`, except for those in `panels`. */
  items: (ShowItem | ShowRepeat)[];
  /** The look-ups and pictures. */
  panels?: (ShowLookup | ShowPicture)[];
  /** The `tags` entries of `show`. */
  tags?: { service: string }[];
  /**
   * The raised alarms that are not shelved (temporarily suppressed): unacknowledged first, then by priority, then newest first. Holds up to
   * 50 alarms that belong to things (see `ShowRepeat`) and 50 others. Undefined while AION does not know the alarms.
   */
  alarms?: ShowAlarm[];
  /** The total number of raised alarms. */
  raised?: number;
  /** The alarms that are shelved or that cleared before being acknowledged, with the same order and limits as `alarms`. */
  inactive?: ShowAlarm[];
  /** The number of alarms that are omitted from `alarms`, `inactive` and the things' own lists. */
  unlisted?: number;
  /** Set only for a `brief` listener in a flood: the number of unacknowledged, unshelved alarms that the things' lists omit. */
  omittedUnseen?: number;
  /** The rules that currently can't be evaluated. While there are any, an empty `alarms` does not mean that all is well. */
  blind?: { service: string; reason: string; cause: string }[];
  /** The coverage of each rule with `limits`. An empty `alarms` says nothing about a limit that is not being checked. */
  coverage?: ShowCoverage[];
  /** The microservices behind the shown values and alarms that are down, or can't reach a source. Undefined while AION does not know. */
  unreachable?: string[];
  /** The health alerts that concern the page's microservices or the whole device, as short English texts, most severe first. */
  troubles?: string[];
  /** The same alerts with their codes and figures, for a page that words them itself. */
  health?: { code: string; subject: string; text: string; figures: Record<string, number> }[];
  /** Whether the user is signed in as an operator, who may call `shelve` and `forget`. */
  operator?: boolean;
  /** Whether the user is signed in with the role screen or operator, and so may shelve alarms. */
  mayShelve?: boolean;
}

export type ShowItem = ShowReading | ShowInput | ShowButton | { kind: "alarms" };

/** A group of items that is repeated for each thing. A thing is one value of `field`, such as one machine. */
export interface ShowRepeat {
  kind: "tiles" | "rows";
  field: string;
  /** Empty if services.yml specifies no label. */
  label: string;
  /** The item definitions, without `latest` and `write`. Those are in each thing's `states`. */
  items: ShowItem[];
  /** The things, in no particular order. */
  things: ShowThing[];
  /** Whether the limit of 500 things has been reached, so that further ones are omitted. */
  full: boolean;
}

export interface ShowThing {
  name: string;
  /** The state of each entry of `items`, in the same order. */
  states: { latest?: ShowValue; write?: ShowWrite }[];
  /** The `tags` entries whose microservice has reported this thing, each with the time of its last kanban. */
  tags?: { service: string; latest: Omit<ShowValue, "json"> }[];
  /** The thing's alarms, raised ones first. */
  alarms: ShowAlarm[];
  /** Set only for a `brief` listener in a flood: the number of alarms that `alarms` omits. */
  omitted?: number;
}

/** A value or a time-series chart (`curve`) of one field of a microservice's kanban. */
export interface ShowReading {
  kind: "value" | "curve";
  service: string;
  field: string;
  label: string;
  unit: string;
  limit?: number;
  decimals?: number;
  /** Undefined until the first value arrives. */
  latest?: ShowValue;
}

/** The latest value of a field. */
export interface ShowValue {
  /** The value as JSON text, so that a large integer stays exact. */
  json: string;
  /** The kanban's event time. */
  at: number;
  /** Whether the value is stale, because a newer one is overdue or its machine is unreachable. */
  old: boolean;
  /** Whether a source has become unreachable since this value, so that the current value is unknown. */
  lost?: boolean;
}

/** A form field that writes a value to a machine. */
export interface ShowInput {
  kind: "input";
  service: string;
  field: string;
  label: string;
  unit: string;
  /** Whether the input accepts text instead of a number. */
  text: boolean;
  /** The lower limit from the machine's `write` setting. `min` and `max` are empty if there are no limits. */
  min: string;
  max: string;
  /** Whether the machine is unreachable, or the microservice is down. */
  away: boolean;
  write?: ShowWrite;
}

/** A button that sends a kanban to a microservice. */
export interface ShowButton {
  kind: "button";
  service: string;
  label: string;
  /** Whether the machine is unreachable, or the microservice is down. */
  away: boolean;
  write?: ShowWrite;
}

/** A search form that runs a database query. Pass `index` to `lookUp`. */
export interface ShowLookup {
  kind: "lookup";
  index: number;
  label: string;
  fields: { name: string; label: string }[];
}

export interface LookupAnswer {
  /** The column names in the order of the query. */
  columns: string[];
  /** The first 200 rows at most. */
  rows: Metadata[];
  /** Whether the query has further rows. */
  more: boolean;
  /** With the `csv` option, a file with all rows, which replaces `rows`. It is kept only briefly, so fetch it immediately. */
  file: KanbanFile | undefined;
  /** The error message if the query failed, otherwise empty. */
  error: string;
}

/** A panel that shows the picture of a microservice's newest kanban. */
export interface ShowPicture {
  kind: "picture";
  index: number;
  label: string;
  /** The picture of the newest kanban, or undefined before the first kanban. `url` is empty if the kanban has no picture file. */
  shown?: { id: string; at: number; url: string; caption: { field: string; json: string }[] };
  /** The picture's button. Trigger it with `send(index, shown.id)`. */
  button?: ShowButton;
  write?: ShowWrite;
}

/** The last use of an input or a button, on any screen of the page. */
export interface ShowWrite {
  flow: string;
  /** `written`: the microservice has handled the kanban. `refused`: it was dead-lettered. `unknown`: neither happened within 45 s. */
  state: "sent" | "written" | "refused" | "unknown";
  at: number;
  /** Why it was refused. */
  reason: string;
  /** The `aion-dead-cause` of the refusal, such as `expired`, or empty. */
  cause: string;
  /** Not empty if the control sends to an `mqtt` connector. `sent` then means that it waits for the broker, and `unknown` that it has expired. */
  qos?: "" | "0" | "1";
}

export interface ShowAlarm {
  id: string;
  service: string;
  text: string;
  /** The value of the field that the rule's `by` names. Empty if the rule has no `by`. */
  by: string;
  /** When the alarm was raised. */
  since: number;
  priority: "high" | "normal" | "low";
  /** The name of the thing that also lists this alarm. */
  thing?: string;
  /** When the alarm was acknowledged, and by whom. */
  seen?: { at: number; user: string };
  /** Whether the alarm cleared before it was acknowledged. */
  cleared: boolean;
  /** Set while the alarm is shelved (temporarily suppressed). `to` is the time at which the shelving ends. */
  shelved?: { to: number; user: string; reason: string };
  /** The field that raised the alarm, such as `plcs.heat`. Set only if the page shows that field. */
  field?: string;
  /** The value of `field` when the alarm was raised, as JSON text. */
  value?: string;
  /** The query for the tag that raised the alarm, if the page may read that trend. `raised` is when it was measured, on AION's clock. */
  trend?: TrendQuestion & { raised: number };
}

/** The operations that the page's `show` setting permits. */
export interface ShowCalls {
  /**
   * Calls the listener with the initial content, after each change, and at least every 5 s. Returns a function that unsubscribes.
   * With `brief`, while the things have more than 500 alarms, each lists only its most urgent alarm, that of each shown value, and its last
   * acknowledged one. That keeps the updates small.
   */
  follow(listener: (show: Show) => void, options?: { brief?: boolean }): () => void;
  /** Submits the input or button at `index` of the items that `follow` last delivered. Resolves when RabbitMQ has confirmed the kanban. */
  send(index: number, value?: string | number): Promise<{ flow: string }>;
  /** Like `send`, for `item` within the tiles or rows at `index`. The kanban also contains the thing's value. */
  sendFor(index: number, thing: string, item: number, value?: string | number): Promise<{ flow: string }>;
  /** Runs the `lookup` with this `index`. Only this browser receives the result. Fails with `timeout` after a minute. */
  lookUp(index: number, fields?: Record<string, string>, options?: { csv?: boolean }): Promise<LookupAnswer>;
  /** Returns the trend of a field that is among the page's `tags`. */
  trend(question: TrendQuestion): Promise<Trend>;
  /** Returns the latest values of a machine's fields that are among the page's `tags`. */
  tags(machine: MachineName): Promise<MachineTags>;
  /** Returns the newest logged events of the page's alarm rules. With `thing`, it omits the alarms of other things. */
  alarms(question?: { thing?: string; from?: number; to?: number }): Promise<AlarmHistory>;
  /** Acknowledges these alarms. */
  seen(ids: string[]): Promise<void>;
  /** Shelves an alarm for the given number of minutes, or unshelves it with 0. Requires `mayShelve`. */
  shelve(id: string, minutes: number, reason: string): Promise<void>;
  /** Removes a thing and its alarms from the tiles or rows at `index`, until its next kanban arrives. Requires the operator role. */
  forget(index: number, thing: string): Promise<void>;
}

export interface SendOptions {
  /** Up to 100 files to attach. Their total size must be within the page's `maxSize`. */
  files?: Iterable<Blob> | ArrayLike<Blob>;
  /** The number of the receiving instance. Defaults to 1. */
  number?: number;
}

export interface AskOptions extends SendOptions {
  /** How long to wait for the answer after RabbitMQ has confirmed the kanban, in milliseconds. Defaults to 30,000. */
  timeout?: number;
  /** The microservice whose kanban is the answer, for a flow that has several ends. */
  from?: string;
}

export interface ConnectOptions {
  /** Replaces the English texts of `PageError.message` and `Status.message`. */
  sentences?: Partial<Record<Code, string>>;
  /** Whether to reload the page, after 30 s without user input, when its HTML, scripts or styles have changed. Defaults to true. */
  reload?: boolean;
  /**
   * Whether the times from `show.follow`, `show.tags` and `history` stay on AION's clock, so that a browser with a wrong clock can print
   * them.
   */
  deviceClock?: boolean;
}

/** Access to the static kanban of the topics in `reads` and `writes`. A page can read and write up to 1 MiB per topic. */
export interface StaticKanban {
  /** Returns all entries of the topic, oldest first. */
  read(topic: string): Promise<Entry[]>;
  /** Adds an entry and returns its id. */
  keep(topic: string, metadata: object): Promise<string>;
  /** Replaces all entries of the topic with a new one, and returns its id. */
  set(topic: string, metadata: object): Promise<string>;
  delete(topic: string, id: string): Promise<void>;
  /** Calls the listener with all entries of the topic, initially and after each change. Returns a function that unsubscribes. */
  follow(topic: string, listener: (entries: Entry[]) => void): () => void;
}

/** A page's connection to AION. Promises reject with a `PageError`. Metadata is limited to 64 KiB of JSON. */
export interface Page {
  /** Sends a kanban to a microservice listed in `sends`. Resolves when RabbitMQ has confirmed it. */
  send(service: string, metadata?: object, options?: SendOptions): Promise<{ flow: string }>;
  /** Like `send`, but resolves with the flow's first kanban that has no next microservice, or with null if the flow ends without one. */
  ask(service: string, metadata?: object, options?: AskOptions): Promise<Kanban | null>;
  /**
   * Calls the listener with each kanban that a microservice listed in `follows` finishes from now on. Returns a function that unsubscribes.
   */
  follow(service: string, listener: (kanban: Kanban) => void): () => void;
  /** Like `follow`, but starts with the newest existing kanban, however old it is. Use `latest` for state and `follow` for events. */
  latest(service: string, listener: (kanban: Kanban) => void): () => void;
  /** Returns the history of a field that is a `curve` in the page's `show`. */
  history(service: string, field: string, options?: HistoryOptions): Promise<Curve>;
  readonly show: ShowCalls;
  readonly static: StaticKanban;
  readonly status: Status;
  /** Calls the listener with the current status and after each change. Returns a function that unsubscribes. */
  onStatus(listener: (status: Status) => void): () => void;
  /** Returns the milliseconds since the subscriptions were last known to be up to date, or 0 while online with nothing missed. */
  age(): number;
  /** Ends the session and reloads the page. */
  signOut(): Promise<void>;
  /** Closes the connection permanently. */
  close(): void;
}

/** A failed operation. Its `message` is suitable for showing to the user. */
export declare class PageError extends Error {
  readonly code: Code;
  /** The cause, for the developer. */
  readonly detail: string;
}

/** Connects to the AION that served this page, and reconnects automatically. Redirects to the sign-in page if necessary. */
export declare function connect(options?: ConnectOptions): Page;

/** The coverage of an alarm rule: how many of its limits receive valid values, and why the others don't. */
export interface ShowCoverage {
  service: string;
  /** The total number of limits. */
  limits: number;
  /** The number of limits that receive valid values. */
  checked: number;
  /** The limits that receive no valid values. An entry with an empty `tag` covers several tags. */
  blind: { machine: string; tag: string; limits: number; cause: string; reason: string }[];
}

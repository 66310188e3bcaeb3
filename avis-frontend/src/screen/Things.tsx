import type { Show, ShowReading, ShowRepeat, ShowThing } from "@aion/page";
import type { CSSProperties } from "react";
import { isActive } from "../model/alarms";
import { escapeHidden } from "../model/safeText";
import { sortThings, isBlind, isReading, itemsOf, styleOf, silentSince, thingUrl, mostUrgentAlarm } from "../model/things";
import { fieldOf } from "../model/trend";
import { AlarmLine, type AlarmCalls } from "../view/AlarmLine";
import { Icon } from "../view/Icon";
import { useWords } from "../words";
import { describeReading } from "./Readings";
import "./things.css";

/** With more tiles than this, a smaller font is used. */
const MAX_LARGE_TILES = 9;

interface ThingsProps {
  /** The dashboard entry to render. It repeats the same items for each "thing": a distinct value of a field, such as a machine's name. */
  repeat: ShowRepeat;
  /** The position of that entry in the dashboard's `show` list in services.yml. */
  index: number;
  coverage: Show["coverage"];
  acknowledge: AlarmCalls["acknowledge"];
  /** Whether the dashboard is connected to AION. Offline, every value is stale. */
  isOnline: boolean;
  now: number;
}

type ThingProps = ThingsProps & { thing: ShowThing };

/** Renders a tile or row for each thing, such as a machine. A tap opens its details. */
export function Things(props: ThingsProps) {
  const { alarms, format } = useWords();
  const { kind, field, label, items, full: isAtLimit } = props.repeat;
  const things = sortThings(props.repeat, props.now, props.coverage);
  const columns = items.filter(isReading);
  if (things.length === 0) return <p className="quiet">{alarms.noThings(escapeHidden(field))}</p>;
  return (
    <>
      {isAtLimit && <p className="bad">{alarms.thingLimitReached(format.count(things.length), escapeHidden(field))}</p>}
      {kind === "tiles" ? (
        <ul className={things.length > MAX_LARGE_TILES ? "tiles many" : "tiles"} style={{ "--columns": Math.ceil(Math.sqrt(things.length)) } as CSSProperties}>
          {things.map((thing) => (
            <Tile key={thing.name} {...props} thing={thing} />
          ))}
        </ul>
      ) : (
        <table className="rows">
          <thead>
            <tr>
              <th>{escapeHidden(label) || alarms.name}</th>
              {columns.map((column, position) => (
                <th key={position}>{escapeHidden(column.label)}</th>
              ))}
              <th>{alarms.title}</th>
            </tr>
          </thead>
          <tbody>
            {things.map((thing) => (
              <Row key={thing.name} {...props} thing={thing} />
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}

/** A tile, with its first value shown large. */
function Tile(props: ThingProps) {
  const { repeat, index, thing, isOnline } = props;
  const [first, ...others] = itemsOf(repeat, thing).filter(isReading);
  return (
    <li className={`thing ${styleOf(thing, isOnline)}`}>
      <h2>
        <a href={thingUrl(index, thing.name)}>{escapeHidden(thing.name)}</a>
      </h2>
      {first && (
        <p className="first">
          <Value {...props} item={first} /> {first.label !== first.field && <small>{escapeHidden(first.label)}</small>}
        </p>
      )}
      <ThingStatus {...props} />
      <dl>
        {others.map((item, position) => (
          <div key={position}>
            <dt>{escapeHidden(item.label)}</dt>
            <dd>
              <Value {...props} item={item} />
            </dd>
          </div>
        ))}
      </dl>
    </li>
  );
}

function Row(props: ThingProps) {
  const { repeat, index, thing, isOnline } = props;
  const readings = itemsOf(repeat, thing).filter(isReading);
  return (
    <tr className={`thing ${styleOf(thing, isOnline)}`}>
      <th scope="row">
        <a href={thingUrl(index, thing.name)}>{escapeHidden(thing.name)}</a>
      </th>
      {readings.map((item, position) => (
        <td key={position} data-label={escapeHidden(item.label)}>
          <Value {...props} item={item} />
        </td>
      ))}
      <td>
        <ThingStatus {...props} />
      </td>
    </tr>
  );
}

/** Shows one value with its unit, and marks it if it is stale, too high or has an active alarm. */
function Value({ item, thing, isOnline, now }: ThingProps & { item: ShowReading }) {
  const words = useWords();
  const { text, hasValue, isStale, isTooHigh, note } = describeReading({ item, isOnline, now }, words);
  // If the whole tile has stopped receiving values, its age is shown once instead of with every value.
  const showsNote = isTooHigh || (hasValue && isStale && isOnline && silentSince(thing) === null);
  const hasAlarm = isOnline && thing.alarms.some((alarm) => isActive(alarm) && fieldOf(alarm.field ?? "") === fieldOf(`${item.service}.${item.field}`));
  return (
    <span className={`${isStale ? "stale" : ""} ${hasAlarm ? "in-alarm" : ""}`}>
      {hasValue ? `${text} ${escapeHidden(item.unit)}` : text}
      {hasAlarm && !isTooHigh && <small> <Icon icon="failed" /> {words.alarms.inAlarm}</small>}
      {showsNote && (
        <small>
          {" "}
          {isTooHigh && <Icon icon="warning" />} {note}
        </small>
      )}
    </span>
  );
}

/**
 * Shows a thing's most urgent alarm with a button to acknowledge it. Also says if the thing is blind, or the age of its last value if it is silent.
 * The alarm's source (`by`) is omitted if it only repeats the thing's name.
 */
function ThingStatus({ thing, coverage, acknowledge, isOnline, now }: ThingProps) {
  const { alarms, format } = useWords();
  const lastValueAt = silentSince(thing);
  const alarm = mostUrgentAlarm(thing, now);
  const moreCount = thing.alarms.length + (thing.omitted ?? 0) - 1;
  if (!alarm && lastValueAt === null && !isBlind(thing, coverage)) return null;
  return (
    <ul className="trouble">
      {alarm && (
        <AlarmLine key={alarm.id} alarm={alarm.by === thing.name ? { ...alarm, by: "" } : alarm} calls={{ acknowledge }} isOnline={isOnline} now={now}>
          {moreCount > 0 && <span className="more">{alarms.more(format.count(moreCount))}</span>}
        </AlarmLine>
      )}
      {isBlind(thing, coverage) && <li><Icon icon="warning" /> {alarms.blind}</li>}
      {lastValueAt !== null && <li>{alarms.lastValue(format.roughDuration(now - lastValueAt))}</li>}
    </ul>
  );
}

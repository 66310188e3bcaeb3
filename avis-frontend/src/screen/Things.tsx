import type { ShowReading, ShowRepeat, ShowThing } from "@aion/page";
import type { CSSProperties } from "react";
import { isActive } from "../model/alarms";
import { visible } from "../model/readable";
import { sortThings, isReading, itemsOf, styleOf, silentSince, toThing, mostUrgentAlarm } from "../model/things";
import { fieldOf } from "../model/trend";
import { AlarmLine, type AlarmCalls } from "../view/AlarmLine";
import { Icon } from "../view/Icon";
import { useWords } from "../words";
import { describe } from "./Readings";
import "./things.css";

/** With more tiles than this, a smaller font is used. */
const LARGE_TILES = 9;

interface ThingsProps {
  /** The dashboard entry to render. It repeats the same items for each "thing": a distinct value of a field, such as a machine's name. */
  repeat: ShowRepeat;
  /** The position of that entry in the dashboard's `show` list in services.yml. */
  index: number;
  see: AlarmCalls["see"];
  /** Whether the dashboard is connected to AION. Offline, every value is stale. */
  live: boolean;
  now: number;
}

type ThingProps = ThingsProps & { thing: ShowThing };

/** Renders a tile or row for each thing, such as a machine. A tap opens its details. */
export function Things(props: ThingsProps) {
  const { alarms, format } = useWords();
  const { kind, field, label, items, full } = props.repeat;
  const things = sortThings(props.repeat, props.now);
  const columns = items.filter(isReading);
  if (things.length === 0) return <p className="quiet">{alarms.noThings(visible(field))}</p>;
  return (
    <>
      {full && <p className="bad">{alarms.full(format.count(things.length), visible(field))}</p>}
      {kind === "tiles" ? (
        <ul className={things.length > LARGE_TILES ? "tiles many" : "tiles"} style={{ "--columns": Math.ceil(Math.sqrt(things.length)) } as CSSProperties}>
          {things.map((thing) => (
            <Tile key={thing.name} {...props} thing={thing} />
          ))}
        </ul>
      ) : (
        <table className="rows">
          <thead>
            <tr>
              <th>{visible(label) || alarms.name}</th>
              {columns.map((column, place) => (
                <th key={place}>{visible(column.label)}</th>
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
  const { repeat, index, thing, live } = props;
  const [first, ...others] = itemsOf(repeat, thing).filter(isReading);
  return (
    <li className={`thing ${styleOf(thing, live)}`}>
      <h2>
        <a href={toThing(index, thing.name)}>{visible(thing.name)}</a>
      </h2>
      {first && (
        <p className="first">
          <Value {...props} item={first} /> {first.label !== first.field && <small>{visible(first.label)}</small>}
        </p>
      )}
      <Trouble {...props} />
      <dl>
        {others.map((item, place) => (
          <div key={place}>
            <dt>{visible(item.label)}</dt>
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
  const { repeat, index, thing, live } = props;
  const readings = itemsOf(repeat, thing).filter(isReading);
  return (
    <tr className={`thing ${styleOf(thing, live)}`}>
      <th scope="row">
        <a href={toThing(index, thing.name)}>{visible(thing.name)}</a>
      </th>
      {readings.map((item, place) => (
        <td key={place} data-label={visible(item.label)}>
          <Value {...props} item={item} />
        </td>
      ))}
      <td>
        <Trouble {...props} />
      </td>
    </tr>
  );
}

/** Shows one value with its unit, and marks it if it is stale, too high or has an active alarm. */
function Value({ item, thing, live, now }: ThingProps & { item: ShowReading }) {
  const words = useWords();
  const { text, known, stale, high, note } = describe({ item, live, now }, words);
  // If the whole tile has stopped receiving values, its age is shown once instead of with every value.
  const showsNote = high || (known && stale && live && silentSince(thing) === null);
  const alarmed = live && thing.alarms.some((alarm) => isActive(alarm) && fieldOf(alarm.field ?? "") === fieldOf(`${item.service}.${item.field}`));
  return (
    <span className={`${stale ? "stale" : ""} ${alarmed ? "in-alarm" : ""}`}>
      {known ? `${text} ${visible(item.unit)}` : text}
      {alarmed && !high && <small> <Icon mark="failed" /> {words.alarms.inAlarm}</small>}
      {showsNote && (
        <small>
          {" "}
          {high && <Icon mark="warning" />} {note}
        </small>
      )}
    </span>
  );
}

/**
 * Shows a thing's most urgent alarm with a button to acknowledge it. If the thing has gone silent, also shows the age of its last value.
 */
function Trouble({ thing, see, live, now }: ThingProps) {
  const { alarms, format } = useWords();
  const silent = silentSince(thing);
  const alarm = mostUrgentAlarm(thing, now);
  if (!alarm && silent === null) return null;
  return (
    <ul className="trouble">
      {alarm && (
        <AlarmLine key={alarm.id} alarm={alarm.by === thing.name ? { ...alarm, by: "" } : alarm} calls={{ see }} live={live} now={now}>
          {thing.alarms.length > 1 && <span className="more">{alarms.more(format.count(thing.alarms.length - 1))}</span>}
        </AlarmLine>
      )}
      {silent !== null && <li>{alarms.lastValue(format.span(now - silent))}</li>}
    </ul>
  );
}

import type { ShowPicture, ShowWrite } from "@aion/page";
import { useEffect, useState } from "react";
import { visible } from "../model/readable";
import { exactValue, shownValue } from "../model/screen";
import { useWords } from "../words";
import { Control } from "./Control";

/** After a picture loads, its button stays disabled for this long, because such an early tap was meant for the previous picture. */
const REACTION_MS = 700;
/** If the microservice rejects a button press, the picture stays for this long, because the message may ask the user to press again. */
const REFUSAL_MS = 30_000;

type Shown = NonNullable<ShowPicture["shown"]>;

interface PictureProps {
  item: ShowPicture;
  live: boolean;
  now: number;
  /** Operates the button for the kanban with this id. */
  send: (id: string) => Promise<{ flow: string }>;
}

/** The newest picture of a microservice, with its caption and its button. */
export function Picture(props: PictureProps) {
  const { label, write, shown: newest } = props.item;
  const { screen } = useWords();
  const [lastPress, setLastPress] = useState<{ shown: Shown; flow: string } | null>(null);
  // `write` is the outcome of the latest press by any user. Show it only if that press was made here.
  const ownWrite = write?.flow === lastPress?.flow ? write : undefined;
  const shown = lastPress && ownWrite?.state === "refused" && props.now - ownWrite.at < REFUSAL_MS ? lastPress.shown : newest;
  return (
    <section className="picture">
      <h2>{visible(label)}</h2>
      {shown ? (
        <Figure key={shown.id} {...props} shown={shown} write={shown.id === lastPress?.shown.id ? ownWrite : undefined} press={async () => setLastPress({ shown, flow: (await props.send(shown.id)).flow })} />
      ) : (
        <p className="quiet">{screen.noPicture}</p>
      )}
    </section>
  );
}

/** Keyed by kanban, so that a picture never appears with another kanban's caption or button status. */
function Figure({ item: { label, button }, shown, write, live, now, press }: PictureProps & { shown: Shown; write: ShowWrite | undefined; press: () => Promise<void> }) {
  const words = useWords();
  // The state is `seen` once the user has had `REACTION_TIME_MS` to look at the loaded picture.
  const [state, setState] = useState<"loading" | "loaded" | "seen" | "missing">(shown.url ? "loading" : "missing");
  useEffect(() => {
    const timer = state === "loaded" ? window.setTimeout(() => setState("seen"), REACTION_MS) : undefined;
    return () => window.clearTimeout(timer);
  }, [state]);
  return (
    <>
      {state === "missing" ? (
        <p className="frame quiet">{words.screen.noPictureFile}</p>
      ) : (
        <img className="frame" src={shown.url} alt={visible(label)} onLoad={() => setState("loaded")} onError={() => setState("missing")} />
      )}
      <dl>
        {shown.caption.map(({ field, json }) => (
          <div key={field}>
            <dt>{visible(field)}</dt>
            <dd>{/^-?\d+\./.test(json) ? shownValue(json, undefined, words) : exactValue(json, words)}</dd>
          </div>
        ))}
      </dl>
      <p className="quiet">
        {words.format.when(shown.at, now)}, {words.screen.old(words.format.span(now - shown.at))}
      </p>
      {button && <Control item={write ? { ...button, write } : button} live={live && state === "seen" && write?.state !== "sent"} now={now} send={press} />}
    </>
  );
}

import type { ShowPicture, ShowWrite } from "@aion/page";
import { useEffect, useState } from "react";
import { escapeHidden } from "../model/safeText";
import { formatExactValue, formatValue } from "../model/screen";
import { useWords } from "../words";
import { Control } from "./Control";

/** After a picture loads, its button stays disabled for this long, because such an early tap was meant for the previous picture. */
const REACTION_TIME_MS = 700;
/**
 * If the microservice refuses a button press, the picture stays for this long, because the refusal's reason may ask the user to press
 * again.
 */
const REFUSAL_DISPLAY_MS = 30_000;

type ShownPicture = NonNullable<ShowPicture["shown"]>;

interface PictureProps {
  item: ShowPicture;
  isOnline: boolean;
  now: number;
  /** Operates the button for the kanban with this id. */
  send: (id: string) => Promise<{ flow: string }>;
}

/** The newest picture of a microservice, with its caption and its button. */
export function Picture(props: PictureProps) {
  const { label, write, shown: newestPicture } = props.item;
  const { screen } = useWords();
  const [lastPress, setLastPress] = useState<{ picture: ShownPicture; flow: string } | null>(null);
  // `write` is the outcome of the latest press by any user. Show it only if that press was made here.
  const ownWrite = write?.flow === lastPress?.flow ? write : undefined;
  const picture = lastPress && ownWrite?.state === "refused" && props.now - ownWrite.at < REFUSAL_DISPLAY_MS ? lastPress.picture : newestPicture;
  return (
    <section className="picture">
      <h2>{escapeHidden(label)}</h2>
      {picture ? (
        <Figure key={picture.id} {...props} picture={picture} write={picture.id === lastPress?.picture.id ? ownWrite : undefined} onPress={async () => setLastPress({ picture, flow: (await props.send(picture.id)).flow })} />
      ) : (
        <p className="quiet">{screen.noPicture}</p>
      )}
    </section>
  );
}

/** Keyed by kanban, so that a picture never appears with another kanban's caption or button status. */
function Figure({ item: { label, button }, picture, write, isOnline, now, onPress }: PictureProps & { picture: ShownPicture; write: ShowWrite | undefined; onPress: () => Promise<void> }) {
  const words = useWords();
  // The state is `seen` once the user has had `REACTION_TIME_MS` to look at the loaded picture.
  const [state, setState] = useState<"loading" | "loaded" | "seen" | "missing">(picture.url ? "loading" : "missing");
  useEffect(() => {
    const timer = state === "loaded" ? window.setTimeout(() => setState("seen"), REACTION_TIME_MS) : undefined;
    return () => window.clearTimeout(timer);
  }, [state]);
  return (
    <>
      {state === "missing" ? (
        <p className="frame quiet">{words.screen.noPictureFile}</p>
      ) : (
        <img className="frame" src={picture.url} alt={escapeHidden(label)} onLoad={() => setState("loaded")} onError={() => setState("missing")} />
      )}
      <dl>
        {picture.caption.map(({ field, json }) => (
          <div key={field}>
            <dt>{escapeHidden(field)}</dt>
            <dd>{/^-?\d+\./.test(json) ? formatValue(json, undefined, words) : formatExactValue(json, words)}</dd>
          </div>
        ))}
      </dl>
      <p className="quiet">
        {words.format.eventTime(picture.at, now)}, {words.screen.age(words.format.roughDuration(now - picture.at))}
      </p>
      {button && <Control item={write ? { ...button, write } : button} isOnline={isOnline && state === "seen" && write?.state !== "sent"} now={now} send={onPress} />}
    </>
  );
}

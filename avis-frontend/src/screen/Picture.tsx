import type { ShowPicture } from "@aion/page";
import { useEffect, useState } from "react";
import { visible } from "../model/readable";
import { exactValue, shownValue } from "../model/screen";
import { useWords } from "../words";
import { Control } from "./Control";

/** A tap within so many milliseconds of a new picture was meant for the one before. */
const REACTION = 700;

interface PictureProps {
  item: ShowPicture;
  live: boolean;
  now: number;
  /** Uses the button for the kanban with this id. */
  send: (id: string) => Promise<{ flow: string }>;
}

/** The newest picture of a microservice, with its caption and its button. */
export function Picture(props: PictureProps) {
  const { label, shown } = props.item;
  const { screen } = useWords();
  return (
    <section className="picture">
      <h2>{visible(label)}</h2>
      {shown ? <Figure key={shown.id} {...props} shown={shown} /> : <p className="quiet">{screen.noPicture}</p>}
    </section>
  );
}

/** One for each kanban, so that no picture stands beside the caption or the "Written" of another. */
function Figure({ item: { label, button, write }, shown, live, now, send }: PictureProps & { shown: NonNullable<ShowPicture["shown"]> }) {
  const words = useWords();
  const [state, setState] = useState<"loading" | "loaded" | "seen" | "missing">(shown.url ? "loading" : "missing");
  const [flow, setFlow] = useState("");
  useEffect(() => {
    const timer = state === "loaded" ? window.setTimeout(() => setState("seen"), REACTION) : undefined;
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
      {button && <Control item={write?.flow === flow ? { ...button, write } : button} live={live && state === "seen"} now={now} send={async () => setFlow((await send(shown.id)).flow)} />}
    </>
  );
}

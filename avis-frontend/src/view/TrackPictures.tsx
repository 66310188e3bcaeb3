import { useState } from "react";
import type { Service } from "../api/records";
import type { Graph } from "../model/graph";
import { formatPoints, pointAt, sendersOf, type PicturePoint } from "../model/picturePoints";
import { useWords } from "../words";
import { LiveVideo } from "./LiveVideo";

/** Shows the picture of each `model` that feeds a `track` rule. The model draws the boxes, lines and zones. */
export function TrackPictures({ rule, services, graph }: { rule: string; services: readonly Service[]; graph: Graph }) {
  const senders = sendersOf(rule, graph.edges);
  return services.filter(({ name, readyMade }) => readyMade === "model" && senders.has(name)).map((model) => <PointPicker key={model.name} model={model} />);
}

/** Turns clicks on a model's picture into coordinates for services.yml. */
function PointPicker({ model }: { model: Service }) {
  const words = useWords();
  const [points, setPoints] = useState<readonly PicturePoint[]>([]);
  const text = formatPoints(points);
  const overlay = (
    <svg
      viewBox="0 0 1 1"
      preserveAspectRatio="none"
      onClick={(event) => {
        const point = pointAt(event, event.currentTarget.getBoundingClientRect());
        // A double click must not give a line without length.
        if (point.join() !== points.at(-1)?.join()) setPoints([...points, point]);
      }}
    >
      <polygon points={text} />
      <path d={points.map((point) => `M${point.join()}h0`).join("")} />
    </svg>
  );
  return (
    <LiveVideo service={model} overlay={overlay}>
      {points.length === 0 ? (
        <p className="quiet">{words.pickPoints}</p>
      ) : (
        <p className="picked">
          <code>{`"${text}"`}</code>
          <button type="button" className="plain" onClick={() => setPoints([])}>
            {words.clearPoints}
          </button>
        </p>
      )}
    </LiveVideo>
  );
}

import * as calls from "../api/calls";
import { useWords } from "../words";
import { Files } from "./Files";
import { Part } from "./Panel";
import { toFlow } from "./route";
import { usePolled } from "./usePolled";

/** The interval is long, because a picture can be several megabytes. */
const POLL_MS = 10_000;
/** Number of recent kanban to search for a picture. */
const RECENT_COUNT = 50;
const PICTURE = /\.(jpe?g|png|gif|webp|avif|bmp)$/i;

interface Latest {
  id: string;
  flow: string;
  at: string | null;
  picture: { name: string; link: string } | undefined;
}

/** Shows the latest picture that a microservice sent. Renders nothing if there is none. */
export function LatestPicture({ service }: { service: string }) {
  const words = useWords();
  const { value } = usePolled<Latest | null>(`picture ${service}`, (before) => latestPicture(service, before), POLL_MS);
  if (!value?.picture) return null;
  return (
    <Part title={words.latestPicture} beside={value.at && words.format.when(Date.parse(value.at))}>
      <Files files={[value.picture]} />
      <a className="link" href={toFlow(value.flow, value.id)}>
        {words.openFlow}
      </a>
    </Part>
  );
}

export async function latestPicture(service: string, before: Latest | null | undefined): Promise<Latest | null> {
  const finished = await calls.latestOutput(service, RECENT_COUNT);
  const kanban = finished.find(({ fileList }) => fileList.some((name) => PICTURE.test(name)));
  // Keep the current picture, even if it is older than all the kanban that were searched.
  if (!kanban || kanban.id === before?.id) return before ?? null;
  const { files } = await calls.kanban(kanban.id);
  return { id: kanban.id, flow: kanban.flow, at: kanban.at, picture: files.find(({ name }) => PICTURE.test(name)) };
}

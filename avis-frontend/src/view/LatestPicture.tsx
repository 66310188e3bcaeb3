import * as api from "../api/calls";
import { useWords } from "../words";
import { Files } from "./Files";
import { PanelSection } from "./Panel";
import { flowUrl } from "./route";
import { usePolled } from "./usePolled";

/** The interval is long, because a picture can be several megabytes. */
const POLL_INTERVAL_MS = 10_000;
/** Number of recent kanban to search for a picture. */
const RECENT_COUNT = 50;
const PICTURE_FILE = /\.(jpe?g|png|gif|webp|avif|bmp)$/i;

interface PictureKanban {
  id: string;
  flow: string;
  at: string | null;
  picture: { name: string; link: string } | undefined;
}

/** Shows the latest picture that a microservice sent. Renders nothing until a picture is found among its recent kanban. */
export function LatestPicture({ service }: { service: string }) {
  const words = useWords();
  const { value } = usePolled<PictureKanban | null>(`picture ${service}`, (previous) => fetchLatestPicture(service, previous), POLL_INTERVAL_MS);
  if (!value?.picture) return null;
  return (
    <PanelSection title={words.latestPicture} aside={value.at && words.format.eventTime(Date.parse(value.at))}>
      <Files files={[value.picture]} />
      <a className="link" href={flowUrl(value.flow, value.id)}>
        {words.openFlow}
      </a>
    </PanelSection>
  );
}

export async function fetchLatestPicture(service: string, previous: PictureKanban | null | undefined): Promise<PictureKanban | null> {
  const recentKanban = await api.fetchLatestKanban(service, RECENT_COUNT);
  const kanban = recentKanban.find(({ fileList }) => fileList.some((name) => PICTURE_FILE.test(name)));
  // If there is no new picture, keep the current one, even if it is older than all the kanban that were searched.
  if (!kanban || kanban.id === previous?.id) return previous ?? null;
  const { files } = await api.fetchKanban(kanban.id);
  return { id: kanban.id, flow: kanban.flow, at: kanban.at, picture: files.find(({ name }) => PICTURE_FILE.test(name)) };
}

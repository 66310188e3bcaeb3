import * as api from "../api/calls";
import { useWords } from "../words";
import { Metadata } from "./KanbanContent";
import { StaleDataNotice } from "./StaleDataNotice";
import { PanelSection } from "./Panel";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 2_000;

/** Shows the metadata of a microservice's latest output kanban. Renders nothing if there is no such kanban, or if its metadata is empty. */
export function LatestKanban({ service }: { service: string }) {
  const words = useWords();
  const { value, failure, receivedAt } = usePolled(`latest ${service}`, () => api.fetchLatestKanban(service, 1), POLL_INTERVAL_MS);
  const [kanban] = value ?? [];
  if (!kanban || Object.keys(kanban.metadata).length === 0) return null;
  return (
    <PanelSection title={words.latestKanban} aside={kanban.at && words.format.eventTime(Date.parse(kanban.at))}>
      <Metadata service={service} metadata={kanban.metadata} at={kanban.at} />
      <StaleDataNotice failure={failure} receivedAt={receivedAt} />
    </PanelSection>
  );
}

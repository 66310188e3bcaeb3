import { fetchStoredFile } from "../api/file";
import { useWords } from "../words";
import { DeviceTabs } from "./DeviceTabs";
import { ErrorMessage } from "./ErrorMessage";
import { FileEditor } from "./FileEditor";
import { RevisionView } from "./RevisionView";
import { useStoredFile } from "./useStoredFile";
import { useHeadline } from "./useHeadline";

interface FilePageProps {
  /** The microservice to jump to. */
  serviceName: string | null;
  /** The revision to show instead of the current file. */
  revision: string | null;
  canEdit: boolean;
}

/** The page for viewing, editing and rolling back services.yml. `canEdit` is whether the user may make changes. */
export default function FilePage({ serviceName, revision, canEdit }: FilePageProps) {
  const { stored, failure, reload } = useStoredFile(fetchStoredFile, canEdit);
  return (
    <main className="file-page">
      <DeviceTabs page="file" />
      {!stored ? (
        <Placeholder failure={failure} />
      ) : revision ? (
        <RevisionView key={revision} id={revision} stored={stored} canEdit={canEdit && stored.version !== null} reload={reload} />
      ) : (
        <FileEditor serviceName={serviceName} stored={stored} failure={failure} canEdit={canEdit} reload={reload} />
      )}
    </main>
  );
}

function Placeholder({ failure }: { failure: string }) {
  const words = useWords();
  useHeadline({ tone: failure ? "stale" : "rest", title: failure ? words.noAnswer : words.connecting, detail: failure && words.tryingAgain, link: null });
  return failure ? <ErrorMessage text={failure} /> : <p className="quiet">{words.loading}</p>;
}

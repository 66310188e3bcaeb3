import { lazy, Suspense, useState, type ComponentType } from "react";
import { persistDrafts } from "../api/drafts";
import { useWords } from "../words";

type ComponentLoader<P> = () => Promise<{ default: ComponentType<P> }>;

const lazyWithFallback = <P,>(load: ComponentLoader<P>, fallback: ComponentType<P>) => lazy(() => load().catch(() => ({ default: fallback })));

/**
 * Wraps a lazily loaded component. A failed import is retried immediately and on every mount, in case the connection is back. If that fails
 * too, a reload is offered, because an updated AION no longer serves the old bundle.
 */
export function lazyComponent<P extends object>(load: ComponentLoader<P>) {
  return lazyWithFallback(load, function RetryLoad(props: P) {
    const [Component] = useState(() => lazyWithFallback<P>(load, LoadFailure));
    return (
      <Suspense fallback={<main />}>
        <Component {...props} />
      </Suspense>
    );
  });
}

function reload() {
  persistDrafts();
  location.reload();
}

function LoadFailure() {
  const words = useWords();
  return (
    <main>
      <p role="alert">{words.notLoaded}</p>
      <p>
        <button type="button" onClick={reload}>
          {words.reloadPage}
        </button>
      </p>
    </main>
  );
}

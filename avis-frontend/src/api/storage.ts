/** Runs an action that uses the browser's storage. Returns undefined if the action fails, as it does when storage is disabled or full. */
export function tryStorage<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

import type { Entry, Kanban, Page, Status } from "./types.js";

/** Returns the state of the connection. */
export declare function useStatus(page: Page): Status;

/** Returns the newest kanban that the microservice has sent, even if it was sent before the component mounted. `Kanban.at` is its time. */
export declare function useLatest(page: Page, service: string): Kanban | undefined;

/** Returns the entries (static kanban) that AION stores under the topic, oldest first, or undefined until they have loaded. */
export declare function useStatic(page: Page, topic: string): Entry[] | undefined;

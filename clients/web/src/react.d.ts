import type { Entry, Kanban, Page, Status } from "./types.js";

/** The state of the connection. */
export declare function useStatus(page: Page): Status;

/** The newest kanban that the microservice has finished, also before the component appeared. Its `at` says when. */
export declare function useLatest(page: Page, service: string): Kanban | undefined;

/** All static kanban of the topic, oldest first; undefined until they have come. */
export declare function useStatic(page: Page, topic: string): Entry[] | undefined;

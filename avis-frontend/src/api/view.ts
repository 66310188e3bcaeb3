/**
 * Derives the page's type for a response in schemas.ts. The fields `KeptKeys` are taken unchanged. `Overrides` retypes fields, for example
 * to narrow a string or to make a field optional for older devices. Naming a field that the response lacks is a compile error.
 */
export type View<Schema, KeptKeys extends keyof Schema, Overrides extends { [Field in keyof Overrides]: Field extends keyof Schema ? unknown : never }> = Pick<Schema, KeptKeys> & Overrides;

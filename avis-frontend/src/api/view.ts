/**
 * Derives the page's type for a response in schemas.ts. The fields `KeptKeys` are taken unchanged. `Overrides` retypes fields, for example
 * to narrow a string or to make a field optional for older devices. Naming a field that the response lacks is a compile error.
 */
export type View<Answer, Same extends keyof Answer, Own extends { [Field in keyof Own]: Field extends keyof Answer ? unknown : never }> = Pick<Answer, Same> & Own;

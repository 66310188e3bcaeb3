/**
 * What the page reads of an answer in schemas.ts. It takes the fields `Same` as they are. `Own` has those that it types itself: a text of which
 * it knows the values, a part of a record, or a field that an older device lacks. A name that the answer does not have is an error.
 */
export type View<Answer, Same extends keyof Answer, Own extends { [Field in keyof Own]: Field extends keyof Answer ? unknown : never }> = Pick<Answer, Same> & Own;

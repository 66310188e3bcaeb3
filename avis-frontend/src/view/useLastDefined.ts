import { useState } from "react";

/** Returns the value or, while it is undefined during a reload, the previous value. */
export function useLastDefined<T>(value: T | undefined): T | undefined {
  const [last, setLast] = useState(value);
  if (value !== undefined && value !== last) setLast(value);
  return value ?? last;
}

import { wrapName } from "../model/names";

/** Width of one character in the smaller font used for two-line names. */
const CHAR_WIDTH = 9.5;

/** Renders a service name within `width` pixels. A long name is split over two lines in a smaller font. */
export function Name({ name, room, long }: { name: string; room: number; long: boolean }) {
  if (!long) return name;
  const [first, second] = wrapName(name, Math.floor(room / CHAR_WIDTH));
  return (
    <>
      <span className="part">{first}</span>
      <span className="part">{second}</span>
    </>
  );
}

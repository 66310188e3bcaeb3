import { wrapName } from "../model/names";

/** Width of one character in the smaller font used for two-line names. */
const CHAR_WIDTH_PX = 9.5;

/** Renders a service name within `width` pixels. A long name is split over two lines in a smaller font. */
export function ServiceName({ name, width, isLong }: { name: string; width: number; isLong: boolean }) {
  if (!isLong) return name;
  const [first, second] = wrapName(name, Math.floor(width / CHAR_WIDTH_PX));
  return (
    <>
      <span className="part">{first}</span>
      <span className="part">{second}</span>
    </>
  );
}

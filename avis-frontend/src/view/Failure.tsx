/** Why something has failed, which a screen reader says at once. Nothing without a text. */
export function Failure({ text }: { text: string | undefined }) {
  if (!text) return null;
  return (
    <p className="bad" role="alert">
      {text}
    </p>
  );
}

/** An error message that screen readers announce immediately. Renders nothing without a text. */
export function ErrorMessage({ text }: { text: string | undefined }) {
  if (!text) return null;
  return (
    <p className="bad" role="alert">
      {text}
    </p>
  );
}

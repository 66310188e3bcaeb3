import { useEffect, useRef, useState, type ReactNode } from "react";
import { signInAt, signInWith, type Visitor } from "../api/session";
import { useWords } from "../words";
import { Commands } from "./Commands";

/** The sign-in form shown to remote users instead of the requested page. The URL is unchanged, so that page appears after signing in. */
export function SignInPage({ visitor, refused, children }: { visitor: Visitor; refused: boolean; children: ReactNode }) {
  const { signIn: words } = useWords();
  const [failure, setFailure] = useState(refused ? words.refused : "");
  const [busy, setBusy] = useState(false);
  const password = useRef<HTMLInputElement>(null);
  useEffect(() => {
    document.title = `${words.title} – AION`;
  }, [words.title]);
  const send = async (form: FormData) => {
    setBusy(true);
    setFailure("");
    // Status 0 means that AION is unreachable, and 409 that this user may open only dashboards.
    const status = await signInWith({ name: String(form.get("name")), password: String(form.get("password")) });
    if (status === null) return; // Signed in: the requested page has replaced this form.
    setBusy(false);
    setFailure(status === 0 || status >= 500 ? words.noAnswer : status === 429 ? words.tooMany : status === 409 ? words.onlyScreens : words.wrong);
    password.current?.select();
  };
  return (
    <>
      <main className="sign-in">
        <form
          onSubmit={(event) => {
            event.preventDefault();
            if (!busy) void send(new FormData(event.currentTarget));
          }}
        >
          <h1>{words.title}</h1>
          <p className="quiet">{words.means}</p>
          {visitor.obstacle === "no-users" && (
            <p>
              <Commands text={words.noUsers} />
            </p>
          )}
          {visitor.obstacle === "plain-text" && (
            <div>
              <p>{words.plainText}</p>
              <ul>
                {words.ways.map((option) => (
                  <li key={option}>
                    <Commands text={option} />
                  </li>
                ))}
              </ul>
            </div>
          )}
          {!visitor.obstacle && (
            <>
              <label>
                {words.name}
                <input name="name" type="text" autoComplete="username" autoCapitalize="none" spellCheck={false} required autoFocus />
              </label>
              <label>
                {words.password}
                <input ref={password} name="password" type="password" autoComplete="current-password" required />
              </label>
              <button aria-disabled={busy}>{words.title}</button>
              {visitor.providers.map(({ id, name }) => (
                <button key={id} type="button" className="plain" onClick={() => signInAt(id)}>
                  {words.signInAt(name)}
                </button>
              ))}
            </>
          )}
          <p className="bad" role="alert">
            <Commands text={failure} />
          </p>
        </form>
      </main>
      <footer>{children}</footer>
    </>
  );
}

import { useEffect, useRef, useState, type ReactNode } from "react";
import { signInWithProvider, signInWith, type SessionUser } from "../api/session";
import { useWords } from "../words";
import { TextWithCode } from "./TextWithCode";

/**
 * The sign-in form shown to remote users instead of the requested page. The URL is unchanged, so the requested page appears after signing
 * in. `user.obstacle` is the reason why signing in is impossible, if there is one.
 */
export function SignInPage({ user, wasRefused, children }: { user: SessionUser; wasRefused: boolean; children: ReactNode }) {
  const { signIn: words } = useWords();
  const [failure, setFailure] = useState(wasRefused ? words.refused : "");
  const [busy, setBusy] = useState(false);
  const passwordField = useRef<HTMLInputElement>(null);
  useEffect(() => {
    document.title = `${words.title} – AION`;
  }, [words.title]);
  const submit = async (form: FormData) => {
    setBusy(true);
    setFailure("");
    // Status 0 means that AION is unreachable, and 409 that this user may open only dashboards.
    const status = await signInWith({ name: String(form.get("name")), password: String(form.get("password")) });
    if (status === null) return; // Signed in: the requested page has replaced this form.
    setBusy(false);
    setFailure(status === 0 || status >= 500 ? words.noAnswer : status === 429 ? words.tooManyAttempts : status === 409 ? words.onlyScreens : words.wrongCredentials);
    passwordField.current?.select();
  };
  return (
    <>
      <main className="sign-in">
        <form
          onSubmit={(event) => {
            event.preventDefault();
            if (!busy) void submit(new FormData(event.currentTarget));
          }}
        >
          <h1>{words.title}</h1>
          <p className="quiet">{words.help}</p>
          {user.obstacle === "no-users" && (
            <p>
              <TextWithCode text={words.noUsers} />
            </p>
          )}
          {user.obstacle === "plain-text" && (
            <div>
              <p>{words.plainText}</p>
              <ul>
                {words.secureOptions.map((option) => (
                  <li key={option}>
                    <TextWithCode text={option} />
                  </li>
                ))}
              </ul>
            </div>
          )}
          {!user.obstacle && (
            <>
              <label>
                {words.name}
                <input name="name" type="text" autoComplete="username" autoCapitalize="none" spellCheck={false} required autoFocus />
              </label>
              <label>
                {words.password}
                <input ref={passwordField} name="password" type="password" autoComplete="current-password" required />
              </label>
              <button aria-disabled={busy}>{words.title}</button>
              {user.providers.map(({ id, name }) => (
                <button key={id} type="button" className="plain" onClick={() => signInWithProvider(id)}>
                  {words.signInWithProvider(name)}
                </button>
              ))}
            </>
          )}
          <p className="bad" role="alert">
            <TextWithCode text={failure} />
          </p>
        </form>
      </main>
      <footer>{children}</footer>
    </>
  );
}

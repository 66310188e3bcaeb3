/** UI text for signing in. Backticks mark commands. */
export const signInInEnglish = {
  title: "Sign in",
  help: "You are opening this page from another machine.",
  name: "Name",
  password: "Password",
  wrongCredentials: "Name or password is wrong.",
  onlyScreens: "Your role can only view screens (dashboards). Open your screen's URL.",
  tooManyAttempts: "Too many wrong passwords. Try again in 15 minutes.",
  noAnswer: "AION did not respond. Try again.",
  /** Shown when a sign-in code is no longer valid or a sign-in through an identity provider is refused. */
  refused: "Sign-in failed. A link from `aionctl web` works only once, and an external account needs a role in AION.",
  /** Instructions shown when no user exists yet or the connection is not encrypted. */
  noUsers: "Nobody can sign in yet. On the device, run `aionctl web user add NAME --role operator`.",
  plainText: "This connection is not encrypted, so others could read your password. You can:",
  secureOptions: [
    "open the page with https, through a reverse proxy that sends `X-Forwarded-Proto`. If the proxy is on another machine, add it to `aion.avis-backend.sign-in.proxies`",
    "use an SSH tunnel: `ssh -L 11080:localhost:11080 DEVICE`, then `http://localhost:11080`",
  ],
  signedIn: (name: string) => (name ? `Signed in as ${name}.` : "Signed in with a code."),
  signedInReadOnly: (name: string) => `Signed in as ${name}, with read-only access.`,
  signOut: "Sign out",
  signInWithProvider: (provider: string) => `Sign in with ${provider}`,
};

export const signInInJapanese: typeof signInInEnglish = {
  title: "サインイン",
  help: "別のマシンからこのページを開いています。",
  name: "名前",
  password: "パスワード",
  wrongCredentials: "名前またはパスワードが違います。",
  onlyScreens: "このロールは現場の画面専用です。画面のアドレスを開いてください。",
  tooManyAttempts: "パスワードの誤りが多すぎます。15 分後にもう一度お試しください。",
  noAnswer: "AION が応答しません。もう一度お試しください。",
  refused: "サインインできませんでした。`aionctl web` のアドレスは一度だけ有効です。外部のアカウントには、ここでの権限が必要です。",
  noUsers: "サインインできるユーザーがまだいません。デバイスで `aionctl web user add NAME --role operator` を実行してください。",
  plainText: "この接続は暗号化されていないため、パスワードを他人に読まれるおそれがあります。次のどちらかを使ってください。",
  secureOptions: [
    "`X-Forwarded-Proto` を送るリバースプロキシを通して、https でページを開く。プロキシが別のマシンにある場合は、`aion.avis-backend.sign-in.proxies` に指定する",
    "SSH トンネル: `ssh -L 11080:localhost:11080 DEVICE` の後に `http://localhost:11080`",
  ],
  signedIn: (name) => (name ? `${name} としてサインインしています。` : "コードでサインインしています。"),
  signedInReadOnly: (name) => `${name} としてサインインしています。閲覧のみで、変更はできません。`,
  signOut: "サインアウト",
  signInWithProvider: (provider) => `${provider} でサインイン`,
};

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { User } from "../../web/protocol.ts";
import { signOut, store } from "../api.ts";
import { language, t } from "../words.ts";

export const Header = ({ user }: { user: User | undefined }) => (
  <header class="row">
    <a class="brand row" href="#/">
      <img src="icon.svg" alt="" width={24} height={24} />
      quorate
    </a>
    {user && <a href="#/clusters">{t("Clusters")}</a>}
    {user?.role === "operator" && <a href="#/audit">{t("Audit trail")}</a>}
    <div class="row end">
      {user && <span class="dim">{user.name === user.role ? t(user.role) : `${user.name} (${t(user.role)})`}</span>}
      <select
        aria-label={t("Language")}
        value={language()}
        onChange={(event) => store("language", event.currentTarget.value)}
      >
        <option value="en" lang="en">
          English
        </option>
        <option value="ja" lang="ja">
          日本語
        </option>
      </select>
      <select
        aria-label={t("Theme")}
        value={document.documentElement.dataset["theme"]}
        onChange={(event) => store("theme", event.currentTarget.value)}
      >
        <option value="auto">{t("Auto")}</option>
        <option value="light">{t("Light")}</option>
        <option value="dark">{t("Dark")}</option>
      </select>
      {user && <SignOut />}
    </div>
  </header>
);

function SignOut(): JSX.Element {
  const [hasFailed, setHasFailed] = useState(false);
  return (
    <>
      <button type="button" onClick={() => void signOut().then((hasEnded) => setHasFailed(!hasEnded))}>
        {t("Sign out")}
      </button>
      {hasFailed && <b role="alert">{t("You are still signed in, since quorate serve did not confirm. Try again.")}</b>}
    </>
  );
}

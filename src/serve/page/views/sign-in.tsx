import { useState } from "preact/hooks";
import type { Refusal } from "../../web/protocol.ts";
import { signIn } from "../api.ts";
import { Notice } from "../parts/status.tsx";
import { t } from "../words.ts";

/** @param props refusal: why a one-time link did not work */
export function SignIn(props: { refusal: Refusal | undefined }) {
  const [token, setToken] = useState("");
  const [refusal = props.refusal, setRefusal] = useState<Refusal>();
  const submit = (event: Event): void => {
    event.preventDefault();
    void signIn(token).then(setRefusal);
  };
  const message = refusal?.code === "E_SIGN_IN" ? t("The token is wrong, used up or too old.") : refusal?.message;
  return (
    <form class="card narrow" onSubmit={submit}>
      <h1>{t("Sign in")}</h1>
      {message && (
        <div role="alert">
          <Notice is="refused" message={message} />
        </div>
      )}
      <label for="token">{t("Token")}</label>
      <input
        id="token"
        type="password"
        autocomplete="current-password"
        required
        onInput={(event) => setToken(event.currentTarget.value)}
      />
      <button type="submit">{t("Sign in")}</button>
      <p class="dim">{t("Each user has a token file. quorate serve prints their directory when it starts.")}</p>
    </form>
  );
}

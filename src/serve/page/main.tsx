/** Entry of the page: draws it, and again when the address, the stored settings or the visibility change. */
import { render } from "preact";
import type { Refusal } from "../web/protocol.ts";
import { signIn } from "./api.ts";
import { Page } from "./page.tsx";
import { language } from "./words.ts";

let refusal: Refusal | undefined;

function draw(): void {
  document.documentElement.lang = language();
  document.documentElement.dataset["theme"] = localStorage.getItem("theme") ?? "auto";
  render(<Page refusal={refusal} />, document.querySelector("#page")!);
}

async function navigate(): Promise<void> {
  const code = /^#code=(.+)/.exec(location.hash)?.[1];
  if (code !== undefined) history.replaceState(null, "", "#/");
  refusal = code === undefined ? undefined : await signIn(code);
  draw();
}

addEventListener("storage", draw);
document.addEventListener("visibilitychange", draw);
addEventListener("hashchange", async () => {
  await navigate();
  // The link that had the focus may be gone, and a keyboard would start at the top again.
  if (document.activeElement === document.body) document.querySelector("main")?.focus();
});
await navigate();

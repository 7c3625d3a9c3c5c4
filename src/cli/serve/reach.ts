/** How to reach the page. */
import { spawn } from "node:child_process";
import { join } from "node:path";
import { replaceFile } from "../../base/files/durable-file.ts";
import type { ServeConfig } from "../../serve/web/config.ts";
import { caFileOf } from "../../serve/web/tls.ts";
import type { Session } from "../session.ts";

export const reachLines = (config: ServeConfig): string[] => [
  `  page       ${config.url}/`,
  `  metrics    ${config.url}/metrics${config.isLocal ? "" : " (with a token)"}`,
  ...config.users.map(({ name }, index) => `  ${index === 0 ? "tokens" : "      "}     ${join(config.tokenDir, name)}`),
  ...(config.tls === "own" ? [`  CA         ${caFileOf(config)}`] : []),
];

/** The browser gets a private file that leads to the link, since every user can read the arguments of a program. */
export async function openBrowser(session: Session, { listenerDir }: ServeConfig, link: string): Promise<void> {
  const file = join(listenerDir, "sign-in.html");
  await replaceFile(file, `<!doctype html><title>quorate</title><meta http-equiv="refresh" content="0;url=${link}">\n`);
  const { env } = session.terminal;
  const failed = (): void => session.warn(`! No browser was started. To sign in once, open ${file}`);
  spawn(env["BROWSER"] || (process.platform === "darwin" ? "open" : "xdg-open"), [file], {
    env,
    stdio: "ignore",
    detached: true,
  })
    .on("error", failed)
    .on("exit", (code) => code !== 0 && failed())
    .unref();
}

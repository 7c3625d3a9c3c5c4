import * as http from "node:http";
import * as https from "node:https";
import { setTimeout as pause } from "node:timers/promises";
import { milliseconds } from "../../base/time/monotonic.ts";
import type { ServeConfig } from "./config.ts";

/** Whether a `quorate serve` answers at the address within the time. Nothing secret is sent, so any certificate will do. */
export async function pageAnswers({ host, port, tls }: ServeConfig, timeoutMs: number): Promise<boolean> {
  const request = { host, port, path: "/page.js", headers: { host: "localhost" }, rejectUnauthorized: false };
  const ask = (): Promise<boolean> =>
    new Promise((answer) => {
      (tls === undefined ? http : https)
        .get({ ...request, signal: AbortSignal.timeout(5_000) }, (got) => answer(got.resume().statusCode === 200))
        .on("error", () => answer(false));
    });
  for (const end = milliseconds() + timeoutMs; milliseconds() < end; await pause(250)) if (await ask()) return true;
  return false;
}

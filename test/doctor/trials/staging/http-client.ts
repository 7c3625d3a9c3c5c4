import { request as plainRequest } from "node:http";
import { request as tlsRequest } from "node:https";
import { text } from "node:stream/consumers";
import type { RealEtcd } from "../../../support/real-etcd.ts";

/** Sends a GET, or a POST with a body. @returns the body of the answer, or the error of the connection */
export function httpText(url: string, tls: RealEtcd["tls"], body?: string): Promise<string> {
  const options = {
    ...tls,
    method: body === undefined ? "GET" : "POST",
    agent: false,
    signal: AbortSignal.timeout(5000),
  };
  return new Promise((resolve) => {
    const request = tls === undefined ? plainRequest : tlsRequest;
    request(url, options, (answer) => resolve(text(answer).catch(String)))
      .on("error", (error) => resolve(String(error)))
      .end(body);
  });
}

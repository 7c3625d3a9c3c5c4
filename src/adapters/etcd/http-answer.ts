/** Tries the two APIs that etcd serves over plain HTTP. Both reads are local, and their content is not kept. */
import { within } from "../../base/time/within.ts";
import type { HttpAnswer } from "./cluster.ts";
import { httpGet, HttpStatusError, type GetOptions } from "./transport/http-get.ts";

const requests = {
  v2: { path: "/v2/keys", body: undefined },
  gateway: {
    path: "/v3/kv/range",
    body: JSON.stringify({ key: btoa("health"), serializable: true, count_only: true }),
  },
} as const;

/** Characters of an answer. */
const longest = 300;

export function httpAnswer(
  clientUrl: string,
  api: keyof typeof requests,
  { tls, through }: GetOptions,
  deadline: number,
): Promise<HttpAnswer | undefined> {
  const { path, body } = requests[api];
  const options: GetOptions = { tls, through, body, readsErrors: true };
  const answer = httpGet(clientUrl, path, options, deadline, undefined, longest).then(
    () => ({ status: 200 }),
    answerIn,
  );
  return within(deadline, answer, undefined);
}

function answerIn(error: NodeJS.ErrnoException): HttpAnswer | undefined {
  if (error instanceof HttpStatusError)
    return { status: error.status ?? 0, error: error.text.slice(0, longest).trim() };
  return error.code === "EMSGSIZE" ? { status: 200 } : undefined;
}

/** Lists the keys of the v2 API, which etcd serves by default up to 3.3, and then with `--enable-v2` up to 3.5. */
import { within } from "../../../base/time/within.ts";
import type { UserLogin } from "../../../cluster-file/login.ts";
import { EtcdError, type V2Key } from "../cluster.ts";
import { httpGet, HttpStatusError, type GetOptions } from "../transport/http-get.ts";

/** As etcd sends it. The root has no key, and an empty value may be left out. */
interface ListedNode {
  readonly key?: string;
  readonly value?: string;
  readonly dir?: boolean;
  readonly expiration?: string;
  readonly ttl?: number;
  readonly nodes?: readonly ListedNode[];
  readonly createdIndex?: number;
  readonly modifiedIndex?: number;
}

interface V2Options extends GetOptions {
  readonly userLogin?: UserLogin | undefined;
}

/** Characters of etcd's answer. */
const longest = 128_000_000;

/**
 * etcd lists no key whose name begins with "_". The read is local: one with `quorum=true` would put a v2 entry into
 * the log, with which 3.6 does not start.
 * @param deadline milliseconds
 * @returns directories before their content; undefined when the member does not serve the API
 * @throws EtcdError; of kind "status" when the member has answered, with the HTTP status in its message
 */
export async function readV2Keys(
  clientUrl: string,
  options: V2Options,
  deadline: number,
): Promise<V2Key[] | undefined> {
  try {
    const text = await within(deadline, requestKeys(clientUrl, options, deadline), undefined);
    if (text === undefined) throw new EtcdError("deadline", `no answer within ${deadline / 1000} s`);
    return keysBelow((JSON.parse(text) as { readonly node: ListedNode }).node);
  } catch (error) {
    if (error instanceof EtcdError) throw error;
    if (error instanceof HttpStatusError && error.status === 404) return undefined;
    const kind = error instanceof HttpStatusError ? "status" : "unreachable";
    throw new EtcdError(kind, `GET /v2/keys: ${(error as Error).message}`, undefined, error);
  }
}

/** The v2 API has users of its own, and refuses a password of v3 even where its guests may read. */
async function requestKeys(clientUrl: string, options: V2Options, deadline: number): Promise<string> {
  const path = "/v2/keys/?recursive=true&sorted=true";
  const { userLogin } = options;
  try {
    return await httpGet(clientUrl, path, options, deadline, undefined, longest);
  } catch (error) {
    if (!(error instanceof HttpStatusError) || error.status !== 401 || userLogin === undefined) throw error;
    const pair = Buffer.from(`${userLogin.name}:${userLogin.password.reveal()}`).toString("base64");
    const headers = { authorization: `Basic ${pair}` };
    return httpGet(clientUrl, path, { ...options, headers }, deadline, undefined, longest);
  }
}

function keysBelow({ nodes = [] }: ListedNode): V2Key[] {
  return nodes.flatMap((node) => {
    const key: V2Key = {
      path: node.key ?? "",
      ...(node.dir !== true && { value: node.value ?? "" }),
      // A key whose time is over stays until the leader removes it, and is listed without a TTL.
      ...(node.expiration !== undefined && { ttl: Math.max(0, node.ttl ?? 0) }),
      createdIndex: node.createdIndex ?? 0,
      modifiedIndex: node.modifiedIndex ?? 0,
    };
    return [key, ...keysBelow(node)];
  });
}

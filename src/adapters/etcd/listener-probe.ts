/** Finds out what listens at a port that does not answer as etcd's client API. It sends no password and no token. */
import { within } from "../../base/time/within.ts";
import { EtcdError, type Listener } from "./cluster.ts";
import { parseAddress } from "./transport/address.ts";
import type { ConnectionOptions } from "./transport/connection.ts";
import { dial, readyEvent } from "./transport/dial.ts";
import { httpGet, HttpStatusError } from "./transport/http-get.ts";

type Options = Pick<ConnectionOptions, "tls" | "through">;

/** The text of a response with status 200, or the failure. */
type Reply = string | Error;

/** Characters of a response: enough for any list of members. */
const longest = 100_000;

/** @param deadline milliseconds for each of at most three probes @returns undefined when they show nothing */
export async function probeListener(url: string, options: Options, deadline: number): Promise<Listener | undefined> {
  const { secure, host, port } = parseAddress(url);
  const place = `${host.includes(":") ? `[${host}]` : host}:${port}`;
  const get = (origin: string, path: string): Promise<Reply> => {
    const reply = httpGet(origin, path, options, deadline, undefined, longest).catch((error: Error) => error);
    return within(deadline, reply, Object.assign(new Error("no answer in time"), { code: "ETIMEDOUT" }));
  };
  const isAccepted = await accepts(`http://${place}`, options, deadline);
  if (isAccepted !== true) return isAccepted === undefined ? "dropping" : undefined;
  const [members, version] = await Promise.all([get(url, "/members"), get(url, "/version")]);
  if (typeof members === "string" && members.includes('"peerURLs"')) return "peer-port";
  if (typeof version === "string") return version.includes('"etcdserver"') ? "etcd-without-grpc" : "foreign";
  if (codeOf(version) === "ETIMEDOUT") return "silent";
  // Go's HTTPS server answers a request in plaintext with status 400.
  if (!secure && (await accepts(`https://${place}`, options, deadline)) === true) return "tls";
  if (version instanceof HttpStatusError) return (version.status ?? 0) < 500 ? "foreign" : undefined;
  const plain = secure ? await get(`http://${place}`, "/version") : version;
  if (typeof plain === "string") return plain.includes('"etcdserver"') ? "plaintext" : "foreign";
  if (isForeign(version) || isForeign(plain)) return "foreign";
  return ["ECONNRESET", "EPIPE"].includes(codeOf(version)) ? "closing" : undefined;
}

/** The response is neither HTTP nor TLS, or it has no end. */
function isForeign(failure: Error): boolean {
  const code = codeOf(failure);
  return code.startsWith("HPE_") || code === "ERR_SSL_WRONG_VERSION_NUMBER" || code === "EMSGSIZE";
}

function codeOf(failure: Error): string {
  const { code = "" } = (failure instanceof EtcdError ? (failure.cause ?? {}) : failure) as NodeJS.ErrnoException;
  return code;
}

/**
 * Whether a connection is accepted; for https://, whether the server takes part in a handshake. Nothing is sent.
 * @returns undefined when nothing comes back in time
 */
async function accepts(url: string, { through }: Options, deadline: number): Promise<boolean | undefined> {
  const address = parseAddress(url);
  const socket = dial(address, { insecureSkipTlsVerify: true }, "http/1.1", await through?.(address));
  const answer = new Promise<boolean>((resolve) => {
    socket.once(readyEvent(address), () => resolve(true));
    socket.on("error", (error) => resolve(codeOf(error).includes("_ALERT_")));
  });
  try {
    return await within(deadline, answer, undefined);
  } finally {
    socket.destroy();
  }
}

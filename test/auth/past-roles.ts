/** The requests by which a client gets past its roles on some versions of etcd. etcdctl cannot send all of them. */
import { on, once } from "node:events";
import { connect } from "node:http2";
import { request as httpsRequest } from "node:https";
import { text } from "node:stream/consumers";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";

/** A client of a member that the test has started. The texts are PEM. */
export interface Holder {
  readonly url: string;
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  readonly login?: { readonly user: string; readonly password: string } | undefined;
}

/** Fields of bytes, numbered from 1. An empty one is sent too, which no generated client does. */
function message(...fields: readonly (string | Uint8Array)[]): BinaryWriter {
  const writer = new BinaryWriter();
  for (const [index, field] of fields.entries())
    writer.tag(index + 1, WireType.LengthDelimited).bytes(Buffer.from(field));
  return writer;
}

/** @returns the bytes of the answers, up to the stream's end or until `isEnough` */
async function call(
  { url, ca, cert, key }: Holder,
  method: string,
  request: Uint8Array,
  { token, isEnough }: { token?: string | undefined; isEnough?: (answers: Buffer) => boolean } = {},
): Promise<Buffer> {
  const session = connect(url, { ca, cert, key });
  try {
    const headers = { ":method": "POST", ":path": `/etcdserverpb.${method}`, "content-type": "application/grpc" };
    const stream = session.request({ ...headers, te: "trailers", ...(token !== undefined && { token }) });
    const prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(request.length, 1);
    stream.write(Buffer.concat([prefix, request]));
    if (isEnough === undefined) stream.end();
    let answers = Buffer.alloc(0);
    for await (const [chunk] of on(stream, "data", { close: ["end"], signal: AbortSignal.timeout(30_000) })) {
      answers = Buffer.concat([answers, chunk as Buffer]);
      if (isEnough?.(answers) === true) break;
    }
    return answers;
  } finally {
    session.destroy();
  }
}

async function tokenOf(holder: Holder): Promise<string | undefined> {
  if (holder.login === undefined) return undefined;
  const answer = await call(holder, "Auth/Authenticate", message(holder.login.user, holder.login.password).finish());
  const reader = new BinaryReader(answer.subarray(5));
  // The header comes before the token.
  reader.tag();
  reader.bytes();
  reader.tag();
  return reader.string();
}

/** Whether a read of the one key `own`, whose empty `range_end` is sent, returns `value`. */
export async function readsOnward(holder: Holder, own: string, value: string): Promise<boolean> {
  const answer = await call(holder, "KV/Range", message(own, "").finish(), { token: await tokenOf(holder) });
  return answer.includes(value);
}

/** Whether a watch of all keys from `own` on, since the first revision, returns `value`. Otherwise etcd refuses it. */
export async function watchesOnward(holder: Holder, own: string, value: string): Promise<boolean> {
  const create = message(own, "\0").tag(3, WireType.Varint).int64(1).finish();
  const answers = await call(holder, "Watch/Watch", message(create).finish(), {
    token: await tokenOf(holder),
    isEnough: (bytes) => bytes.includes(value) || /permission denied|user name is empty/.test(bytes.toString("latin1")),
  });
  return answers.includes(value);
}

/** Raises NOSPACE, as a full database does. @param root has the role root */
export async function raiseAlarm(root: Holder): Promise<void> {
  const request = new BinaryWriter().tag(1, WireType.Varint).int32(1).tag(3, WireType.Varint).int32(1).finish();
  await call(root, "Maintenance/Alarm", request);
}

/** Whether the HTTP gateway returns the key's value to a request without a login, and without the header `Accept`. */
export async function readsByGateway({ url, ca, cert, key }: Holder, name: string, value: string): Promise<boolean> {
  const sent = httpsRequest(`${url}/v3/kv/range`, { method: "POST", ca, cert, key, agent: false });
  const [answer] = await once(sent.end(JSON.stringify({ key: btoa(name) })), "response");
  return (await text(answer)).includes(btoa(value));
}

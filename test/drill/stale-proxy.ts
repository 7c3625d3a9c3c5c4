/** A gRPC proxy without TLS in front of one member. It answers the read of a drill's key from its cache. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect, createServer, type IncomingHttpHeaders, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";

export async function staleProxy(target: string, files: { ca: string; cert: string; key: string }) {
  const [ca, cert, key] = [files.ca, files.cert, files.key].map((path) => readFileSync(path));
  const member = connect(target, { ca, cert, key }).on("error", () => undefined);
  const cache = new Map<string, Buffer>();

  function forward(stream: ServerHttp2Stream, headers: IncomingHttpHeaders) {
    const request = member.request({ ...headers, ":scheme": "https", ":authority": new URL(target).host });
    let trailers: IncomingHttpHeaders = {};
    request.on("trailers", (got) => (trailers = got));
    request.on("error", () => stream.destroy());
    request.on("response", (answer) => {
      if (stream.destroyed) return;
      const isWhole = answer["grpc-status"] !== undefined;
      stream.respond(answer, isWhole ? { endStream: true } : { waitForTrailers: true });
      if (!isWhole) request.pipe(stream);
    });
    stream.on("wantTrailers", () => stream.sendTrailers(trailers));
    stream.on("close", () => request.close());
    return request;
  }

  async function read(stream: ServerHttp2Stream, headers: IncomingHttpHeaders) {
    const chunks: Buffer[] = [];
    stream.on("data", (chunk: Buffer) => chunks.push(chunk));
    await once(stream, "end");
    const body = Buffer.concat(chunks);
    const asked = body.toString("latin1");
    const cached = cache.get(asked);
    if (cached !== undefined) {
      stream.respond({ "content-type": "application/grpc" }, { waitForTrailers: true });
      stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" })).end(cached);
      return;
    }
    const request = forward(stream, headers).end(body);
    await once(request, "response");
    const answer = await buffer(request);
    if (/quorate-drill\/.*\/w\d\/\d/.test(asked) && answer.length > 0) cache.set(asked, answer);
  }

  const server = createServer().on("stream", (stream: ServerHttp2Stream, headers) => {
    stream.on("error", () => undefined);
    if (headers[":path"] === "/etcdserverpb.KV/Range") read(stream, headers).catch(() => stream.destroy());
    else stream.pipe(forward(stream, headers));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    close() {
      member.destroy();
      server.close();
    },
  };
}

/** A proxy for gRPC without TLS that chooses a member for each request. It serves no metrics. */
import { once } from "node:events";
import {
  connect,
  createServer,
  type ClientHttp2Session,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from "node:http2";
import type { AddressInfo } from "node:net";

export interface GrpcBalancer {
  readonly url: string;
  /** The members' URLs; they get the requests in turn. */
  targets: readonly string[];
  /** A request waits for this. @param method such as "Defragment" */
  before: (method: string) => unknown;
  /** The methods of the requests that were passed on. */
  readonly passed: string[];
  close(): void;
}

export async function grpcBalancer(targets: readonly string[]): Promise<GrpcBalancer> {
  const server = createServer();
  const clients = new Set<ServerHttp2Session>();
  const upstream = new Map<string, ClientHttp2Session>();
  const ignore = (): void => undefined;
  server.on("session", (session) => clients.add(session));
  server.on("stream", async (stream: ServerHttp2Stream, headers) => {
    stream.on("error", ignore);
    const method = String(headers[":path"]).split("/").at(-1) ?? "";
    await balancer.before(method);
    if (stream.destroyed) return;
    const target = balancer.targets[balancer.passed.push(method) % balancer.targets.length] ?? "";
    const session = upstream.get(target) ?? connect(target).on("error", ignore);
    upstream.set(target, session);
    const request = session.request(headers).on("error", () => stream.destroy());
    let trailers = {};
    request.on("trailers", (received) => (trailers = received));
    request.on("response", (received) => {
      if (stream.destroyed) return;
      if ("grpc-status" in received) return stream.respond(received, { endStream: true });
      stream.respond(received, { waitForTrailers: true });
      stream.on("wantTrailers", () => stream.sendTrailers(trailers));
      request.pipe(stream);
    });
    stream.pipe(request);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const balancer: GrpcBalancer = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    targets,
    before: ignore,
    passed: [],
    close() {
      for (const session of [...clients, ...upstream.values()]) session.destroy();
      server.close();
    },
  };
  return balancer;
}

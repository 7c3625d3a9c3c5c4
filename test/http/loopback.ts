/** A site and a proxy on loopback, which record what they get. Both are closed after the test. */
import { once } from "node:events";
import { createServer, request, type IncomingMessage, type RequestListener, type Server } from "node:http";
import { connect, type AddressInfo, type Socket } from "node:net";
import { onTestFinished } from "vitest";

export interface Listening {
  /** Its address and port. */
  readonly host: string;
  readonly origin: string;
  readonly requests: IncomingMessage[];
}

export async function listen(server: Server, scheme: string = "http"): Promise<Listening> {
  const requests: IncomingMessage[] = [];
  const sockets: Socket[] = [];
  server.on("request", (incoming) => requests.push(incoming));
  server.on("connect", (incoming) => requests.push(incoming));
  server.on("connection", (socket) => sockets.push(socket.on("error", () => undefined)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { host, origin: `${scheme}://${host}`, requests };
}

export const startSite = (answer: RequestListener): Promise<Listening> => listen(createServer(answer));

/** Forwards requests and tunnels to this site only. */
export function startProxy(site: Listening): Promise<Listening> {
  const port = Number(new URL(site.origin).port);
  const server = createServer((incoming, response) => {
    const { method, headers } = incoming;
    const path = new URL(incoming.url ?? "").pathname;
    const forwarded = request({ host: "127.0.0.1", port, path, method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    incoming.pipe(forwarded.on("error", () => response.destroy()));
  });
  server.on("connect", (_incoming, client) => {
    const target = connect(port, "127.0.0.1").on("error", () => client.destroy());
    client.write("HTTP/1.1 200 OK\r\n\r\n");
    client.pipe(target).pipe(client);
  });
  return listen(server);
}

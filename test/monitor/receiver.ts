import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { Notification } from "../../src/serve/monitor/memory.ts";

/** A web server on loopback that takes notifications and pings. With another `status`, it refuses notifications. */
export async function startReceiver() {
  const server = createServer(async (request, response) => {
    const body = await text(request);
    if (request.method === "GET") receiver.pings += 1;
    else if (receiver.status === 200) receiver.accepted.push(JSON.parse(body) as Notification);
    else receiver.refused += 1;
    response.writeHead(request.method === "GET" ? 200 : receiver.status).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const receiver = {
    ...{ status: 200, pings: 0, refused: 0, accepted: [] as Notification[] },
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/secret-path`,
    /** Such as "firing m1". */
    about: (kind: string): string[] =>
      receiver.accepted.filter((one) => one.kind === kind).map(({ status, subject }) => `${status} ${subject}`.trim()),
    close: (): void => void server.close(),
  };
  return receiver;
}

export type Receiver = Awaited<ReturnType<typeof startReceiver>>;

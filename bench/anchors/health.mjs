/** The least that Node needs for the requests of `quorate health`. It takes etcdctl's variables. */
import { readFileSync } from "node:fs";
import { connect } from "node:http2";
import { createSecureContext } from "node:tls";

const pem = (name) => readFileSync(process.env[`ETCDCTL_${name}`]);
const secureContext = createSecureContext({ ca: pem("CACERT"), cert: pem("CERT"), key: pem("KEY") });

function call(session, method, message = []) {
  const headers = { ":method": "POST", ":path": `/etcdserverpb.${method}`, "content-type": "application/grpc" };
  return new Promise((resolve, reject) => {
    const stream = session.request({ ...headers, te: "trailers" });
    stream.on("trailers", (trailers) => trailers["grpc-status"] === "0" && resolve());
    stream.on("close", () => reject(new Error(`${method} failed`)));
    stream.resume().end(Buffer.from([0, 0, 0, 0, message.length, ...message]));
  });
}

async function check(url) {
  const session = connect(url, { secureContext, servername: "" });
  await call(session, "Maintenance/Status");
  await call(session, "KV/Range", [0x0a, 6, ...Buffer.from("health")]);
  await call(session, "Maintenance/Alarm");
  console.log(`${url} is healthy`);
}

await Promise.all(process.env.ETCDCTL_ENDPOINTS.split(",").map(check));
process.exit(0);

/** Members in Docker and Compose. Three are reached on their own host, and a single one through ssh. */
import { afterAll } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { repairsIn } from "./anywhere.ts";
import { createDockerLab } from "../harness/drivers/docker.ts";
import { plain, secured } from "../harness/drivers/containers.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());

repairsIn("with TLS and a password", [
  {
    title: "without TLS",
    three: () => site.compose("shop", plain),
    one: () => site.run("cart", { ...plain, overSsh: true, publish: true }),
  },
  {
    title: "with TLS and a password",
    three: () => site.compose("bank", { ...secured, version: "3.6.16" }),
    one: () => site.run("safe", { ...secured, overSsh: true }),
  },
]);

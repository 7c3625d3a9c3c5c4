import { execute, must } from "./execute.ts";

/** The first 24 bits of an IPv4 address, which identify a subnet of the lab. */
const subnetOf = (address: string): string => address.split(".").slice(0, 3).join(".");

/** The IPv6 address that a host of the lab has beside its IPv4 address. */
export const ipv6Of = (address: string): string => address.replace(/^(\d+)\.(\d+)\.(\d+)\.(\d+)$/, "fd00:$1:$2:$3::$4");

/** Name of the network namespace of one host of a lab; the lab's own name is that of the network between the hosts. */
export const namespaceOf = (lab: string, host: string): string => `${lab}-${host}`;

/** Run a command inside a network namespace, on this machine's own file system. */
export const inside = (namespace: string, argv: readonly string[]): readonly string[] => [
  "nsenter", `--net=/run/netns/${namespace}`, "--", ...argv,
]; // prettier-ignore

/**
 * Create the lab's network: the operator's namespace, which has address .1 of every subnet and routes between them
 * through one bridge per subnet; and one namespace per host, which is connected to its bridge. There is no route to
 * other networks.
 */
export async function createNetwork(lab: string, hosts: readonly { name: string; address: string }[]): Promise<void> {
  const subnets = [...new Set(hosts.map((host) => subnetOf(host.address)))];
  const centre = [
    "link set lo up",
    ...subnets.flatMap((subnet, index) => [
      `link add br${index} type bridge`,
      `addr add ${subnet}.1/24 dev br${index}`,
      `addr add ${ipv6Of(`${subnet}.1`)}/64 dev br${index} nodad`,
      `link set br${index} up`,
    ]),
  ];
  await must(["ip", "netns", "add", lab]);
  await must(["ip", "-netns", lab, "-batch", "-"], { input: `${centre.join("\n")}\n` });
  await must(
    inside(lab, ["sh", "-c", "echo 1 | tee /proc/sys/net/ipv4/ip_forward /proc/sys/net/ipv6/conf/all/forwarding"]),
  );

  for (const [index, host] of hosts.entries()) {
    const namespace = namespaceOf(lab, host.name);
    const subnet = subnetOf(host.address);
    await must(["ip", "netns", "add", namespace]);
    await must([
      "ip",
      "link",
      "add",
      "eth0",
      "netns",
      namespace,
      "type",
      "veth",
      "peer",
      "name",
      `cable${index}`,
      "netns",
      lab,
    ]);
    await must(["ip", "-netns", lab, "link", "set", `cable${index}`, "master", `br${subnets.indexOf(subnet)}`, "up"]);
    const own = [
      "link set lo up",
      `addr add ${host.address}/24 dev eth0`,
      `addr add ${ipv6Of(host.address)}/64 dev eth0 nodad`,
      "link set eth0 up",
      `route add default via ${subnet}.1`,
      `route add ::/0 via ${ipv6Of(`${subnet}.1`)}`,
    ];
    await must(["ip", "-netns", namespace, "-batch", "-"], { input: `${own.join("\n")}\n` });
  }
}

/**
 * Remove every namespace of a lab, by name; cables and bridges go with them. Another test file may do the same at
 * the same time.
 * @throws Error when some namespaces remain
 */
export async function removeNetwork(lab: string): Promise<void> {
  const errors: string[] = [];
  for (const name of await namespacesOf(lab)) errors.push((await execute(["ip", "netns", "delete", name])).stderr);
  const left = await namespacesOf(lab);
  if (left.length > 0) throw new Error(`could not remove network namespaces: ${left.join(", ")}\n${errors.join("")}`);
}

async function namespacesOf(lab: string): Promise<string[]> {
  const names = (await must(["ip", "netns", "list"])).split("\n").map((line) => line.split(" ")[0] ?? "");
  return names.filter((name) => name === lab || name.startsWith(`${lab}-`));
}

/** This is the Compose file that the owner of a case writes. Pure. */
import { stringify } from "yaml";
import type { Traits } from "../case.ts";
import { asFlags, asVariables } from "../definitions.ts";
import { hasAuthority, type Layout, type Settings } from "../settings.ts";
import { scriptPath } from "../start-scripts.ts";
import { imageOf } from "./image.ts";

const subnet = "172.30.0";
const configPath = "/etc/etcd/etcd.yaml";

/** Docker resolves CONTAINER.NETWORK in both directions, and etcd needs the reverse lookup for a wildcard. */
const networkOf = ({ names }: Traits): string => (names === "long" ? "kv.shop.test" : "kv");

export function composeLayout(traits: Traits): Layout {
  const addressOf = (member: string): string => `${subnet}.1${member.at(-1)}`;
  function hostOf(member: string): string {
    if (traits.names === "addresses") return addressOf(member);
    return traits.names === "short" && traits.security !== "wildcard" ? member : `${member}.${networkOf(traits)}`;
  }
  return { hostOf, addressOf, dataDirectory: "/etcd-data", tlsDirectory: "/etc/etcd/tls" };
}

export function composeFile(traits: Traits, members: ReadonlyMap<string, Settings>): string {
  return stringify({
    services: Object.fromEntries([...members].map(([name, settings]) => [name, serviceOf(traits, name, settings)])),
    volumes: Object.fromEntries([...members.keys()].map((name) => [name, {}])),
    networks: { default: { name: networkOf(traits), ipam: { config: [{ subnet: `${subnet}.0/24` }] } } },
  });
}

function serviceOf(traits: Traits, member: string, settings: Settings): object {
  const { definition } = traits;
  const layout = composeLayout(traits);
  const args = { variables: [], flags: asFlags(settings), file: [`--config-file=${configPath}`] };
  return {
    container_name: member,
    image: imageOf(traits).name,
    restart: "always",
    command: [...(traits.script === "none" ? ["/usr/local/bin/etcd"] : ["sh", scriptPath]), ...args[definition]],
    environment: definition === "variables" ? asVariables(settings) : undefined,
    networks: { default: { ipv4_address: layout.addressOf(member) } },
    volumes: [
      `${member}:${layout.dataDirectory}`,
      ...(definition === "file" ? [`./${member}.yaml:${configPath}:ro`] : []),
      ...(traits.script === "none" ? [] : [`./${member}.sh:${scriptPath}:ro`]),
      ...(hasAuthority(traits) ? [`./tls:${layout.tlsDirectory}:ro`] : []),
    ],
  };
}

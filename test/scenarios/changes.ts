/** Changes to a running cluster: the cluster file before and after, and events between the two. */
import type { AttemptOptions } from "../fake/attempt.ts";
import type { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec, type SampleSpecOptions } from "../fake/sample-spec.ts";
import type { Endpoint, Spec } from "../../src/cluster-file/spec.ts";

export interface Change {
  readonly label: string;
  readonly from: Spec;
  /** Called before the changed file is applied. */
  readonly prepare?: (world: FakeWorld) => unknown;
  readonly to: Spec;
  readonly options?: Pick<AttemptOptions, "downtime" | "remove" | "replaceData">;
}

const plain = (options: SampleSpecOptions = {}): Spec => sampleSpec({ tls: false, ...options });

/** A spec with only these members of a large sample. */
export function only(names: string, options: SampleSpecOptions = {}): Spec {
  const spec = plain({ ...options, members: 12 });
  return { ...spec, members: spec.members.filter(({ name }) => names.includes(name)) };
}

/** Members on the machines of other sample members: the key is the name, and the value is the machine. */
export function onMachines(homes: Readonly<Record<string, string>>, options: SampleSpecOptions = {}): Spec {
  const spec = plain({ ...options, members: 12 });
  const members = Object.entries(homes).flatMap(([name, home]) =>
    spec.members.filter((member) => member.name === home).map((member) => ({ ...member, name })),
  );
  return { ...spec, members };
}

/** Every member gets another address. @param at maps an old address, URL or destination of ssh to the new one */
function moved(spec: Spec, at: (place: string) => string): Spec {
  const move = ({ address, url, listen }: Endpoint): Endpoint => ({
    ...{ address: at(address), url: at(url), listen: listen.map(at), port: Number(new URL(at(url)).port) },
  });
  const members = spec.members.map((member) => ({
    ...{ ...member, address: at(member.address), client: move(member.client), peer: move(member.peer) },
    host: member.host.kind === "ssh" ? { ...member.host, host: at(member.host.host) } : member.host,
  }));
  return { ...spec, members };
}

const onOtherPorts = (spec: Spec): Spec =>
  moved(spec, (place) => place.replace(/:(\d+)$/, (_, port) => `:${Number(port) + 1000}`));

const atOtherAddresses = (spec: Spec): Spec => moved(spec, (place) => place.replace("10.64.3.", "10.99.0."));

/** Only the address of the last member changes, so the members before it in the file are restarted too. */
const oneAtAnotherAddress = (spec: Spec): Spec => moved(spec, (place) => place.replace("10.64.3.9", "10.99.0.9"));

/** The hosts have their new addresses in addition to the old ones. */
function addAddresses({ machines }: FakeWorld): void {
  for (const machine of machines) {
    const address = machine.member.address.replace("10.64.3.", "10.99.0.");
    machine.addresses = [...machine.addresses, address];
    machine.aliases = [address];
  }
}

/** Authentication with one user for certificates and one with a password. */
export function withAuth(spec: Spec): Spec {
  const password = { kind: "env", name: "APP_PASSWORD" } as const;
  const users = { root: { roles: ["root"], password: undefined }, app: { roles: ["app"], password } };
  return {
    ...spec,
    auth: { enabled: true, exclusive: true, acceptsWeakRoles: true, roles: { app: ["readwrite /app/*"] }, users },
  };
}

const withoutAuth = (spec: Spec): Spec => ({ ...spec, auth: spec.auth && { ...spec.auth, enabled: false } });

export const changes: readonly Change[] = [
  { label: "settings", from: plain(), to: plain({ settings: { "heartbeat-interval": "50" } }) },
  {
    label: "setting-of-one",
    from: only("a"),
    to: only("a", { settings: { "snapshot-count": "5000" } }),
    options: { downtime: true },
  },
  { label: "one-to-three", from: only("a"), to: only("abc") },
  { label: "three-to-five", from: only("abc"), to: only("abcde") },
  { label: "five-to-three-without-the-leader", from: only("abcde"), to: only("abc") },
  { label: "three-to-one", from: only("abc"), to: only("c") },
  {
    label: "dead-host-replaced",
    from: only("abc"),
    prepare: ({ machine }) => machine("c").powerOff(),
    to: only("abd"),
  },
  { label: "living-member-replaced", from: only("abc"), to: only("abd") },
  {
    label: "disk-lost",
    from: only("abc"),
    prepare: ({ machine }) => machine("c").loseData(),
    to: only("abc"),
    options: { replaceData: ["c"] },
  },
  {
    label: "former-host-away",
    from: only("abcd"),
    prepare: ({ machine }) => (machine("d").reachable = false),
    to: only("abc"),
  },
  { label: "patch-release", from: plain({ version: "3.5.29" }), to: plain({ version: "3.5.30" }) },
  {
    label: "address",
    from: only("abc"),
    prepare: (world) => changeAddress(world, "b", "h"),
    to: onMachines({ a: "a", b: "h", c: "c" }),
  },
  { label: "new-hosts-for-all", from: only("abc"), to: onMachines({ a: "f", b: "g", c: "h" }) },
  {
    label: "grows-with-other-settings",
    from: only("abc"),
    to: only("abcde", { settings: { "heartbeat-interval": "50" } }),
  },
  { label: "authentication-on", from: plain(), to: withAuth(plain()) },
  {
    label: "disk-lost-with-authentication",
    from: withAuth(only("abc")),
    prepare: ({ machine }) => machine("c").loseData(),
    to: withAuth(only("abc")),
    options: { replaceData: ["c"] },
  },
  { label: "other-ports-for-all", from: only("abc"), to: onOtherPorts(only("abc")) },
  {
    label: "other-addresses-for-all",
    from: only("abc", { tls: true }),
    prepare: addAddresses,
    to: atOtherAddresses(only("abc", { tls: true })),
  },
  {
    label: "other-addresses-and-settings-for-all",
    from: only("abc", { tls: true }),
    prepare: addAddresses,
    to: atOtherAddresses(only("abc", { tls: true, settings: { "heartbeat-interval": "50" } })),
  },
  {
    label: "address-of-one-and-settings-for-all",
    from: only("abc", { tls: true }),
    prepare: addAddresses,
    to: oneAtAnotherAddress(only("abc", { tls: true, settings: { "heartbeat-interval": "50" } })),
  },
  { label: "authentication-off", from: withAuth(plain()), to: withoutAuth(withAuth(plain())) },
];

/** The machine gets the address of another sample member. */
function changeAddress({ machine }: FakeWorld, name: string, home: string): void {
  machine(name).moveTo(plain({ members: 12 }).members.find((member) => member.name === home)?.address ?? "");
}

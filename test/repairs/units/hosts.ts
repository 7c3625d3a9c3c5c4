/** Which host of the lab has which member, and under which name. */
import type { LabHost } from "../../lab/host.ts";
import type { Lab } from "../../lab/lab.ts";
import { membersOf, type Traits } from "../case.ts";
import { formerMember, type Layout } from "../settings.ts";

const mostMembers = 5;
const former = { name: "former", address: "10.64.3.99" };

/** Each member has a host, and another one for its successor. */
export const labHosts: readonly { name: string; address: string }[] = Array.from(
  { length: 2 * mostMembers },
  (_, index) => ({ name: `node${index}`, address: `10.64.3.${10 + index}` }),
);

export class Hosts implements Layout {
  readonly dataDirectory = "/var/lib/etcd";
  readonly tlsDirectory = "/etc/etcd/tls";
  /** The first hosts of these members are gone. */
  readonly lost = new Set<string>();
  readonly replaced = new Set<string>();
  private readonly lab: Lab;
  private readonly traits: Traits;

  constructor(lab: Lab, traits: Traits) {
    this.lab = lab;
    this.traits = traits;
  }

  get hostedMembers(): string[] {
    return membersOf(this.traits).filter((member) => !this.lost.has(member) || this.replaced.has(member));
  }

  firstOf(member: string): LabHost {
    return this.lab.host(`node${membersOf(this.traits).indexOf(member)}`);
  }

  of(member: string): LabHost {
    if (!this.replaced.has(member)) return this.firstOf(member);
    return this.lab.host(`node${membersOf(this.traits).indexOf(member) + mostMembers}`);
  }

  addressOf(member: string): string {
    return member === formerMember ? former.address : this.of(member).address;
  }

  /** A short name is the host's, so a successor has another. A long name is the member's, and moves with it. */
  hostOf(member: string): string {
    if (this.traits.names === "addresses") return this.addressOf(member);
    if (this.traits.names === "long") return `${member}.kv.example.test`;
    return this.#shortName(member === formerMember ? former.name : this.of(member).name);
  }

  /** etcd checks a wildcard by a reverse lookup, so the name in the URLs comes first. */
  hostsFile(): string {
    const named = this.traits.names === "long" ? [...membersOf(this.traits), formerMember] : [];
    const lines = [...labHosts, former].map(({ name, address }) => {
      const long = named.filter((member) => this.addressOf(member) === address).map((member) => this.hostOf(member));
      return `${[...new Set([address, ...long, this.#shortName(name), name])].join(" ")}\n`;
    });
    return `127.0.0.1 localhost\n${lines.join("")}`;
  }

  #shortName(host: string): string {
    return this.traits.security === "wildcard" ? `${host}.kv` : host;
  }
}

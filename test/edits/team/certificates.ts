/** The certificates that the team has issued, and what each member does with them. It asks openssl, never quorate. */
import { X509Certificate } from "node:crypto";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { must } from "../../lab/execute.ts";
import type { LabHost } from "../../lab/host.ts";
import type { Clients } from "../lives/clients.ts";
import { etcdOn } from "../lives/processes.ts";
import type { Credentials, Site } from "../lives/site.ts";
import { plainSerial, type Enforcement } from "./listing.ts";

export interface Certificate {
  /** The client or the person. */
  readonly holder: string;
  readonly files: Credentials;
  readonly serial: string;
  /** The key identifier of its CA. */
  readonly authority: string;
  revocation: Enforcement["revocation"];
  /** The addresses of the hosts that have refused it since they have their present disk. */
  readonly refusedOn: Set<string>;
}

export interface Sight {
  readonly enforcements: ReadonlyMap<Certificate, Enforcement>;
  /** The serial of the certificate that each serving member presents, by its address. */
  readonly served: ReadonlyMap<string, string>;
}

/** A member without a quorum takes connections and never answers. */
const firstAnswerMs = 4_000;

/** A member that has just answered closes the connection if it refuses a client, so its silence is no refusal. */
const laterAnswerMs = 30_000;

/** The member's certificate is not verified, and reading the system's CAs is most of openssl's work. */
const noCas = ["-no-CAfile", "-no-CApath", "-no-CAstore"];

export class Certificates {
  readonly all: Certificate[] = [];
  private readonly site: Site;
  private readonly clients: Clients;

  constructor(site: Site, clients: Clients) {
    this.site = site;
    this.clients = clients;
  }

  /** The application is the first to get a certificate of a new CA. */
  get newestAuthority(): string {
    return this.all.findLast(({ holder }) => holder === this.clients.application.name)!.authority;
  }

  of(holder: string): Certificate[] {
    return this.all.filter((one) => one.holder === holder);
  }

  /** Keeps a copy of the files, unless it has this certificate already. */
  async add(holder: string, { name, directory }: Credentials): Promise<Certificate> {
    const fields = ["-noout", "-serial", "-ext", "authorityKeyIdentifier"];
    const text = await must(["openssl", "x509", "-in", join(directory, `${name}.pem`), ...fields]);
    const serial = plainSerial(/^serial=(\w+)/m.exec(text)![1]!);
    const known = this.all.find((one) => one.serial === serial);
    if (known !== undefined) return known;
    const files = { name, directory: this.clients.newDirectory() };
    cpSync(`${directory}/`, files.directory, { recursive: true, dereference: true });
    const authority = /(\w\w:){7,}\w\w/.exec(text)![0];
    this.all.push({ holder, files, serial, authority, revocation: "none", refusedOn: new Set() });
    return this.all.at(-1)!;
  }

  forgetRefusalsOf({ address }: LabHost): void {
    for (const { refusedOn } of this.all) refusedOn.delete(address);
  }

  /** Opens a new connection with each certificate to each member that answers the application. */
  async probe(): Promise<Sight> {
    const { site, clients } = this;
    const hosts = site.file.members.map((member) => site.hostOf(member));
    const served = new Map<string, string>();
    const acceptedOn = new Map(this.all.map((one) => [one, new Array<string>()]));
    const probeHost = async (host: LabHost): Promise<void> => {
      if (etcdOn(host) === undefined || (await this.#request(clients.application, host, firstAnswerMs)) === undefined)
        return;
      const accepted: Certificate[] = [];
      for (const one of this.all) if ((await this.#request(one.files, host)) !== undefined) accepted.push(one);
      // A member that has ended meanwhile has refused nobody.
      const serial = await this.#request(clients.application, host);
      if (serial === undefined) return;
      served.set(host.address, serial);
      for (const one of accepted) acceptedOn.get(one)!.push(host.address);
    };
    await Promise.all(hosts.map(probeHost));
    const enforcementOf = (one: Certificate): Enforcement => {
      const accepting = acceptedOn.get(one)!;
      const refusing = [...served.keys()].filter((address) => !accepting.includes(address));
      const relapsed = accepting.filter((address) => one.refusedOn.has(address));
      if (one.revocation !== "none") for (const address of refusing) one.refusedOn.add(address);
      const away = hosts.filter((host) => !host.isUp && !one.refusedOn.has(host.address)).map(({ address }) => address);
      const { holder, serial, revocation } = one;
      const isEverywhere = refusing.length === hosts.length;
      return { holder, serial, revocation, accepting, refusing, relapsed, away, isEverywhere };
    };
    return { served, enforcements: new Map(this.all.map((one) => [one, enforcementOf(one)])) };
  }

  /**
   * etcd reads its CRL after the handshake, so only an answer shows that it lets a client in.
   * @returns the serial of the member's certificate, if it has answered
   */
  async #request(
    { name, directory }: Credentials,
    { address }: LabHost,
    timeout = laterAnswerMs,
  ): Promise<string | undefined> {
    const login = ["-cert", join(directory, `${name}.pem`), "-key", join(directory, `${name}-key.pem`)];
    const argv = ["openssl", "s_client", "-connect", `${address}:2379`, "-ign_eof", ...noCas, ...login];
    const { stdout } = await this.site.lab.run(argv, { input: "GET /version HTTP/1.0\r\n\r\n", timeout });
    return stdout.includes('"etcdserver"') ? plainSerial(new X509Certificate(stdout).serialNumber) : undefined;
  }
}

/** A local cluster whose file is edited, and the way in which a client reaches it under each file. */
import { writeFileSync } from "node:fs";
import type { Ended } from "../support/ended.ts";
import { Site } from "../truth/site.ts";
import type { File, FileMember } from "./edit.ts";

export const numberOf = ({ name }: FileMember): number => Number(name.slice(1));

export function urlOf(file: File, member: FileMember, use: "client" | "peer"): string {
  const { address = member.address, port } = member[use];
  return `${file.tls === "off" ? "http" : "https"}://${address}:${port}`;
}

export class EditSite extends Site {
  protected override readonly commandLimitMs: number = 300_000;

  /** @returns the text with the path of the supplied certificates in place of its variable */
  expand(text: string): string {
    return text.replaceAll("${PKI}", this.at("..", "pki"));
  }

  write(file: File): void {
    writeFileSync(this.at("cluster.yaml"), this.expand(JSON.stringify(file, undefined, 2)));
  }

  /** Each call is a new process, and so a new connection. */
  etcdctl(file: File, members: readonly FileMember[], ...args: readonly string[]): Promise<Ended> {
    const endpoints = members.map((member) => urlOf(file, member, "client"));
    const flags = [`--endpoints=${endpoints.join()}`, "--dial-timeout=3s", "--command-timeout=3s"];
    return this.run(this.program("etcdctl"), [...flags, ...credentialsOf(file), ...args]);
  }
}

/** The supplied client certificate, or else the files that the manual names. */
function credentialsOf({ tls = {} }: File): string[] {
  if (tls === "off") return [];
  const live = ".quorate/trial/pki/client/live";
  const { cert, key } = tls.client ?? { cert: `${live}/root.pem`, key: `${live}/root-key.pem` };
  const ca = tls.client === undefined ? undefined : tls.ca?.cert;
  return [`--cacert=${ca ?? `${live}/ca.pem`}`, `--cert=${cert}`, `--key=${key}`];
}

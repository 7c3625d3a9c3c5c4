/** The number of members, and no duplicates among them. */
import type { Problem } from "../problem.ts";
import type { Candidate } from "../resolve/resolve.ts";
import { duplicates } from "./duplicates.ts";

export function memberCount({ spec, file, partial }: Candidate): Problem | undefined {
  const count = spec.members.length;
  const base = {
    code: "E_SPEC_MEMBERS",
    path: ["members"],
    atKey: true,
    found: count === 1 ? "1 member" : `${count} members`,
    expected: "3 or 5 members",
  } as const;
  if (count === 0 && !partial) return { ...base, code: "E_SPEC_EMPTY", message: "the file names no members" };
  if (count > 7)
    return {
      ...base,
      message: `${count} members: every write waits for ${Math.floor(count / 2) + 1} of them`,
      expected: "at most 7 members",
      next: "use 5: two may fail",
    };
  // kubeadm decides how many nodes there are.
  if (partial || count === 0 || file.hosts === "kubeadm") return undefined;
  if (count === 1 && file["allow-single"] !== "true") {
    return {
      ...base,
      message: "a single member is not highly available: when it fails, the cluster fails",
      next: "add two members, or write `allow-single: true`",
    };
  }
  if (count % 2 === 0 && file["allow-even"] !== "true") {
    const tolerated = count === 2 ? "no failure" : count === 4 ? "one failure" : "two failures";
    const message = `${count} members tolerate ${tolerated}, the same as ${count - 1}`;
    return {
      ...base,
      message,
      next: `use ${count === 2 ? 3 : `${count - 1} or ${count + 1}`} members, or write \`allow-even: true\``,
    };
  }
  return undefined;
}

export function distinctMembers({ spec, entries }: Candidate): Problem[] {
  const at = (index: number, ...rest: string[]): Problem["path"] => [...(entries[index]?.at ?? []), ...rest];
  const names = duplicates(spec.members.map((member) => member.name)).map(([first, second, name]) => ({
    ...twice(`members ${first + 1} and ${second + 1} are both called ${name}`, name, "give each its own name"),
    ...(entries[second]?.nameAt ?? { path: at(second) }),
  }));
  const own = "give every member a machine of its own";
  const addresses = spec.members.map(({ host, address }) =>
    host.kind === "ssh" && address !== "" ? address : undefined,
  );
  const hosts = spec.members.map(({ host, address }) =>
    host.kind === "ssh" && host.host !== address ? `${host.host} ${host.port ?? ""} ${host.jump ?? ""}` : undefined,
  );
  const both = (first: number, second: number): string => `${label(spec, first)} and ${label(spec, second)}`;
  const urls = (["client", "peer"] as const).flatMap((kind) =>
    duplicates(spec.members.map((member) => member[kind].url))
      // Members with the same address are reported only for that.
      .filter(([first, second]) => {
        const [one, other] = [spec.members[first], spec.members[second]];
        return one?.host.kind === "local" || one?.address !== other?.address;
      })
      .map(([first, second, url]) => ({
        ...twice(`${both(first, second)} have the same ${kind} URL ${url}`, url, "give each its own address or port"),
        path: at(second, kind, "port"),
      })),
  );
  return [
    ...names,
    ...duplicates(addresses).map(([first, second, address]) => ({
      ...twice(`${both(first, second)} have the same address ${address}`, address, own),
      path: at(second, "address"),
    })),
    ...urls,
    ...duplicates(hosts).map(([first, second, host]) => {
      const [name = ""] = host.split(" ");
      return {
        ...twice(`${both(first, second)} are reached as the same host: ssh ${name}`, name, own),
        path: at(second, "ssh", "host"),
      };
    }),
  ];
}

const label = (spec: Candidate["spec"], index: number): string => spec.members[index]?.name ?? `member ${index + 1}`;

const twice = (message: string, found: string, next: string): Omit<Problem, "path"> => ({
  code: "E_SPEC_DUPLICATE",
  message,
  found,
  next,
  expected: "a different value for each member",
});

/** Members of a local cluster run on one machine, so each needs paths of its own. */
export function sharedMachine({ spec, file, entries }: Candidate): Problem[] {
  if (file.hosts !== "local") return [];
  const nameOf = (index: number): string => spec.members[index]?.name ?? "";
  return (["data", "wal", "certificates", "unit", "state"] as const).flatMap((key) =>
    duplicates(spec.members.map((member) => member.paths[key])).map(([first, second, path]): Problem => {
      const own = entries[second]?.paths?.[key] !== undefined;
      return {
        code: "E_SPEC_DUPLICATE",
        path: own ? [...(entries[second]?.at ?? []), "paths", key] : ["paths", key],
        message: `${nameOf(first)} and ${nameOf(second)} are on this machine and would share ${path}`,
        expected: `a paths.${key} of its own for every member`,
        found: path,
        next: `leave paths.${key} out, or write it under every member`,
      };
    }),
  );
}

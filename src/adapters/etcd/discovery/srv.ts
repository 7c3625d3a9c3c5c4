/** Finds endpoints in DNS, as etcd's client does (client/pkg/srv/srv.go). */
import dns from "node:dns/promises";
import { QuorateError } from "../../../base/errors/errors.ts";
import { within } from "../../../base/time/within.ts";

export interface SrvRequest {
  readonly domain: string;
  /** The suffix of the service's name, for a domain with several clusters. */
  readonly service?: string | undefined;
  /** Leave out the endpoints without TLS. */
  readonly isSecure: boolean;
}

interface Answer {
  readonly scheme: string;
  readonly record: string;
  /** HOST:PORT */
  readonly targets: readonly string[];
  /** The resolver's code, when there is no answer. */
  readonly failure?: string | undefined;
}

const timeoutMs = 10_000;
const absent: readonly (string | undefined)[] = [undefined, dns.NOTFOUND, dns.NODATA];

/** @returns URLs, those with TLS first @throws QuorateError E_DISCOVERY */
export async function discoverEndpoints({ domain, service, isSecure }: SrvRequest): Promise<string[]> {
  const suffix = service ? `-${service}` : "";
  const answers = await Promise.all([
    lookUp("https", `_etcd-client-ssl${suffix}._tcp.${domain}`),
    ...(isSecure ? [] : [lookUp("http", `_etcd-client${suffix}._tcp.${domain}`)]),
  ]);
  const urls = new Map<string, string>();
  for (const { scheme, targets } of answers)
    for (const target of targets) if (!urls.has(target)) urls.set(target, `${scheme}://${target}`);
  if (urls.size > 0) return [...urls.values()];
  const failed = answers.find(({ failure }) => !absent.includes(failure));
  throw new QuorateError(
    "E_DISCOVERY",
    failed === undefined
      ? `DNS has no SRV record ${answers.map(({ record }) => record).join(" or ")}`
      : `the SRV record ${failed.record} cannot be looked up (${failed.failure})`,
  );
}

async function lookUp(scheme: string, record: string): Promise<Answer> {
  try {
    const found = await within(timeoutMs, dns.resolveSrv(record), undefined);
    // The target "." says that there is no such service (RFC 2782).
    const targets = (found ?? []).filter(({ name }) => !/^\.?$/.test(name)).map(({ name, port }) => `${name}:${port}`);
    return { scheme, record, targets: targets.sort(), failure: found === undefined ? dns.TIMEOUT : undefined };
  } catch (error) {
    return { scheme, record, targets: [], failure: (error as NodeJS.ErrnoException).code ?? String(error) };
  }
}

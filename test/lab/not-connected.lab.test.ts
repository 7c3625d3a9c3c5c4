/** Reasons why a restarted member is not connected. quorate must detect each at the first member that it restarts. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { explores } from "../support/matrix.ts";
import { leadBy } from "./change.ts";
import { must } from "./execute.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { inside, namespaceOf } from "./network.ts";
import { healthLine, Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

interface Cause {
  readonly label: string;
  /** The fixed sets have one cause for each direction, and one that needs the logs of both ends. */
  readonly isFixed?: true;
  cause(host: LabHost): Promise<void>;
  cure(host: LabHost): Promise<void>;
  /** What the error message must contain. */
  readonly reported: readonly RegExp[];
}

const nft = (host: LabHost, lines: readonly string[]): Promise<unknown> =>
  must(inside(namespaceOf(host.lab, host.name), ["nft", "-f", "-"]), { input: `${lines.join("\n")}\n` });

/** Drops new connections only, like a stateful firewall that gets a new rule. */
const dropNew = (host: LabHost, hook: "input" | "output"): Promise<unknown> =>
  nft(host, [
    "add table ip gate",
    `add chain ip gate filter { type filter hook ${hook} priority 0; }`,
    "add rule ip gate filter tcp dport 2380 tcp flags & (syn | ack) == syn drop",
  ]);
const allow = (host: LabHost): Promise<unknown> => nft(host, ["delete table ip gate"]);

const folder = "/etc/systemd/system/etcd.service.d";
const dropIn = (host: LabHost, lines: readonly string[]): Promise<unknown> =>
  host.must(
    `mkdir -p ${folder} && printf '%s\\n' '[Service]' ${lines.map((line) => `'${line}'`).join(" ")} > ${folder}/gate.conf && systemctl daemon-reload`,
  );
const noDropIn = (host: LabHost): Promise<unknown> => host.must(`rm -r ${folder} && systemctl daemon-reload`);

/** From its next start on, etcd sees another peer certificate at the same path. */
async function otherCertificate(host: LabHost, operator: () => Operator, days: string, address: string): Promise<void> {
  const pki = join(operator().folder, ".quorate", "lab", "pki");
  const [key, cert] = [join(pki, "ca-key.pem"), join(pki, "ca.pem")];
  const into = join(operator().folder, "bad");
  const script = [
    `mkdir -p ${into}`,
    `openssl req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=bad -keyout ${into}/key.pem -out ${into}/csr.pem`,
    `printf 'subjectAltName=IP:${address}\\nextendedKeyUsage=serverAuth,clientAuth\\n' > ${into}/ext`,
    `openssl x509 -req -in ${into}/csr.pem -CA ${cert} -CAkey ${key} -CAcreateserial ${days} -extfile ${into}/ext -out ${into}/cert.pem`,
  ];
  await must(["sh", "-ec", script.join("\n")]);
  const [pem, secret] = await Promise.all(["cert.pem", "key.pem"].map((name) => readFile(join(into, name), "utf8")));
  await host.must(
    `mkdir -p /etc/bad && cat > /etc/bad/cert.pem <<'E'\n${pem}E\ncat > /etc/bad/key.pem <<'E'\n${secret}E\nchown -R etcd /etc/bad`,
  );
  // quorate would notice other flags, and refuse the change before the restart.
  const live = (await host.must("readlink -e /etc/etcd/ssl/lab/live")).trim();
  await dropIn(host, [`BindReadOnlyPaths=/etc/bad/cert.pem:${live}/peer.pem /etc/bad/key.pem:${live}/peer-key.pem`]);
}

describe("the first restarted member gets its earlier settings back, and no other is restarted, when", () => {
  let lab: Lab;
  let operator: Operator;
  let settings = 10_000;
  const causes: readonly Cause[] = [
    {
      label: "its environment has a proxy",
      isFixed: true,
      cause: async (host) => {
        await dropIn(host, ["UnsetEnvironment=", "Environment=HTTPS_PROXY=http://10.64.3.8:3128"]);
      },
      cure: async (host) => void (await noDropIn(host)),
      reported: [/HTTPS_PROXY/, /etcd-host0 → etcd-host1/, /etcd-host0 → etcd-host2/],
    },
    {
      label: "its new connections to the others are dropped",
      cause: async (host) => void (await dropNew(host, "output")),
      cure: async (host) => void (await allow(host)),
      reported: [/etcd-host0 → etcd-host1/, /etcd-host0 → etcd-host2/, /firewalls and routes/],
    },
    {
      label: "the others' new connections to it are dropped",
      isFixed: true,
      cause: async (host) => void (await dropNew(host, "input")),
      cure: async (host) => void (await allow(host)),
      reported: [/etcd-host1 → etcd-host0/, /etcd-host2 → etcd-host0/, /firewalls and routes/],
    },
    {
      label: "its route to one other member is wrong",
      // Set at the restart, because it would also break existing connections.
      cause: async (host) => void (await dropIn(host, ["ExecStartPre=+/bin/ip route replace blackhole 10.64.3.8/32"])),
      cure: async (host) => {
        await noDropIn(host);
        await host.must("ip route del blackhole 10.64.3.8/32");
      },
      reported: [/etcd-host0 → etcd-host1/],
    },
    {
      label: "it dials from an address that its certificate lacks",
      isFixed: true,
      async cause(host) {
        const device = /dev (\S+)/.exec(await host.must("ip route get 10.64.3.8"))?.[1] ?? "";
        await dropIn(host, [
          `ExecStartPre=+/bin/ip address replace 10.64.3.77/32 dev ${device}`,
          `ExecStartPre=+/bin/ip route replace 10.64.3.8/32 dev ${device} src 10.64.3.77`,
        ]);
      },
      cure: async (host) => {
        await noDropIn(host);
        await host.must("ip route del 10.64.3.8/32 && ip address flush to 10.64.3.77/32");
      },
      reported: [/etcd-host0 dials its peers from 10\.64\.3\.77, which its peer certificate does not name/],
    },
    {
      label: "its certificate has expired",
      cause: (host) => otherCertificate(host, () => operator, "-days 0", host.address),
      cure: async (host) => void (await noDropIn(host)),
      reported: [/a\s+certificate\s+of\s+etcd-host0\s+has\s+expired/],
    },
    {
      label: "its certificate is for another address",
      cause: (host) => otherCertificate(host, () => operator, "-days 2", "10.9.9.9"),
      cure: async (host) => void (await noDropIn(host)),
      reported: [/certificate\s+of\s+etcd-host0\s+is\s+refused/, /10\.9\.9\.9|10\.64\.3\.7/],
    },
  ];
  const pids = (): Promise<string[]> =>
    Promise.all(lab.hosts.map((host) => host.must("systemctl show --value -p MainPID etcd")));
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => lab.destroy());

  const tried = causes.filter(({ isFixed }) => explores || isFixed);

  test.each(tried.map((one) => [one.label, one] as const))("%s", async (_, { cause, cure, reported }) => {
    await leadBy(operator, "etcd-host2");
    const first = lab.host("etcd-host0");
    const [, ...before] = await pids();
    const unit = await first.must("cat /etc/systemd/system/etcd.service");
    await cause(first);
    settings += 1;
    const file = await readFile(operator.file, "utf8");
    await writeFile(
      operator.file,
      file.replace(/^etcd: .*$/m, `etcd: { version: 3.5.30, settings: { snapshot-count: ${settings} } }`),
    );
    const up = await operator.quorate(["up", "--yes"]);
    console.log(said(up));
    await cure(first);
    expect(up.code, said(up)).toBe(1);
    const printed = `${up.stdout}${up.stderr}`.replace(/\s+/g, " ");
    for (const wanted of [/E_NOT_CONNECTED/, /etcd-host0 was restored to its earlier settings/, ...reported])
      expect(printed).toMatch(wanted);
    const [, ...after] = await pids();
    expect(after, "no other member was restarted").toEqual(before);
    expect(await first.must("cat /etc/systemd/system/etcd.service")).toBe(unit);
    const health = await operator.quorate(["health"]);
    expect(health.stdout, said(health)).toMatch(healthLine("10.64.3.8"));
    expect(health.stdout, said(health)).toMatch(healthLine("10.66.3.86"));
    await first.must("systemctl restart etcd");
    await expect
      .poll(async () => (await operator.quorate(["up", "--yes"])).code, {
        timeout: 300_000,
        interval: 3_000,
      })
      .toBe(0);
  });
});

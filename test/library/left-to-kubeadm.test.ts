/** The jobs that are kubeadm's, on a context that opens nothing. */
import { expect, test } from "vitest";
import { exportCertificates } from "../../src/jobs/certs/export.ts";
import { issueCertificate } from "../../src/jobs/certs/issue.ts";
import { renewCertificates } from "../../src/jobs/certs/renew.ts";
import { revokeCertificate } from "../../src/jobs/certs/revoke.ts";
import { rotateCa } from "../../src/jobs/certs/rotate-ca.ts";
import { undo } from "../../src/jobs/up/undo.ts";
import { upgrade } from "../../src/jobs/upgrade/upgrade.ts";
import { exportClient } from "../../src/jobs/export/client.ts";
import { writeFlannelNetwork } from "../../src/jobs/export/flannel-network.ts";
import type { Context, WorldNeeds } from "../../src/jobs/connect/context.ts";
import { kubeadmSpec } from "../causes/nodes.ts";

/** @returns what the job has asked to open before it was refused */
async function openedBy(job: (context: Context) => Promise<unknown>): Promise<WorldNeeds[]> {
  const opened: WorldNeeds[] = [];
  const context = {
    readSpec: async () => kubeadmSpec,
    inWorld: async (needs: WorldNeeds) => void opened.push(needs),
  } as unknown as Context;
  await expect(job(context)).rejects.toMatchObject({ code: "E_KUBEADM", next: expect.stringContaining("kubeadm") });
  return opened;
}

test.each<[string, (context: Context) => Promise<unknown>]>([
  ["issueCertificate", (context) => issueCertificate(context, { name: "app" })],
  ["a dry run of renewCertificates", (context) => renewCertificates(context, { dryRun: true })],
  ["revokeCertificate", (context) => revokeCertificate(context, { certificate: "a" })],
  ["rotateCa", (context) => rotateCa(context)],
  ["exportCertificates", (context) => exportCertificates(context, { out: "out" })],
  ["exportClient", (context) => exportClient(context, { client: "flannel", out: "out" })],
  ["writeFlannelNetwork", (context) => writeFlannelNetwork(context, {})],
  ["upgrade", (context) => upgrade(context, { to: "3.6" })],
  ["undo", (context) => undo(context)],
])("%s is refused before a node is asked", async (_, job) => {
  expect(await openedBy(job)).toEqual([]);
});

test("renewCertificates only reads the login again", async () => {
  expect(await openedBy(renewCertificates)).toEqual([{ rereadLogin: true }]);
});

/** The jobs that are kubeadm's, on a context that opens nothing. */
import { expect, test } from "vitest";
import { exportCertificates } from "../../src/library/certificates/export.js";
import { issueCertificate } from "../../src/library/certificates/issue.js";
import { renewCertificates } from "../../src/library/certificates/renew.js";
import { revokeCertificate } from "../../src/library/certificates/revoke.js";
import { rotateCa } from "../../src/library/certificates/rotate-ca.js";
import { undo } from "../../src/library/change/undo.js";
import { upgrade } from "../../src/library/change/upgrade.js";
import { exportClient } from "../../src/library/clients/export-client.js";
import { writeFlannelNetwork } from "../../src/library/clients/write-flannel-network.js";
import type { Context, WorldNeeds } from "../../src/library/context.js";
import { kubeadmSpec } from "../causes/nodes.js";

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

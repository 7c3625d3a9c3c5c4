import { describe, expect, it } from "vitest";
import { certsTable } from "../../src/render/certs-table.ts";
import type { CertificateRow } from "../../src/jobs/certs/certificate-rows.ts";
import { plain } from "../../src/render/style.ts";

const layout = { style: plain, width: 80 };

const server: CertificateRow = {
  ...{
    use: "etcd1 server",
    subject: "C=JP, O=k8s, CN=etcd1",
    issuer: "CN=tutorial etcd CA",
    serial: "01",
    key: "ECDSA P-256",
    fingerprint: "AA",
  },
  ...{ sans: ["10.64.3.7", "127.0.0.1", "localhost"], usages: ["serverAuth", "clientAuth"], isCA: false },
  ...{ notBefore: "2026-11-22T00:00:00.000Z", notAfter: "2027-11-22T00:00:00.000Z", daysLeft: 365 },
  ...{ chain: ["etcd1", "tutorial etcd CA"], places: ["this machine", "on etcd1", "https://10.64.3.7:2379"] },
};

const ca: CertificateRow = {
  ...server,
  ...{
    use: "ca",
    subject: "CN=tutorial etcd CA",
    sans: [],
    usages: [],
    isCA: true,
    daysLeft: 3_650,
    notAfter: "2036-11-19T00:00:00.000Z",
  },
  ...{ chain: ["tutorial etcd CA"], places: ["this machine"] },
};

describe("certsTable", () => {
  it("fits a terminal of 80 columns", () => {
    const rows = [ca, { ...server, use: "etcd-host0 server" }];
    expect(Math.max(...certsTable({ rows, remarks: [] }, layout).map(({ length }) => length))).toBeLessThanOrEqual(80);
  });

  it("has one line per certificate", async () => {
    await expect(`${certsTable({ rows: [ca, server], remarks: [] }, layout, true).join("\n")}\n`).toMatchFileSnapshot(
      "__golden__/certs.txt",
    );
  });

  it("marks an expired certificate", () => {
    expect(certsTable({ rows: [{ ...server, daysLeft: -3 }], remarks: [] }, layout)[1]).toContain("expired 3 days ago");
  });

  it("marks a certificate of another CA", () => {
    expect(certsTable({ rows: [{ ...server, chain: undefined }], remarks: [] }, layout)[1]).toContain("not of this CA");
  });

  it("ends with the remarks", () => {
    expect(certsTable({ rows: [ca], remarks: ["etcd2: no answer"] }, layout).at(-1)).toBe("etcd2: no answer");
  });

  it("reports that there are no certificates", () => {
    expect(certsTable({ rows: [], remarks: [] }, layout)).toEqual(["There are no certificates yet."]);
  });
});

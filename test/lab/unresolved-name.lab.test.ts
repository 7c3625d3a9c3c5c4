/** A member is to join at a name that only the operator's machine knows. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { readFileSync, writeFileSync } from "node:fs";
import { voters } from "./change.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const three = tutorialHosts.map(({ name }) => name);
const successor = { name: "new-host", address: "10.64.3.9" };

let lab: Lab;
beforeAll(async () => {
  lab = await createLab({ hosts: [...tutorialHosts, successor], resolves: true });
});
afterAll(() => lab.destroy());

test("the join is refused before any change, and works once the hosts resolve the name", async () => {
  const operator = await Operator.of(lab, { members: three });
  const first = await operator.quorate(["up", "--yes"]);
  expect(first.code, said(first)).toBe(0);
  const file = readFileSync(operator.file, "utf8");
  writeFileSync(operator.file, file.replace(/etcd-host1: .*/, "new-host: new-host"));

  for (const name of three) await lab.host(name).must("sed -i /new-host/d /etc/hosts");
  const refused = await operator.quorate(["up", "--yes"]);
  expect([refused.code, said(refused)]).toEqual([1, expect.stringContaining("E_NAME_UNRESOLVED")]);
  expect(await lab.host("new-host").exec("test -e /opt/etcd")).toMatchObject({ code: 1 });

  for (const name of three) await lab.host(name).must(`echo '${successor.address} new-host' >> /etc/hosts`);
  const joined = await operator.quorate(["up", "--yes"]);
  expect(joined.code, said(joined)).toBe(0);
  expect(await voters(operator)).toEqual(["etcd-host0", "etcd-host2", "new-host"]);
});

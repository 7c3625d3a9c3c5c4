/** A member in a crash loop may end while the host describes it. */
import { expect, test } from "vitest";
import { processesIn } from "../../src/adapters/host/observe/observe-other-etcds.ts";
import { Sections } from "../../src/adapters/host/observe/observe-sections.ts";

const sectionsOf = (pid: string, bodies: Record<string, string>) =>
  Object.entries(bodies).map(([key, text]) => ({ key, words: [pid], body: Buffer.from(text) }));

test.each(["", "\n"])("one that has lost its arguments (%j) is not taken for an etcd in a container", (lost) => {
  const running = sectionsOf("7", { program: "/etcd.service\n", arguments: "etcd\0--name=a\0" });
  const ended = sectionsOf("8", { program: "\n", contained: "", arguments: lost });
  expect(processesIn(new Sections([...running, ...ended]))).toMatchObject([{ pid: 7, unit: "etcd" }]);
});

import { expect, test } from "vitest";
import { accessTo } from "../../src/engine/diagnosis/evidence/access.ts";
import { certificateRefused } from "../../src/engine/diagnosis/judges/tls/refused.ts";

test("the advice to name a CA also names the member that a search has found", () => {
  const url = "https://a:2379";
  const access = accessTo({ name: "etcd", members: [{ name: "a", client: { url } }], here: "kv" });
  const api = {
    state: "silent",
    url,
    kind: "tls",
    code: "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
    why: "unverified",
  } as const;
  const [found] = certificateRefused.judge({
    at: 0,
    access,
    sources: [],
    login: { here: "kv" },
    members: [{ name: "a", api }],
  });
  const words = found?.remedies.flatMap((remedy) => (remedy.kind === "by-hand" ? remedy.words : []));
  expect(words?.filter((word) => typeof word === "string").join("")).toContain("with --here kv --cacert");
});

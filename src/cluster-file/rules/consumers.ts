/** Values that are passed on to flannel and Kubernetes. */
import { isIPv4, isIPv6 } from "node:net";
import { quoted, type Problem } from "../problem.ts";
import type { Candidate } from "../resolve/resolve.ts";

const range = { fits: isRange, what: "an address range", example: "172.30.0.0/16" };
const prefix = {
  fits: (text: string) => /^(\/[A-Za-z0-9._-]+)+$/.test(text),
  ...{ what: "a key prefix", example: "/kubernetes/network" },
};
const forms = { "cluster-cidr": range, "service-cidr": range, "flannel-prefix": prefix };

export const consumers = ({ file }: Candidate): Problem[] =>
  Object.entries(forms).flatMap(([key, { fits, what, example }]): Problem[] => {
    const value = file.consumers?.[key as keyof typeof forms];
    if (value === undefined || fits(value)) return [];
    const message = `${quoted(value)} is not ${what}`;
    return [
      { code: "E_SPEC", path: ["consumers", key], message, expected: `for example ${example}`, found: quoted(value) },
    ];
  });

function isRange(text: string): boolean {
  const [address = "", bits = ""] = text.split("/");
  return (isIPv4(address) && Number(bits) <= 32) || (isIPv6(address) && Number(bits) <= 128);
}

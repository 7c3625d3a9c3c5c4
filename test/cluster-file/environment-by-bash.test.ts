/** An environment.sh gives the values that bash gives it, or is refused with the line that only a shell can judge. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { DraftMember } from "../../src/cluster-file/draft.ts";
import { parseEnvironmentFile } from "../../src/cluster-file/environment-file.ts";
import { draftFrom } from "../../src/cluster-file/init.ts";

const ours = (text: string): string | undefined => parseEnvironmentFile(text, "environment.sh", ["X"])["X"]?.value;

const cwd = mkdtempSync(join(tmpdir(), "quorate-environment-"));
writeFileSync(join(cwd, "site.sh"), "X=site A=site\n");
afterAll(() => rmSync(cwd, { recursive: true }));

/** @returns the elements of X after bash has sourced the text */
function ofBash(text: string): string {
  writeFileSync(join(cwd, "environment.sh"), text);
  const script = 'source ./environment.sh >/dev/null 2>&1; IFS=" "; printf %s "${X[*]}"';
  return String(execFileSync("bash", ["-c", script], { cwd, env: { PATH: process.env["PATH"], HOME: cwd } }));
}

test.each([
  'export "X=a b"',
  "X=a\nexport 'X=b' \"A=c\"",
  'A=1\nexport "X=$A.2"',
  'A=(a b c)\nB=("${A[@]}")\nX=${B[1]}',
  "A=(a b c)\nB=(${A[*]} d)\nX=${B[0]},${B[3]}",
  'A="a  b"\nB=($A "$A")\nX=${B[1]},${B[2]}',
  'A=(a b)\nB=("${A[*]}" c)\nX=${B[1]}',
  'A=(a b)\nB=("x${A[@]}y")\nX=${B[0]},${B[1]}',
  'A=()\nB=("${A[@]}" $NONE "" c)\nX=${B[1]}',
  "X=(a b)\nX=c",
  "source ./site.sh\nX=a",
  "f() { source ./site.sh; }\nX=a",
  "f() { X=b; }\nf\nX=a",
  "X=a\nB=$(X=b; echo)",
  "true || exit 1\nX=a",
  ': "${B:=b}"\nX=a',
  "HOSTNAME=a\nX=$HOSTNAME",
])("reads %j as bash does", (text) => {
  expect(ours(text)).toBe(ofBash(text));
});

/** Each is wrong if it is read as `naive`, which is what the last plain assignment says. */
test.each([
  ["X=a\nsource ./site.sh", 2, "a"],
  ["X=a\n[ -d / ] && . ./site.sh", 2, "a"],
  ["X=a\nbuiltin source ./site.sh", 2, "a"],
  ["B=1\nsource ./site.sh", 2, ""],
  ["A=a\nsource ./site.sh\nX=$A", 3, "a"],
  ["X=a\neval X=b", 2, "a"],
  ["X=a\nexport $(echo X=b)", 2, "a"],
  ['X=a\nN=X\nexport "$N=b"', 3, "a"],
  ["X=a\ndeclare -n R=X\nR=b", 2, "a"],
  ['B=1\n: "${X:=b}"', 2, ""],
  ["B=1\nC=${X=b}", 2, ""],
  ["B=1\nX=$HOSTNAME", 2, ""],
  ["B=1\nX=$PWD/etcd", 2, "/etcd"],
  ["B=1\nX=~/etcd", 2, "~/etcd"],
  ["f() { X=b; }\nX=a\nf", 3, "a"],
  ["f() { source ./site.sh; }\nX=a\nf", 3, "a"],
  ["X=a\n[ -d / ] && return\nX=b", 3, "b"],
  ["X=a\nprintf -v X %s b", 2, "a"],
  ["X=1\n(( X += 1 ))", 2, "1"],
  ["X=(a b)\nunset 'X[1]'", 2, "a b"],
  ["B=1\nX=([1]=a [0]=b)", 2, "[1]=a [0]=b"],
  ["B=1\nX=(/et*)", 2, "/et*"],
  ["B=1\ndeclare -u X=a", 2, "a"],
  ['A=(a b)\nIFS=,\nX="${A[*]}"', 3, "a b"],
  ['X=a\nB="open\nX=b', 2, "b"],
])("refuses %j in line %i", (text, line, naive) => {
  expect(ofBash(text)).not.toBe(naive);
  expect(() => ours(text)).toThrow(
    expect.objectContaining({ code: "E_ENVIRONMENT", details: expect.objectContaining({ line }) }),
  );
});

const endpoints = "ETCD_ENDPOINTS=https://10.0.0.1:2379,https://10.0.0.2:2379,https://10.0.0.3:2379";
const nodes = "ETCD_NODES=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380,c=https://10.0.0.3:2380";

const membersOf = async (text: string, environment: Record<string, string> = {}): Promise<string> => {
  const { members } = await draftFrom({ environmentFile: { file: "environment.sh", text }, environment });
  return (members as readonly DraftMember[]).map(({ name, address }) => `${name}=${address}`).join(" ");
};

test.each([
  [
    `NODE_IPS=(10.0.1.1 10.0.1.2)\nNODE_NAMES=(w1 w2)\n${endpoints}`,
    "etcd-host0=10.0.0.1 etcd-host1=10.0.0.2 etcd-host2=10.0.0.3",
  ],
  [
    `NODE_IPS=(10.0.1.1 10.0.0.3 10.0.0.2 10.0.0.1)\nNODE_NAMES=(w c b a)\n${endpoints}`,
    "a=10.0.0.1 b=10.0.0.2 c=10.0.0.3",
  ],
  [`NODE_IPS=(10.0.1.1 10.0.1.2)\n${nodes}`, "a=10.0.0.1 b=10.0.0.2 c=10.0.0.3"],
  [`NODE_IPS=($(cat workers))\nNODE_NAME=$HOSTNAME\n${nodes}`, "a=10.0.0.1 b=10.0.0.2 c=10.0.0.3"],
])("etcd's own variables name the members of %j", async (text, members) => {
  expect(await membersOf(text)).toBe(members);
});

test("the shell's endpoints do not replace the hosts of the file", async () => {
  const ofShell = { ETCD_ENDPOINTS: "https://10.9.9.9:2379" };
  await expect(membersOf("\nNODE_IPS=(10.0.0.1 10.0.0.2 10.0.0.3)", ofShell)).rejects.toMatchObject({
    problems: [{ code: "E_ENVIRONMENT", details: { line: 2 } }],
  });
});

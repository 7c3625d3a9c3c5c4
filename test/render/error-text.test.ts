import { describe, expect, it } from "vitest";
import { QuorateError, QuorateErrors } from "../../src/base/errors/errors.ts";
import { errorJson, errorLines, failureLines, problemLines, problemListLines } from "../../src/render/error-text.ts";
import { plain } from "../../src/render/style.ts";

const layout = { style: plain, width: 80 };
const text = (lines: readonly string[]): string => `\n${lines.join("\n")}\n`;

describe("an error in the cluster file", () => {
  const mistake = new QuorateError("E_SPEC", "`adress` is not a field of a member", {
    ...{
      where: "cluster.yaml",
      line: 12,
      column: 5,
      path: "members[1].adress",
      expected: "`address`",
      found: "`adress`",
    },
  });

  it("is printed with its position", () => {
    expect(text(errorLines(mistake, layout))).toBe(`
✗ cluster.yaml:12:5  members[1].adress                                    E_SPEC
  saw      \`adress\` is not a field of a member
  expected \`address\`
  found    \`adress\`
  next     correct the named line; docs/reference/cluster-file.md lists every
           field
`);
  });

  it("is printed together with all others", () => {
    const lines = errorLines(new QuorateErrors([mistake, mistake]), layout);
    expect(lines.filter((line) => line.startsWith("✗"))).toHaveLength(2);
  });

  it("is available as JSON", () => {
    expect(errorJson(mistake)).toMatchObject({
      problems: [{ code: "E_SPEC", line: 12, column: 5, path: "members[1].adress", next: expect.any(String) }],
    });
  });
});

describe("an error of a host", () => {
  it("is printed with the host's name", () => {
    const error = new QuorateError("E_LOCKED", "ann on desk (pid 7) has held the lock since noon: quorate up", {
      where: "etcd1",
    });
    expect(text(errorLines(error, layout))).toBe(`
✗ etcd1  the cluster is locked by another run                           E_LOCKED
  saw      ann on desk (pid 7) has held the lock since noon: quorate up
  next     wait for it to end, or see \`quorate unlock --help\`
`);
  });
});

describe("a failed step", () => {
  it("is printed with the observation, the log, the state of the cluster and the next step", () => {
    const failure = {
      ...{
        code: "E_MEMBER_FAILED" as const,
        message: "etcd on etcd2 exited right after its start",
        next: "read its last log lines",
      },
      ...{ log: ["listen tcp 10.64.3.8:2380: bind: address already in use", "exit status 1"] },
    };
    const cluster = "2 of 3 members healthy; etcd1 leads; nothing after this stage was begun";
    expect(text(failureLines({ member: "etcd2", title: "start etcd", failure, cluster }, layout))).toBe(`
✗ etcd2  start etcd                                              E_MEMBER_FAILED
  saw      etcd on etcd2 exited right after its start
  log      listen tcp 10.64.3.8:2380: bind: address already in use
           exit status 1
  cluster  2 of 3 members healthy; etcd1 leads; nothing after this stage was
           begun
  next     read its last log lines
`);
  });
});

describe("a problem of a plan", () => {
  const problem = {
    code: "E_PORT_TAKEN" as const,
    member: "etcd3",
    message: "port 2379 on etcd3 is taken by nginx (pid 812)",
  };

  it("that prevents the plan has a cross", () => {
    expect(problemLines({ ...problem, severity: "refuse" }, layout)[0]).toMatch(/^✗ etcd3 {2}another process listens/);
  });

  it("that is only a warning has an exclamation mark", () => {
    expect(problemLines({ ...problem, severity: "degraded" }, layout)[0]).toMatch(/^! etcd3/);
  });
});

it("prints the next step of like problems once, after the last", () => {
  const problem = { code: "E_NOT_AS_WANTED", severity: "degraded", message: "it differs" } as const;
  const problems = [
    { ...problem, member: "a" },
    { ...problem, member: "b" },
    { ...problem, member: "c", next: "wait" },
  ];
  expect(text(problemListLines(problems, layout)).match(/^! \w|^ {2}next/gm)).toEqual([
    "! a",
    "! b",
    "  next",
    "! c",
    "  next",
  ]);
});

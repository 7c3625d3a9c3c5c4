import { describe, expect, test } from "vitest";
import { editOf, fromFirstForms, WrongEdit } from "./edits.ts";

function after(what: string, text: string): string {
  const edit = editOf(`in /some/file, ${what}`);
  if (edit.kind !== "change") throw new Error("the edit changes no file");
  expect(edit.path).toBe("/some/file");
  return edit.change(text);
}

const deleteFlags = "delete these flags with their values: --etcd-servers, --etcd-cafile";
const addVariable = "add $KUBE_ETCD_ARGS to the command that starts kube-apiserver";

describe("the operator", () => {
  test.each([
    [
      "add this line at the end of [Service]: EnvironmentFile=/new",
      "[Service]\nEnvironmentFile=/old\n\nUser=a\n\n[Install]\n",
      "[Service]\nEnvironmentFile=/old\n\nUser=a\nEnvironmentFile=/new\n\n[Install]\n",
    ],
    [
      addVariable,
      "ExecStart=\nExecStart=/kube-apiserver \\\n  --v=2\nUser=a\n",
      "ExecStart=\nExecStart=/kube-apiserver \\\n  --v=2 $KUBE_ETCD_ARGS\nUser=a\n",
    ],
    [
      addVariable,
      "ExecStart=/bin/sh -c 'exec kube-apiserver --v=2'\n",
      "ExecStart=/bin/sh -c 'exec kube-apiserver --v=2 $KUBE_ETCD_ARGS'\n",
    ],
    [
      addVariable,
      '#!/bin/sh\n# kube-apiserver starts here\nexec /bin/kube-apiserver \\\n  "$@"\n',
      '#!/bin/sh\n# kube-apiserver starts here\nexec /bin/kube-apiserver \\\n  "$@" $KUBE_ETCD_ARGS\n',
    ],
    [
      deleteFlags,
      "ExecStart=/a \\\n  --etcd-servers=x,y \\\n  --etcd-servers-overrides=z \\\n  -etcd-cafile ${CA}\nUser=a\n",
      "ExecStart=/a \\\n  --etcd-servers-overrides=z\nUser=a\n",
    ],
    [
      deleteFlags,
      '# --etcd-servers=x\nONE="--etcd-servers=x"\nTWO="--etcd-cafile=/ca --v=2"\n',
      '# --etcd-servers=x\nONE=""\nTWO=" --v=2"\n',
    ],
    ["set --etcd-cafile=/new", "flanneld -etcd-cafile /old -ip-masq\n", "flanneld -etcd-cafile /new -ip-masq\n"],
    ["set CA=/new", 'OTHER_CA=/a\nCA="/old"\n', 'OTHER_CA=/a\nCA="/new"\n'],
    [
      "set CA=/new",
      'Environment="CA=/old"\nEnvironment=CA=/old B=1\n',
      'Environment="CA=/new"\nEnvironment=CA=/new B=1\n',
    ],
    ["delete etcd.service from Requires=", "After=etcd.service\nRequires=etcd.service\n", "After=etcd.service\n"],
    [
      "delete etcd.service from BindsTo=",
      "BindsTo=a.service etcd.service b.service\n",
      "BindsTo=a.service b.service\n",
    ],
  ])("follows %s in %j", (what, text, expected) => {
    expect(after(what, text)).toBe(expected);
  });

  test.each([
    [deleteFlags, "ExecStart=/a --etcd-servers=x\n# --etcd-cafile=/ca\n"],
    [addVariable, "OPTIONS=--v=2\n"],
    ["set CA=/new", "OTHER_CA=/old\n"],
    ["delete etcd.service from Requires=", "Wants=etcd.service\n"],
    ["add this line at the end of [Service]: EnvironmentFile=/new", "[Unit]\n"],
    ["make it right", "[Service]\n"],
  ])("cannot follow %s in %j", (what, text) => {
    expect(() => after(what, text)).toThrow(WrongEdit);
  });

  test("deletes a link", () => {
    expect(editOf("delete the link /etc/a.service")).toEqual({ kind: "delete-link", path: "/etc/a.service" });
  });

  test("makes the edits that name no file in the unit", () => {
    const printed = [
      "below the line with /old:",
      "EnvironmentFile=/new",
      "in ExecStart: $KUBE_ETCD_ARGS",
      "not in ExecStart: --etcd-servers, --etcd-cafile",
    ];
    expect(fromFirstForms(printed, "/unit")).toEqual([
      "in /unit, add this line at the end of [Service]: EnvironmentFile=/new",
      `in /unit, ${addVariable}`,
      `in /unit, ${deleteFlags}`,
    ]);
  });
});

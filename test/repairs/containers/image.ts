import { etcdImage, type Image } from "../../lab/images.ts";
import { etcdWithShell } from "../../lab/pod-shapes.ts";
import type { Traits } from "../case.ts";

export function imageOf({ script, version, image }: Traits): Image {
  const usual = (script === "none" ? etcdImage : etcdWithShell)(version);
  return image === "etcd-amd64" ? { ...usual, name: usual.name.replace(/:(?=[^:]*$)/, "-amd64:") } : usual;
}

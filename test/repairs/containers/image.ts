import { etcdImage, type Image } from "../../lab/images.js";
import { etcdWithShell } from "../../lab/pod-shapes.js";
import type { Traits } from "../case.js";

export function imageOf({ script, version, image }: Traits): Image {
  const usual = (script === "none" ? etcdImage : etcdWithShell)(version);
  return image === "etcd-amd64" ? { ...usual, name: usual.name.replace(/:(?=[^:]*$)/, "-amd64:") } : usual;
}

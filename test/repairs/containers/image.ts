import { etcdImage, type Image } from "../../lab/images.js";
import { etcdWithShell } from "../../lab/pod-shapes.js";
import type { Traits } from "../case.js";

export const imageOf = ({ script, version }: Traits): Image => (script === "none" ? etcdImage : etcdWithShell)(version);

/** The bundles of earlier releases name this platform by a key of its own. */
export const platformInReleased = (access: object): string | undefined =>
  "isKubeadm" in access && access.isKubeadm === true ? "kubeadm" : undefined;

/** @returns undefined unless the image's tag has the whole version of etcd, unlike `latest` or `3.5` */
export const versionOfImage = (image: string): string | undefined => /:v?(3\.\d+\.\d+)[^/]*$/.exec(image)?.[1];

/** The architectures of the executables, by Node's name, with their other names. */
export const architectures = {
  x64: { gnu: "x86_64", debian: "amd64" },
  arm64: { gnu: "aarch64", debian: "arm64" },
};

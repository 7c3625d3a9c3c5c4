/** Variables with which quorate neither colours nor wraps its lines, so that a test finds a sentence in one piece. */
export const plainOutput: { readonly NO_COLOR: string; readonly COLUMNS?: string } = {
  NO_COLOR: "1",
  COLUMNS: "10000",
};

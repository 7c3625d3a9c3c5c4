/** The text of sizes, in the one module outside of its folder that the page may import. */
export { share, size } from "../base/files/size-text.ts";

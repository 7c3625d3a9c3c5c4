export { explainExpiry } from "./explain-no-quorum.js";

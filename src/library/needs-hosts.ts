export { needsHosts } from "../cluster-file/needs-hosts.js";

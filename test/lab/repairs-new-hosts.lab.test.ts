/**
 * All hosts are replaced, and etcd has already started on the new ones.
 * @module-tag promise/all-lost
 */
import { fixedCases } from "../repairs/fixed-cases.ts";

fixedCases("units", {
  "members that have each begun alone":
    "bootstrap=stripped,victims=all,fault=replaced,listeners=http-port,names=short,version=3.7.3",
});

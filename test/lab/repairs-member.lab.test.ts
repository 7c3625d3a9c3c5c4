/** One of three units loses its data or its host, and the others keep their quorum. */
import { fixedCases } from "../repairs/fixed-cases.ts";

const secured = "bootstrap=existing,security=mutual,victims=last";

fixedCases("units", {
  "a damaged WAL on its host": `${secured},fault=wal,seenFrom=host,version=3.5.30`,
  "an emptied directory on its host": `${secured},fault=emptied,seenFrom=host,version=3.6.16,listeners=http-port`,
  "a damaged database on its host": `${secured},seenFrom=host,version=3.7.3,listeners=own,names=long`,
  "a damaged database over SSH, with a wildcard": "bootstrap=existing,security=wildcard,names=short,definition=flags",
  "a damaged WAL without bootstrap settings": "bootstrap=stripped,fault=wal,seenFrom=host,security=mutual",
  "the emptied founder of a grown cluster": "bootstrap=grown,fault=emptied,version=3.5.30,definition=file",
  "a host that has a successor at another address": "fault=replaced,version=3.6.16,definition=flags",
});

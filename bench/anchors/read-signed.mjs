/** Reads, parses and verifies every signed document in a directory of backups. Arguments: LOCATION PUBLIC_KEY */
import { createPublicKey, verify } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";

const [location, keyFile] = process.argv.slice(2);
const key = createPublicKey(readFileSync(keyFile));
const names = readdirSync(`${location}/backups`);
for (const name of names) {
  const folder = `${location}/backups/${name}`;
  for (const file of readdirSync(folder).filter((one) => one.endsWith(".jsonl"))) {
    const [content, seal] = readFileSync(`${folder}/${file}`, "utf8").split("\n");
    const { object } = JSON.parse(content);
    const signature = Buffer.from(JSON.parse(seal).ed25519, "base64");
    if (!verify(null, Buffer.from(`${content}\n`), key, signature)) throw new Error(`${object} was changed`);
  }
}
console.log(names.join("\n"));

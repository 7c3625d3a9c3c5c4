/** A backup location in memory. Each process has its own view of it, which can be killed between two changes. */
import type { Vault } from "../../../src/adapters/vault/vault.ts";

export class Killed extends Error {}

export class Location {
  readonly objects = new Map<string, Buffer>();
  manifestsRead = 0;
  readonly url: string;

  constructor(url = "/location") {
    this.url = url;
  }

  /** The backups that have a manifest. */
  names(): string[] {
    return [...this.objects.keys()].flatMap((name) => /^backups\/(.+)\/manifest\.jsonl$/.exec(name)?.[1] ?? []);
  }

  /** @param changes how many the process makes before it is killed */
  open(changes = Infinity): Vault {
    const { objects } = this;
    let left = changes;
    const change = () => {
      if ((left -= 1) < 0) throw new Killed();
    };
    const count = (name: string) => void (this.manifestsRead += Number(name.endsWith("manifest.jsonl")));
    return {
      url: this.url,
      async create(name, content) {
        const chunks = [];
        for await (const chunk of content) chunks.push(chunk);
        change();
        if (objects.has(name)) return "exists";
        objects.set(name, Buffer.concat(chunks));
        return "created";
      },
      async *read(name) {
        count(name);
        yield objects.get(name)!;
      },
      list: async (folder) =>
        [...objects]
          .filter(([name]) => name.startsWith(folder))
          .map(([name, { length }]) => ({ name, size: length, modifiedAt: 0 })),
      isLocked: async () => false,
      async remove(name) {
        change();
        objects.delete(name);
      },
      sweep: async () => undefined,
      close: async () => undefined,
    };
  }
}

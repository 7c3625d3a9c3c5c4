/** The process of one case, or of one preparation. It prints its judgement as JSON. */
import type { Layout, TruthCase } from "./case.ts";
import { prepare } from "./prepare.ts";
import { Site, type Place } from "./site.ts";
import { Trial } from "./trial.ts";

export interface Order {
  readonly place: Place;
  readonly layout: Layout;
  readonly prepares: boolean;
  readonly case?: TruthCase;
}

const order = JSON.parse(process.argv[2] ?? "") as Order;
const site = new Site(order.place, order.layout);
try {
  if (order.prepares) {
    await prepare(site);
    await site.kill(site.members);
  }
  if (order.case !== undefined) console.log(JSON.stringify(await new Trial(site, order.case).run()));
} finally {
  await site.close();
}
// A balancer would keep this process alive.
process.exit(0);

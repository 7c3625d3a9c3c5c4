/** The card of the listed clients in a real browser, with a state that the test sets. */
import { afterAll, it } from "vitest";
import { needProgram } from "../support/programs.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { startSite, unobserved } from "./site.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

const files = {
  endpoints: ["https://10.64.3.7:2379", "https://10.64.3.8:2379", "https://10.64.3.9:2379"],
  notAfter: "2040-06-15T10:00:00.000Z",
};

it.each([360, 1280])("shows the endpoints and the expiry on each client's host, at %i pixels", async (width) => {
  const site = await startSite();
  site.states[0] = {
    ...unobserved,
    clientHosts: [
      { name: "kubeadm on cp1", state: "ready", ...files },
      { name: "kubeadm on cp2", state: "unknown", why: "no route to host" },
      { name: "flannel on node1", state: "not-installed", ...files, endpoints: ["<b>text</b>"] },
    ],
  };
  const page = await newPage(browser, site.url, { viewport: { width, height: 800 } });
  await signIn(page, site.url, site.viewer);
  await page.goto(`${site.url}/#/clusters/prod/overview`);
  await expectText(page, /cp1[^]*ready[^]*10\.64\.3\.9[^]*2040[^]*cp2[^]*unreachable[^]*not installed[^]*<b>text<\/b>/);
  await expectUsable(page, `clients-${width}`);
});

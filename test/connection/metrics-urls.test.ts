import { expect, test } from "vitest";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import { metricsUrlAt } from "../../src/cluster-file/metrics-urls.ts";

test.each([
  ["a:2379", "http://b:2381,http://a:2381", "http://a:2379", "http://a:2381"],
  ["a:2379", "http://a:2381", "http://b:2379", "http://b:2379"],
  ["a:2379", "http://0.0.0.0:2381", "http://b:2379", "http://b:2381"],
  ["a:1,a:2", "http://a:11,http://a:12", "http://a:2", "http://a:12"],
  ["a:1,a:2", "http://a:11", "http://a:2", "http://a:2"],
  ["a:1", "http://a:11", "http://a:2", "http://a:2"],
])("with the endpoints %s and the metrics at %s, those of %s are at %s", (endpoints, urls, clientUrl, expected) => {
  const connection = connectionTo({ endpoints: endpoints.split(","), metricsUrls: urls.split(",") });
  expect(metricsUrlAt(connection, clientUrl)).toBe(expected);
});

test.each(["", "a:2381", "http://a", "unix://a:1", "http://u:p@a:1"])("%j is no URL for metrics", (url) => {
  expect(() => connectionTo({ endpoints: ["a:1"], metricsUrls: [url] })).toThrow("not a URL with a port");
});

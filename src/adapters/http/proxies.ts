/** The proxies that an environment names, in either case. The lower case wins, as in curl. */

export type Environment = Readonly<Record<string, string | undefined>>;

interface ProxyOptions {
  readonly httpProxy: string;
  readonly httpsProxy: string;
  readonly noProxy: string;
}

const variableOf = (name: string, environment: Environment): string | undefined =>
  [name.toLowerCase(), name].find((spelling) => (environment[spelling] ?? "") !== "");

/** The variable with the proxy for this URL, which NO_PROXY may still exempt. HTTP_PROXY is the default for https. */
export function proxyVariable(url: string, environment: Environment): string | undefined {
  const own = /^https:/i.test(url) ? variableOf("HTTPS_PROXY", environment) : undefined;
  return own ?? variableOf("HTTP_PROXY", environment);
}

/** Options for undici. An empty one keeps it from reading the environment of the process. @throws Error */
export function proxyOptions(environment: Environment): ProxyOptions {
  const exempt = variableOf("NO_PROXY", environment);
  return {
    httpProxy: proxyUrl("HTTP_PROXY", environment),
    httpsProxy: proxyUrl("HTTPS_PROXY", environment),
    noProxy: exempt === undefined ? "" : (environment[exempt] ?? ""),
  };
}

/** Its message names the variable. */
export class ProxyUrlError extends Error {}

function proxyUrl(name: string, environment: Environment): string {
  const variable = variableOf(name, environment);
  if (variable === undefined) return "";
  const value = environment[variable] ?? "";
  const url = value.includes("://") ? value : `http://${value}`;
  if (URL.canParse(url) && /^(https?|socks5?):/i.test(url)) return url;
  // The value may have a password.
  throw new ProxyUrlError(`${variable} is not the URL of a proxy; write it as http://HOST:PORT`);
}

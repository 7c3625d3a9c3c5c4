/** A balancer gives each connection to another member, also to one that has just died or that hangs. */
import { asEtcdError, type EtcdError } from "../cluster.ts";
import type { Session } from "./session.ts";

/** More than the members that a cluster of seven can lose, twice over. */
const mostDials = 7;
/** Milliseconds without an answer after which another connection is opened beside the waiting ones. */
const patienceMs = 1_000;
/** How a balancer passes on the failure of the member that it has chosen. */
const failuresOfOneMember: readonly unknown[] = ["ECONNRESET", "ECONNREFUSED", "EPIPE", "EHOSTUNREACH"];

const deservesAnotherDial = ({ cause }: EtcdError): boolean =>
  cause instanceof Error && "code" in cause && failuresOfOneMember.includes(cause.code);

/**
 * Dials until one connection is answered. It takes no longer than one dial that times out.
 * @param dial ends when its signal is aborted
 * @throws EtcdError of the dial that has failed last
 */
export function firstSession(dial: (signal: AbortSignal) => Promise<Session>, closing: AbortSignal): Promise<Session> {
  return new Promise((resolve, reject) => {
    const losers = new AbortController();
    let dials = 0;
    let waiting = 0;
    const impatience = setInterval(dialAgain, patienceMs);
    const abort = (): void => losers.abort();
    closing.addEventListener("abort", abort);
    if (closing.aborted) abort();

    function end(): void {
      clearInterval(impatience);
      closing.removeEventListener("abort", abort);
      abort();
    }
    function answered(session: Session): void {
      if (losers.signal.aborted) session.close();
      end();
      resolve(session);
    }
    function failed(error: unknown): void {
      waiting -= 1;
      const mayGoOn = !losers.signal.aborted && deservesAnotherDial(asEtcdError(error));
      if (mayGoOn) dialAgain();
      if (mayGoOn && waiting > 0) return;
      end();
      reject(error);
    }
    function dialAgain(): void {
      if (dials === mostDials) return;
      dials += 1;
      waiting += 1;
      dial(losers.signal).then(answered, failed).catch(reject);
    }
    dialAgain();
  });
}

/** The cluster `trial` as the page of `quorate serve` gets it. */
import { ask, tokenIn } from "../web/served.ts";

export interface ServedState {
  readonly fileProblems: readonly object[];
  readonly members: readonly { readonly name: string }[];
  readonly incidents?: readonly { readonly id: string; readonly ended?: number; readonly entries: object[] }[];
  readonly healing?: { readonly actionsToday: number; readonly paused?: object };
}

export async function servedState(url: string, folder: string): Promise<ServedState | undefined> {
  const { text } = await ask(`${url}/api/events/trial`, { token: tokenIn(folder, "viewer") });
  return (JSON.parse(text) as { cluster?: ServedState }).cluster;
}

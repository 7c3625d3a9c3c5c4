/** Follows server-sent events. It uses fetch, because EventSource cannot send the session in a header. */
import { useEffect, useState } from "preact/hooks";
import type { Update } from "../web/protocol.ts";
import { request } from "./api.ts";
import { setServerTime } from "./format.ts";

export interface Live extends Partial<Update> {
  /** The connection is lost, so the values are as old as `now`. */
  readonly lost?: boolean;
  /** The tab is or was hidden, and no event has come since. The old values stay, so that an open dialog does. */
  readonly isAsleep?: boolean;
}

/** The server sends an event every five seconds at least. */
const silenceMs = 15_000;
const retryMs = 2_000;

/** The newest value of each part; nothing older is kept. @param path undefined: do not connect */
export function useLive(path: string | undefined): Live {
  const [live, setLive] = useState<Live & { readonly path?: string }>({});
  // A browser has six connections per server, which hidden tabs must not use up.
  const { hidden } = document;
  useEffect(() => {
    if (path === undefined) return setLive({});
    if (hidden) return setLive((old) => ({ ...old, isAsleep: true }));
    const { signal, abort } = abortable();
    const merge = (news: Live): void => {
      if (!signal.aborted)
        setLive((old) => ({ ...(old.path === path ? old : { user: old.user }), ...news, isAsleep: false, path }));
    };
    void (async () => {
      while (!signal.aborted) {
        await follow(path, signal, (update) => merge({ ...update, lost: false })).catch(() => undefined);
        merge({ lost: true });
        await new Promise((resolve) => setTimeout(resolve, retryMs));
      }
    })();
    return abort;
  }, [path, hidden]);
  return live.path === path ? live : { user: live.user };
}

function abortable(): { signal: AbortSignal; abort: () => void } {
  const controller = new AbortController();
  return { signal: controller.signal, abort: () => controller.abort() };
}

async function follow(path: string, signal: AbortSignal, show: (update: Update) => void): Promise<void> {
  const silence = abortable();
  let timer = setTimeout(silence.abort, silenceMs);
  const { ok, body } = await request(path, { signal: AbortSignal.any([signal, silence.signal]) });
  if (!ok || body === null) return;
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    clearTimeout(timer);
    timer = setTimeout(silence.abort, silenceMs);
    const events = `${rest}${chunk.value}`.split("\n\n");
    rest = events.pop() ?? "";
    for (const event of events) {
      const update = JSON.parse(event.slice("data: ".length)) as Update;
      setServerTime(update.now);
      show(update);
    }
  }
}

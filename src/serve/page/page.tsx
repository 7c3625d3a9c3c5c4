/**
 * The frame of every view, and the choice of the view. The page keeps no state of its own: each event replaces a part
 * of what it shows, so it neither grows nor has to catch up after a lost connection.
 */
import { useEffect } from "preact/hooks";
import type { Refusal } from "../web/protocol.ts";
import { isSignedIn } from "./api.ts";
import { date } from "./format.ts";
import { useLive, type Live } from "./live.ts";
import { Header } from "./parts/header.tsx";
import { currentRoute, linkTo, pathOf } from "./route.ts";
import { Audit } from "./views/audit.tsx";
import { Cluster } from "./views/cluster.tsx";
import { Fleet, worstFirst } from "./views/fleet.tsx";
import { SignIn } from "./views/sign-in.tsx";
import { language, t } from "./words.ts";

export function Page({ refusal }: { refusal: Refusal | undefined }) {
  const [, id, tab, item] = currentRoute();
  const subject = [id, tab === "runs" ? item : undefined].filter((part) => part !== undefined);
  const live = useLive(isSignedIn() ? pathOf("events", ...subject) : undefined);
  const health = live.lost ? "unknown" : (live.cluster ?? worstFirst(live.fleet ?? [])[0])?.health;
  const title = [id, !live.isAsleep && health && t(health), "quorate"].filter(Boolean).join(" · ");
  useEffect(() => void (document.title = title), [title]);
  return (
    <>
      <Header user={live.user} />
      {live.lost && (
        <p class="offline" role="alert">
          {t("No connection to quorate serve; trying again.")}{" "}
          {live.now !== undefined && t("This is the state of {0}.", date(live.now))}
        </p>
      )}
      <main tabIndex={-1} class={live.lost || live.isAsleep ? "outdated" : ""}>
        {isSignedIn() ? <View live={live} /> : <SignIn refusal={refusal} />}
      </main>
      {language() === "ja" && (
        <footer class="dim">{t("Causes, steps and the server's messages are in English.")}</footer>
      )}
    </>
  );
}

function View({ live }: { live: Live }) {
  const [view, id, tab, item] = currentRoute();
  if (view === "audit") return <Audit />;
  if (view === undefined && live.fleet?.length === 1) return <OnlyCluster id={live.fleet[0]!.id} />;
  if (live.fleet) return <Fleet rows={live.fleet} />;
  if (live.cluster) return <Cluster key={id} {...{ live, tab, item }} cluster={live.cluster} />;
  return live.cluster === null ? <h1>{t("Not found")}</h1> : <p class="dim">{t("Loading…")}</p>;
}

/** Replaces the address, so that the browser's Back does not lead here again. */
function OnlyCluster({ id }: { id: string }) {
  useEffect(() => {
    if (currentRoute().length === 0) location.replace(linkTo(id));
  });
  return <p class="dim">{t("Loading…")}</p>;
}

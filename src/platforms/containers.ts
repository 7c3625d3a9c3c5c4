/** What the platforms share whose members are containers or pods. */
import type { Platform } from "./platform.ts";

/** Its owner's files have the settings. quorate stops and starts the containers, and moves data on their volumes. */
export const ofContainers = (platform: Platform): Platform => ({
  ...platform,
  keeps: ["versions", "settings", "certificates", "nodes"],
  plans: "containers",
  restartsWithoutData: true,
});

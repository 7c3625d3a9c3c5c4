import type { Activity } from "../../data/keys/usage/activity.js";
import { demandClient } from "../connect/ask-health.js";
import { watchActivity, type ActivityChoice } from "./watch-activity.js";
import type { Context } from "../connect/context.js";

export type ActivityOptions = ActivityChoice;

/** Watch the running cluster for some time: writes by prefix, key and Kubernetes' writer, and requests by method. */
export function activity(context: Context, options: ActivityOptions): Promise<Activity> {
  return context.inConnection(async (connection, world) => {
    await demandClient(connection, world);
    return watchActivity(connection, world, options);
  });
}

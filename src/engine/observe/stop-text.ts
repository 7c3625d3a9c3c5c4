/** Why a member is down after `quorate stop MEMBER`, in the same words for `status`, doctor, alerts and the page. */
import { adviceWord } from "../../base/errors/advice.ts";
import type { RequestedStop } from "./requested-stop.ts";

export const stopText = (member: string, { by, at }: RequestedStop): string =>
  `${member} was stopped by ${by} at ${at.replace(/\.\d+Z$/, "Z")} with \`quorate stop ${adviceWord(member)}\``;

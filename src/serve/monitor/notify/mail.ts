import type { Notification } from "../memory.ts";
import { causeLines } from "./cause-lines.ts";

/** A message for sendmail. The subject has only printable ASCII, so that text of a host cannot add a header. */
export const mailText = (notification: Notification, to: readonly string[], sender: string | undefined): string =>
  [
    ...(sender === undefined ? [] : [`From: ${sender}`]),
    `To: ${to.join(", ")}`,
    `Subject: ${notification.text.replace(/[^ -~]/g, "?").slice(0, 160)}`,
    "Auto-Submitted: auto-generated",
    "MIME-Version: 1.0",
    "Content-Type: text/plain; charset=utf-8",
    "Content-Transfer-Encoding: 8bit",
    "",
    notification.text,
    ...causeLines(notification),
    "",
    `Since: ${notification.since}`,
    notification.status === "firing" ? `Next:  ${notification.next}` : `Until: ${notification.at}`,
    "",
    `Sent from ${notification.from}.`,
    "",
  ].join("\n");

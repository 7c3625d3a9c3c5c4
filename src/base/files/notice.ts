/** The line by which quorate recognizes a file that it has exported or delivered. */

export const notice = "Written by quorate export, which replaces this file while it has this line.";

export const hasNotice = (text: string): boolean => text.includes(notice);

/** `quorate explain CODE`: what an error code means and what to do about it. */
import { catalogue } from "../../base/errors/catalogue.ts";
import { hanging } from "../../render/wrap.ts";
import { explain } from "../../jobs/explain/explain.ts";
import { exit } from "../session.ts";
import { examples, type Verb } from "../verb.ts";
import { manualLines } from "../../render/manual-text.ts";

export const verb: Verb = {
  declare(command) {
    command.argument("[code]", "the code at the right of an error's first line; without it, all codes are listed");
    examples(command, [
      ["quorate explain E_DATA_FOREIGN", "what happened, why, and what to do"],
      ["quorate explain", "every code with its title"],
    ]);
  },

  async run(session, [asked]) {
    if (asked === undefined) {
      const codes = Object.entries(catalogue).map(([code, { title }]) => ({ code, title }));
      const width = Math.max(...codes.map(({ code }) => code.length));
      session.answer({ codes });
      session.print(
        ...codes.flatMap(({ code, title }) => hanging(`${code.padEnd(width)}  `, title, session.layout.width)),
      );
      return exit.done;
    }
    const { code, title, next, text } = explain(asked);
    session.answer({ code, title, next, text });
    const { style, width } = session.layout;
    session.print(...hanging(`${style.bold(code)}: `, title, width), "", ...manualLines(text, width));
    return exit.done;
  },
};

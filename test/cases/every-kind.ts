import type { Kind, Named } from "./kind.ts";
import { doctor } from "./kinds/doctor.ts";
import { edits } from "./kinds/edits.ts";
import { layouts } from "./kinds/layouts.ts";
import { lives, teamLives } from "./kinds/lives.ts";
import { mistakes } from "./kinds/mistakes.ts";
import { places } from "./kinds/places.ts";
import { repairs } from "./kinds/repairs.ts";
import { rescue } from "./kinds/rescue.ts";
import { losses, verdicts } from "./kinds/truth.ts";

export const everyKind: readonly Kind<Named>[] = [
  doctor,
  edits,
  layouts,
  lives,
  losses,
  mistakes,
  places,
  repairs,
  rescue,
  teamLives,
  verdicts,
];

import * as fc from "fast-check";
import { xorshift128plus } from "pure-rand/generator/xorshift128plus";

/** The first values of a seed, without a bias towards small ones. Unlike `fc.sample`, it returns them at once. */
export function draw<T>(arbitrary: fc.Arbitrary<T>, seed: number, count: number): T[] {
  const source = xorshift128plus(seed);
  return Array.from({ length: count }, () => {
    source.jump();
    return arbitrary.generate(new fc.Random(source), undefined).value;
  });
}

/* A builder that draws random numbers describes many systems, so one of them must not stand for all. */
import alea from 'seedrandom/lib/alea.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import {
  getSourceKind,
  restoreSources,
  watchSources,
  wrapSources,
} from '../../util/side-effects/nondeterminism.js';
import { specifications } from '../built-ins/specification.js';
import { tryInNode } from '../closures/try-in-node.js';

/** The keys of some draws from which to learn what a builder does in general. They do not depend on the seed. */
export const EXAMPLE_DRAWS = Array.from({ length: 32 }, (_, i) => `example ${i}`);

/**
 * Calls a builder with `Math.random` seeded by `key`, and says whether it has called that.
 *
 * @throws ArgumentError if it calls a source that cannot be seeded
 */
export function buildSeeded<Built>(build: () => Built, key = ''): { built: Built; isDrawn: boolean } {
  const { random } = Math;
  let isDrawn = false;
  let generator: (() => number) | undefined;
  // Fails under --frozen-intrinsics.
  Reflect.set(Math, 'random', () => {
    isDrawn = true;
    generator ??= alea(key);
    return generator();
  });
  const mark = wrapSources();
  try {
    const built = watchSources(build, ({ path }) => {
      if (path !== 'Math.random' && getSourceKind(path) === 'random') refuseSource(`${path}()`);
    });
    return { built, isDrawn };
  } finally {
    restoreSources(mark);
    Reflect.set(Math, 'random', random);
  }
}

/** Refuses a builder with a generator of its own, or an alias of a built-in one, whose calls cannot be watched. */
export function checkBuilder(build: unknown): void {
  if (typeof build !== 'function' || specifications.has(build)) return;
  const found = tryInNode((load) =>
    runMuted(() => load('findGenerator').findGenerator([build], build, new Map())),
  );
  if (found?.kind === 'random') refuseSource(found.description.split('. ')[0] as string);
}

function refuseSource(source: string): never {
  throw new ArgumentError(
    `Your function builds its system with ${source}. Write Math.random() in full instead, and call compare(build, grid), which seeds it for each trial. To use one draw in all trials, make it before the function.`,
  );
}

export const ONE_DRAW =
  'Your function calls Math.random(), but this call needs one system for each point. To average over the draws, call compare(build, grid) without `traitors`. To use one draw, make it before the function.';

/** Calls a builder whose system serves all trials of a point. */
export function buildOnce<Built>(build: () => Built): Built {
  const { built, isDrawn } = buildSeeded(build);
  if (isDrawn) throw new ArgumentError(ONE_DRAW);
  return built;
}

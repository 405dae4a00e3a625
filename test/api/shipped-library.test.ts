// @module-tag quick
import { expect, inject, test } from 'vitest';
import * as shipped from '../../dist/index.js';
import { isBuilt } from '../../scripts/lib/build-inputs.mjs';
import { places } from '../../scripts/lib/paths.mjs';
import { system } from '../../src/model/system.js';

test('a test that imports from src gets the shipped library, built from the present sources', {
  tags: ['build'],
}, () => {
  expect(system).toBe(shipped.system);
  expect(isBuilt(places.root, 'quorumlab')).toBe(true);
});

test('a stack trace names the source in watch mode, and otherwise the build', () => {
  const place = inject('isWatching') ? /src.model.system\.ts:\d+/ : /dist.*\.js:\d+/;
  const stack = expect.stringMatching(place);
  expect(() => system({ nodes: 0, role: shipped.ownBit })).toThrow(expect.objectContaining({ stack }));
});

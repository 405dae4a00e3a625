// @module-tag quick
import { expect, test } from 'vitest';
import * as shipped from '../../dist/index.js';
import { isBuilt } from '../../scripts/lib/build-inputs.mjs';
import { places } from '../../scripts/lib/paths.mjs';
import { system } from '../../src/model/system.js';

test('a test that imports from src gets the shipped library, built from the present sources', () => {
  expect(system).toBe(shipped.system);
  expect(isBuilt(places.root, 'quorumlab')).toBe(true);
});

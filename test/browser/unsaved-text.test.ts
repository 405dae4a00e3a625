/** The browser's store of unsaved text, without a browser. */
// @module-tag quick
import { expect, onTestFinished, test, vi } from 'vitest';
import { extractChanges, findCommonBase, UnsavedTextStore } from '../../jupyterlab/unsaved-text.js';

/** Provides a `localStorage` that refuses values of more than `limit` characters. */
function provideStorage(limit: number): void {
  const storage = Object.create({
    setItem(key: string, value: string) {
      if (value.length > limit) throw new DOMException('', 'QuotaExceededError');
      storage[key] = value;
    },
  });
  vi.stubGlobal('localStorage', storage);
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => {
    vi.unstubAllGlobals();
    warn.mockRestore();
  });
}

const createNotebook = (source: string, more: object = {}) => ({
  cells: [{ id: 'answer', cell_type: 'markdown', source, metadata: {}, ...more }],
  metadata: {},
});

function keepAnswer(more: object = {}): UnsavedTextStore {
  const store = new UnsavedTextStore('/user/ann/', '~/course');
  const changes = extractChanges(createNotebook('my answer', more), createNotebook(''), undefined);
  store.write(store.createKey(), { path: 'sheet.ipynb', isClosed: true, changes, removals: [] });
  return store;
}

test('another user of a hub, or another clone on the same port, finds no unsaved text', () => {
  provideStorage(1000);
  expect(keepAnswer().list()).toHaveLength(1);
  expect(new UnsavedTextStore('/user/bob/', '~/course').list()).toEqual([]);
  expect(new UnsavedTextStore('/user/ann/', '~/other').list()).toEqual([]);
});

test('the text is kept although its image does not fit, and is not trusted', () => {
  provideStorage(1000);
  const attachments = { 'plot.png': { 'image/png': 'A'.repeat(2000) } };
  const kept = keepAnswer({ attachments, metadata: { trusted: true } }).list();
  expect(kept.map(([, { changes }]) => changes?.notebook)).toEqual([createNotebook('my answer')]);
  expect(JSON.stringify(kept)).not.toContain('trusted');
});

test('a full storage causes no error', () => {
  provideStorage(0);
  expect(keepAnswer().list()).toEqual([]);
});

test('unsaved text does not fit another notebook of the same name', () => {
  const changes = extractChanges(createNotebook('my answer'), createNotebook(''), undefined)!;
  expect(findCommonBase(changes, createNotebook(''))).toBe(changes.base);
  expect(findCommonBase(changes, createNotebook('', { id: 'other' }))).toBeUndefined();
});

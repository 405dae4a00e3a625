import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test('docs/contributing/dependencies.md lists exactly the npm packages that the project depends on', () => {
  const folders: string[] = [
    '.',
    'scripts/wasm',
    'web/reading',
    ...JSON.parse(read('package.json')).workspaces,
  ];
  const used = folders.flatMap((folder) => {
    const { dependencies, devDependencies } = JSON.parse(read(`${folder}/package.json`));
    return Object.keys({ ...dependencies, ...devDependencies }).filter((name) => !name.startsWith('@types/'));
  });
  const [section = ''] = read('docs/contributing/dependencies.md').split("## Other projects' internals");
  const firstColumn = section.match(/^\|[^|]*/gm) ?? [];
  const listed = [...firstColumn.join().matchAll(/`([^`]+)`/g)].map(([, name]) => name);
  expect(new Set(listed)).toEqual(new Set(used));
});

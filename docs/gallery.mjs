#!/usr/bin/env node
// Regenerates docs/gallery/ by running the examples of figures.md, which save their own pictures.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const page = readFileSync(new URL('figures.md', import.meta.url), 'utf8');
const code = [...page.matchAll(/^```ts\r?\n(.*?)^```/gms)].map(([, block]) => block).join('\n');
// Imports are resolved from the root, before the script changes its directory.
const input = `process.chdir('docs');\n${code}`;
execFileSync(process.execPath, ['--input-type=module'], { cwd: new URL('..', import.meta.url), input });

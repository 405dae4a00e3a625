#!/usr/bin/env node
/**
 * The `quorumlab-kernel` command: installs the kernel, builds its snapshot, or runs it. Most imports are dynamic, so
 * that an old Node reaches the version check.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import type { ParseArgsConfig } from 'node:util';

const manifest = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')) as {
  readonly engines: { readonly node: string };
};
const needed = manifest.engines.node.replace('>=', '');
if (parseVersion(process.versions.node) < parseVersion(needed)) {
  fail(
    `quorumlab-kernel needs Node ${needed} or later; this is ${process.versions.node}, in ${process.execPath}. ` +
      'Upgrade Node, or install the kernel as a Python wheel, which includes Node (see docs/administration/jupyter.md).',
  );
}
const [command, ...rest] = process.argv.slice(2);
if (command === 'install') {
  const { install } = await import('./install-kernelspec.js');
  const usage = 'quorumlab-kernel install [--prefix <Python environment>]';
  const { prefix } = await parseOptions({ prefix: { type: 'string' } }, usage);
  try {
    console.log(
      `Installed the TypeScript kernel in ${await install(prefix?.replace(/^~(?=[/\\]|$)/, homedir))}`,
    );
  } catch (error) {
    fail(`Could not install the kernel: ${(error as Error).message}`);
  }
} else if (command === 'snapshot') {
  const { buildSnapshot } = await import('./snapshot/build-snapshot.js');
  const usage = 'quorumlab-kernel snapshot [--package <folder> …]';
  const { package: packages = [] } = await parseOptions(
    { package: { type: 'string', multiple: true } },
    usage,
  );
  try {
    await buildSnapshot(packages);
  } catch (error) {
    fail(`Could not build the snapshot, so the kernel will start more slowly: ${(error as Error).message}`);
  }
} else {
  const problem = (await import('./util/address-limit.js')).findAddressLimitProblem();
  if (problem !== undefined) fail(problem);
  const { isRelaunched, relaunchWithNodeOptions } = await import('./relaunch.js');
  if (isRelaunched()) createRequire(import.meta.url)('./start.cjs');
  else relaunchWithNodeOptions();
}

async function parseOptions<const Options extends NonNullable<ParseArgsConfig['options']>>(
  options: Options,
  usage: string,
) {
  const { parseArgs } = await import('node:util');
  try {
    return parseArgs({ args: rest, options }).values;
  } catch (error) {
    fail(`${(error as Error).message} Usage: ${usage}.`);
  }
}

/** Converts a version to a number that can be compared. */
function parseVersion(version: string): number {
  return version.split('.').reduce((sum, part) => sum * 1000 + Number.parseInt(part, 10), 0);
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}

/** Starts kernels that have traits of Windows on any system. */
import { spawn } from 'node:child_process';
import { expect } from 'vitest';
import { Client, type StartOptions } from '../support/kernel-client.js';

/** Code that runs before the kernel does. */
export const CRLF = "Object.defineProperty(process.getBuiltinModule('node:os'), 'EOL', { value: '\\r\\n' });";
export const NO_EXECVE = 'delete process.execve;';

interface TraitOptions extends Omit<StartOptions, 'start'> {
  /** The path of another Node. */
  readonly node?: string;
}

export function startKernelWith(traits: readonly string[], options: TraitOptions = {}): Promise<Client> {
  const preload = `data:text/javascript,${encodeURIComponent(traits.join('\n'))}`;
  return Client.start({
    ...options,
    start: (node, args, spawnOptions) =>
      spawn(options.node ?? node, ['--import', preload, ...args], spawnOptions),
  });
}

/** Runs a cell that must succeed, and returns its value as text. */
export async function evaluate(kernel: Client, code: string): Promise<string> {
  const { reply, outputs } = await kernel.run(code);
  expect(reply).toMatchObject({ status: 'ok' });
  return outputs.at(-1)?.content.data['text/plain'];
}

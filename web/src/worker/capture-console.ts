/** What cells write to the console stands under them, as Node writes it. */
import { format, inspect } from 'node-inspect-extracted';
import { currentOutput } from '../../../kernel/src/output/capture-streams.js';
import type { StreamName } from '../../../kernel/src/output/output-queue.js';

const STREAMS: Readonly<Record<string, StreamName>> = {
  ...{ log: 'stdout', info: 'stdout', debug: 'stdout' },
  ...{ warn: 'stderr', error: 'stderr' },
};

export function captureConsole(): void {
  const console = globalThis.console as unknown as Record<string, (...values: unknown[]) => void>;
  const put = (name: string, stream: StreamName, text: (...values: unknown[]) => string): void => {
    const own = console[name]?.bind(console);
    console[name] = (...values) => {
      const output = currentOutput();
      if (output) output.write(stream, `${text(...values)}\n`);
      else own?.(...values);
    };
  };
  for (const [name, stream] of Object.entries(STREAMS)) put(name, stream, format);
  put('dir', 'stdout', (value, options) => inspect(value, options as object));
}

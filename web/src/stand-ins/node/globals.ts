/** Node globals that the bundler injects into the sources. Cells do not see them. */
import * as fs from './fs.js';

const { warn } = globalThis.console;

export const process = {
  getBuiltinModule: (name: string): unknown => (name === 'node:fs' ? fs : undefined),
  /** The kernel's own log. */
  stderr: { write: (text: string): void => warn(text) },
  version: '',
};

/** Only what is needed to display images. */
export const Buffer = {
  from: (bytes: Uint8Array) => ({
    toString(encoding: 'base64' | 'latin1'): string {
      let text = '';
      for (const byte of bytes) text += String.fromCharCode(byte);
      return encoding === 'base64' ? btoa(text) : text;
    },
  }),
};

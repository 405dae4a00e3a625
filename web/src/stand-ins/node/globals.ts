/** What the sources take for granted in Node. They find it under these names; cells do not. */
import * as fs from './fs.js';

const { warn } = globalThis.console;

export const process = {
  getBuiltinModule: (name: string): unknown => (name === 'node:fs' ? fs : undefined),
  /** The kernel's own log. */
  stderr: { write: (text: string): void => warn(text) },
  version: '',
};

/** As far as pictures are shown. */
export const Buffer = {
  from: (bytes: Uint8Array) => ({
    toString(encoding: 'base64' | 'latin1'): string {
      let text = '';
      for (const byte of bytes) text += String.fromCharCode(byte);
      return encoding === 'base64' ? btoa(text) : text;
    },
  }),
};

/** Node globals that the bundler injects into the sources. Cells do not see them. */

/** The kernel's worker adds its own, because whatever this file imports ends up in every bundle. */
export const builtinStandIns = new Map<string, unknown>();

const { warn } = globalThis.console;

export const process = {
  getBuiltinModule: (name: string): unknown => builtinStandIns.get(name),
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

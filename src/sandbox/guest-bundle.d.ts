/** The code of `guest/`, bundled by the build. It runs in the sandbox before any untrusted code. */
export const code: string;

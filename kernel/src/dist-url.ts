/** `file` in the folder of the built kernel. Where modules are joined, `import.meta.url` does not say where one was. */
export const distUrl = (file: string): URL => new URL(file, import.meta.url);

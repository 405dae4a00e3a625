/**
 * Resolves `file` against the kernel's dist folder. Modules in subfolders cannot use `import.meta.url`, because
 * bundling changes it.
 */
export const distUrl = (file: string): URL => new URL(file, import.meta.url);

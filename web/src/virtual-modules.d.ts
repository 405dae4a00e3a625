/** The recorded sweeps of `data/`, by file. */
declare module 'site:data' {
  const files: Readonly<Record<string, string>>;
  export default files;
}

/** The compiler's version. */
declare module 'site:typescript' {
  const version: string;
  export default version;
}

/** The library's declarations, and the language's, by path. */
declare module 'site:declarations' {
  const files: Readonly<Record<string, string>>;
  export default files;
}

declare module 'plotly.js-basic-dist-min' {
  interface Plotly {
    react(node: HTMLElement, plot: object): Promise<unknown>;
    update(node: HTMLElement, traces: object, layout: object): Promise<unknown>;
    toImage(plot: object, options: object): Promise<string>;
  }
  const plotly: Plotly;
  export default plotly;
}

declare module '*.css' {
  const text: string;
  export default text;
}

declare module '*.ttf' {
  /** The file's URL, relative to the importing module. */
  const file: string;
  export default file;
}

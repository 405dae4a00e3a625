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

/** The notebooks of this site, each with a name for what is in it. */
declare module 'site:versions' {
  const versions: Readonly<Record<string, string>>;
  export default versions;
}

/** The library's declarations, and the language's, by path. */
declare module 'site:declarations' {
  const files: Readonly<Record<string, string>>;
  export default files;
}

declare module 'plotly.js-basic-dist-min' {
  interface Plotly {
    react(node: HTMLElement, plot: object): Promise<unknown>;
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
  /** Its address, seen from the module that imports it. */
  const file: string;
  export default file;
}

/** The letters of the figures' font that they are written with. */
declare module 'site:font' {
  const file: string;
  export default file;
}

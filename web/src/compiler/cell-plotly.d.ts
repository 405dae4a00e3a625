/** Loose types for the stand-in of Plotly, whose own declarations take almost 2 MB. `Figure` checks the traces when a cell runs. */
declare module 'plotly.js-dist-min' {
  // biome-ignore lint/suspicious/noExplicitAny: a cell may read any attribute that it has set.
  type Unchecked = any;

  namespace Plotly {
    type Data = Record<string, Unchecked>;
    type Layout = Record<string, Unchecked>;
    type Config = Record<string, Unchecked>;

    function newPlot(root: unknown, data: object, layout?: object, config?: object): Promise<Unchecked>;

    // These throw an error that says what to write instead.
    const addFrames: Unchecked, addTraces: Unchecked, animate: Unchecked, deleteFrames: Unchecked;
    const deleteTraces: Unchecked, downloadImage: Unchecked, extendTraces: Unchecked, moveTraces: Unchecked;
    const prependTraces: Unchecked, purge: Unchecked, react: Unchecked, redraw: Unchecked;
    const relayout: Unchecked, restyle: Unchecked, toImage: Unchecked, update: Unchecked;
  }
  export = Plotly;
}

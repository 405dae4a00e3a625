/** Types for seedrandom's Alea module, imported directly to keep the other generators out of browser bundles. */
declare module 'seedrandom/lib/alea.js' {
  import seedrandom from 'seedrandom';

  const alea: typeof seedrandom.alea;
  export default alea;
}

// Prints the example's SVG.
import '../../test/figures/typescript-resolver.mjs';

const { drawn, example } = await import('./render-helpers.ts');
process.stdout.write(await drawn(example()));

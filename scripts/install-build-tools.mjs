// Installs the npm packages that build and run the library alone. build.mjs runs this in a clone that is not set up.
import { UserError } from './lib/errors.mjs';
import { listLibraryDependencies } from './lib/lockfile.mjs';
import { findSystemNpm } from './lib/node-runtime.mjs';
import { places } from './lib/paths.mjs';
import { runPendingSteps } from './lib/setup.mjs';
import { npmStep } from './lib/step-npm.mjs';

try {
  const npm = findSystemNpm();
  if (npm === undefined) throw new UserError('npm was not found.');
  const step = npmStep('npm packages', places, listLibraryDependencies, () => [process.execPath, npm]);
  await runPendingSteps([[step]], places);
} catch (error) {
  if (!(error instanceof UserError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

/* Loads the tests' answers to the stubs. They import sources by their compiled names, which Node does not resolve. */
import { registerHooks } from 'node:module';

const hooks = registerHooks({
  resolve(name, context, next) {
    if (!context.parentURL?.endsWith('/grading/stub-answers.ts')) return next(name, context);
    return next(
      name.includes('/src/') ? name.replace('/src/', '/dist/') : name.replace(/\.js$/, '.ts'),
      context,
    );
  },
});
export const { answerCell } = await import('../test/grading/stub-answers.ts');
hooks.deregister();

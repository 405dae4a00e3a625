/** The merging of notebooks. It is bundled with the kernel's worker, so that the parsers that both need are downloaded once. */
export { describeUpdate, planUpdate } from '../../../dist/updates/plan-update.js';
export { updateTogether } from '../../../dist/updates/update-together.js';

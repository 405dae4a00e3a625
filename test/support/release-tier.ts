/** The release tier repeats a check of CI with more seeds, further cases, larger sizes or other versions of a tool. */

/** The tag of a test, or of a file, that belongs to the release tier as a whole. */
export const RELEASE_TAG = 'release';

/** True by default. `npm test` and `npm test -- ci` turn it off. */
export const runsReleaseTier: boolean = process.env.QUORUMLAB_TEST_RELEASE !== '0';

/** Returns these cases in the release tier, and none in CI: `test.each([3, ...addForRelease(5, 7)])`. */
export const addForRelease = <Case>(...cases: Case[]): Case[] => (runsReleaseTier ? cases : []);

/** Returns the count or size for the tier that is running. */
export const chooseByTier = <Size>(sizes: { ci: Size; release: Size }): Size =>
  runsReleaseTier ? sizes.release : sizes.ci;

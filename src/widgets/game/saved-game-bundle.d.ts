/** The bundle of `page/mount-saved-games.ts`. The build generates this module. */
export const script: string;

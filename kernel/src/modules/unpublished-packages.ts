/** This repository's packages are on no registry: installing one by name would fetch somebody else's code. */

/** The folder of each package in a clone. */
const FOLDERS: ReadonlyMap<string, string> = new Map([
  ['quorumlab', '/path/to/clone'],
  ['quorumlab-export', '/path/to/clone/export'],
  ['quorumlab-kernel', '/path/to/clone/kernel'],
]);

/** Returns lines that explain how to install `name` from a clone, or undefined if it is not one of our packages. */
export function adviseInstallFromClone(name: string): readonly string[] | undefined {
  const own = name.toLowerCase();
  const folder = FOLDERS.get(own);
  if (folder === undefined) return undefined;
  return [
    `'${own}' is not on the npm registry: install it from a clone of the Quorumlab repository.`,
    'In the clone, run: npm run setup',
    `Then, in a cell: %npm install ${folder}`,
  ];
}

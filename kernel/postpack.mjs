// `npm pack` in this folder writes the tarball here, but `npx --package=./FILE` in this folder also looks for it in the
// workspace root. A copy there lets the two commands work together.
import { copyFileSync, existsSync } from 'node:fs';
import { join, relative } from 'node:path';

const { INIT_CWD = '.', npm_package_name: name, npm_package_version: version } = process.env;
const tarball = `${name}-${version}.tgz`;
const isPackedHere = relative(INIT_CWD, '.') === '' && existsSync(tarball);
if (isPackedHere) copyFileSync(tarball, join('..', tarball));

/**
 * The scripts that play stored games. The JupyterLab extension also loads this module in the browser, so
 * scripts/lib/write-jupyter-config.mjs lists all that it imports.
 */
import { css } from './game/game-bundle.js';
import { script } from './game/saved-game-bundle.js';
import * as generals from './generals/generals-bundle.js';
import * as rounds from './rounds/rounds-bundle.js';
import { embedModule, embedScript } from './standalone-html.js';

/** By kind, returns the HTML that follows a game's state. It plays the states of all releases. */
export const gameScripts = {
  saved: (): string => embedScript('saved', { css, script }),
  rounds: (): string => embedModule('rounds', rounds),
  generals: (): string => embedModule('generals', generals),
};

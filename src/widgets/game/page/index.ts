import { storeSnapshots } from '../../page/store-snapshots.js';
import { renderGame } from './render-game.js';

export default { initialize: storeSnapshots, render: renderGame };

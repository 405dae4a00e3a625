/** The kernel as Jupyter starts it. Its second thread begins first: all else is made ready meanwhile. */
import { connection, fail, io, wire } from './bootstrap.js';
import { startKernel } from './start-kernel.js';

startKernel(connection, wire, io).catch((error: Error) => {
  fail(`The kernel could not bind its sockets: ${error.message}`);
});

/** Starts the kernel's second thread. */
require('./protocol/io-thread.js');

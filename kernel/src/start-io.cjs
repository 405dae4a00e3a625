/** The entry point of the I/O thread's bundle. */
require('./protocol/io-thread.js');

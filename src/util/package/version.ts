/** The version of Quorumlab. A constant, because a web page cannot read package.json; a test checks that all manifests agree. */
export const VERSION = '3.1.0';

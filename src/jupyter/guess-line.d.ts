// The build copies this module here, because the library must work without the export package.
export * from '../../export/src/guess-line.js';

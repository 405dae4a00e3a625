/** The detector of encodings, which the kernel downloads only when a cell reads a file. */
export { chardet } from 'jschardet';

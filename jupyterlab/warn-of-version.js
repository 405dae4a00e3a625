/**
 * Reports that a private member, on which a plugin relies, is missing.
 * @param {string} consequence
 */
export function warnOfVersion(consequence) {
  console.warn(`Quorumlab: ${consequence}. Use the version of JupyterLab that requirements.txt names.`);
}

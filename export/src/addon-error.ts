/** The `code` of an error about a native addon. The command line prints such an error without a stack trace. */
export const ADDON_ERROR = 'ERR_QUORUMLAB_ADDON';

/**
 * Explains why a renderer's native addon did not load. The loaders' own errors do not name a missing system library.
 *
 * @param renderer such as "PDF renderer (typst)"
 */
export function createAddonError(renderer: string, cause?: unknown): Error {
  const { platform, arch } = process;
  const reinstall =
    'delete node_modules and install again on this machine, without omitting optional dependencies';
  const advice =
    platform === 'win32'
      ? `Install the Microsoft Visual C++ Redistributable (https://aka.ms/vs/17/release/vc_redist.${arch === 'ia32' ? 'x86' : arch}.exe). If that does not help, ${reinstall}`
      : `To get its binary for ${platform}-${arch}, ${reinstall}`;
  const message = `The ${renderer} could not be loaded. ${advice}. SVG and HTML work without it.`;
  return Object.assign(new Error(message, { cause }), { code: ADDON_ERROR });
}

/**
 * Python code after which `open` behaves as on a Western Windows: file names are Unicode, but text is in cp1252 unless
 * an encoding is given. A Latin-1 locale would not imitate that, because it also changes the encoding of file names.
 */
export const WINDOWS_CODE_PAGE = `
import builtins, io
plain_open = open
def open_in_code_page(file, mode="r", buffering=-1, encoding=None, *arguments, **options):
    if encoding in (None, "locale") and "b" not in mode:
        encoding = "cp1252"
    return plain_open(file, mode, buffering, encoding, *arguments, **options)
builtins.open = io.open = open_in_code_page
`;

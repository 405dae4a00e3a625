const NOTEBOOK_EXTENSION = /\.ipynb[^.]*(\.(txt|json))*$/i;

/** Whether a name promises a notebook: also `a.IPYNB`, `a.ipynb.txt` and `a.ipynb (1)`, but not `a.ipynb.pdf`. */
export const isNotebookName = (name: string): boolean => NOTEBOOK_EXTENSION.test(name);

export const isZipName = (name: string): boolean => /\.zip$/i.test(name);

/** @param isContainer whether it is a folder or zip file, whose name may contain dots, as an email address does */
export const stripExtension = (name: string, isContainer = false): string =>
  isContainer
    ? name.replace(/\.(zip|ipynb)$/i, '')
    : name.replace(isNotebookName(name) ? NOTEBOOK_EXTENSION : /(\.tar)?\.\w{1,8}$/, '');

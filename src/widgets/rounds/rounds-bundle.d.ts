/** The bundled module and style sheet of `page/`. The build generates this module. */
export const esm: string;
export const css: string;

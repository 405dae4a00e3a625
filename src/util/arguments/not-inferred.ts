/** Takes its type from elsewhere, as `NoInfer` does, which the kernel's version of TypeScript lacks. */
export type NotInferred<Type> = [Type][Type extends unknown ? 0 : never];

/** Warns that WebKit's tracking prevention deletes the storage of a site that is not used, and with it the reader's work. */
import type { Application, Notifications } from '../page/jupyterlab.js';
import { getSharedModule } from '../page/shared-modules.js';

/** JupyterLab cuts a notification off after 140 characters. */
const WARNING =
  'This browser may delete your work if you do not use this site for 7 days. Before you leave, save a copy with File > Download.';

/**
 * Recognizes Safari, and the other browsers of an iPhone or iPad, which have its engine. Chromium also claims to be
 * WebKit, but Chrome on iOS calls itself CriOS.
 */
export const isWebKit = (userAgent: string): boolean =>
  userAgent.includes('AppleWebKit/') && !/Chrom(e|ium)\//.test(userAgent);

export async function createStorageWarningPlugin(id: string): Promise<object> {
  const { Notification } = await getSharedModule<Notifications>('@jupyterlab/apputils');
  return {
    id,
    autoStart: true,
    activate({ docRegistry }: Application): void {
      if (!isWebKit(navigator.userAgent)) return;
      let hasWarned = false;
      docRegistry.addWidgetExtension('Notebook', {
        createNew(): void {
          if (!hasWarned) Notification.emit(WARNING, 'warning', { autoClose: false });
          hasWarned = true;
        },
      });
    },
  };
}

import type * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { notifyProgress } from '../ui/notify';

/**
 * The delay before a progress notification, in wall-clock milliseconds. Until then, only the timeline shows that names
 * are loading.
 */
const patience = 2_000;
/** The interval between polls of the loading progress, in wall-clock milliseconds. */
const beat = 500;

/**
 * Shows progress for slow time travel in a large cluster: loading the rest of a moment, which the user may cancel, and
 * switching to another history.
 */
export function tellArrivals({ travel, client }: Pick<App, 'travel' | 'client'>): vscode.Disposable {
  let telling = false;
  const tell = async (progress: vscode.Progress<{ increment?: number }>): Promise<void> => {
    let told = 0;
    while (travel.following) {
      const { way = 0 } = await client.lab.timeline({ limit: 1 });
      if (way * 100 > told) progress.report({ increment: way * 100 - told });
      told = Math.max(told, way * 100);
      await new Promise((done) => setTimeout(done, beat));
    }
  };
  const show = (): void => {
    if (telling || !travel.following) return;
    telling = true;
    const title = t('Showing this moment’s nodes, services and tasks. Loading its names and containers');
    void notifyProgress({ title, cancellable: true }, (progress, signal) => {
      signal.addEventListener('abort', () => travel.stay(t('Loading of names and containers was cancelled.')));
      return tell(progress).catch(() => {});
    }).then(() => {
      telling = false;
    });
  };
  /** The last history switch whose progress was shown. */
  let told: Promise<void> | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const stop = travel.onDidChange(() => {
    clearTimeout(timer);
    if (travel.following) timer = setTimeout(show, patience);
    const { changing } = travel;
    if (changing && changing !== told)
      timer = setTimeout(() => {
        told = changing;
        const title = t('Loading the other history…');
        void notifyProgress({ title }, () => changing);
      }, patience);
  });
  return {
    dispose: () => {
      clearTimeout(timer);
      stop();
    },
  };
}

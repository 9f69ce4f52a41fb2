import type * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { notifyProgress } from '../ui/notify';

/**
 * The delay before a progress notification, in wall-clock milliseconds. Until then, only the timeline shows that the
 * moment is still loading.
 */
const progressDelay = 2_000;
/** The interval between polls of the loading progress, in wall-clock milliseconds. */
const pollInterval = 500;

/**
 * Shows progress when time travel is slow in a large cluster: while a past state loads, which the user may cancel, and
 * while the simulation switches to another history.
 */
export function showTravelProgress({ travel, client }: Pick<App, 'travel' | 'client'>): vscode.Disposable {
  let isShowing = false;
  const reportProgress = async (progress: vscode.Progress<{ increment?: number }>): Promise<void> => {
    let reported = 0;
    while (travel.following) {
      const { way = 0 } = await client.lab.timeline({ limit: 1 });
      if (way * 100 > reported) progress.report({ increment: way * 100 - reported });
      reported = Math.max(reported, way * 100);
      await new Promise((done) => setTimeout(done, pollInterval));
    }
  };
  const show = (): void => {
    if (isShowing || !travel.following) return;
    isShowing = true;
    const title = t('Loading the DNS records and containers of the selected moment');
    void notifyProgress({ title, cancellable: true }, (progress, signal) => {
      signal.addEventListener('abort', () =>
        travel.stopLoading(t('Loading of DNS records and containers was cancelled.')),
      );
      return reportProgress(progress).catch(() => {});
    }).then(() => {
      isShowing = false;
    });
  };
  /** The last history switch whose progress was shown. */
  let reported: Promise<void> | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const stop = travel.onDidChange(() => {
    clearTimeout(timer);
    if (travel.following) timer = setTimeout(show, progressDelay);
    const { changing } = travel;
    if (changing && changing !== reported)
      timer = setTimeout(() => {
        reported = changing;
        const title = t('Loading the selected history of the swarm…');
        void notifyProgress({ title }, () => changing);
      }, progressDelay);
  });
  return {
    dispose: () => {
      clearTimeout(timer);
      stop();
    },
  };
}

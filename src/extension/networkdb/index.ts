import { t } from '../../views/model/l10n';
import { pauseAfterRead, readNetworkDbs } from '../../views/model/network-db';
import type { App } from '../app';
import { commandTarget, registerAll } from '../commands/command';
import { MarkdownPages } from '../documents/pages';
import { networkDbPage } from './model/page';

export function registerNetworkDb(app: App): void {
  const knowledge = (only: string) => readNetworkDbs(app.client, only);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const pages: MarkdownPages = new MarkdownPages(app, 'swarmscope-networkdb', async (only) => {
    const { networks } = app.model.objects;
    const began = Date.now();
    const known = await knowledge(only);

    clearTimeout(timer);
    const delay = pauseAfterRead(Date.now() - began);
    if (!app.model.clock?.paused) timer = setTimeout(() => pages.refresh(), delay);

    return networkDbPage(known, {
      title: only === '' ? t('Compare nodes') : t('NetworkDB of {0}', only),
      now: (await app.client.lab.clock()).now,
      networkName: (id) => networks.get(id)?.Name ?? id,
    });
  });
  const stop = app.model.onDidChange(() => pages.refresh());
  app.context.subscriptions.push(
    { dispose: stop },
    { dispose: () => clearTimeout(timer) },
    app.onDidChangeLab(() => pages.refresh()),
  );

  registerAll(app, [
    {
      id: 'showNetworkDb',
      async run(_app, input) {
        const node = await commandTarget(app, 'node', input);
        if (!node) return undefined;
        await pages.show(t('NetworkDB of {0}', node.name), node.name);
        return knowledge(node.name);
      },
    },
    {
      id: 'compareNodes',
      async run() {
        await pages.show(t('Compare nodes'), '');
        return knowledge('');
      },
    },
  ]);
}

import { t } from '../../views/model/l10n';
import { byName } from '../../views/model/rows/rows';
import type { App } from '../app';
import { commandTarget, registerAll } from '../commands/command';
import { MarkdownPages } from '../documents/pages';
import { networkDbPage } from './model/page';
import type { NodeDatabase } from './model/read';

/** The wall milliseconds between two reads, and how many times longer than a read the pause is at least. */
const shortestInterval = 2_000;
const restPerRead = 10;

export function registerNetworkDb(app: App): void {
  const read = async (node: string, off = false): Promise<NodeDatabase> =>
    off ? { node, entries: [], failed: [], off } : ((await app.client.lab.networkdb(node)) as NodeDatabase);

  /** Reads the NetworkDB of one node, or of all swarm nodes if `only` is empty. */
  const knowledge = async (only: string): Promise<NodeDatabase[]> => {
    const machines = await app.client.lab.nodes();
    const chosen = machines
      .filter(({ Hostname, ID }) => (only === '' ? ID !== undefined : Hostname === only))
      .sort((a, b) => byName(a.Hostname, b.Hostname));
    return Promise.all(chosen.map(({ Hostname, power }) => read(Hostname, power === 'off')));
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  const pages: MarkdownPages = new MarkdownPages(app, 'swarmscope-networkdb', async (only) => {
    const { networks } = app.model.objects;
    const began = Date.now();
    const known = await knowledge(only);

    // Gossip has no events, so an open page reads the nodes again. In a large swarm, it does that less often.
    clearTimeout(timer);
    const delay = Math.max(shortestInterval, restPerRead * (Date.now() - began));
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

import { readCluster } from '../../stack/snapshot/read-swarm';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { copiedFrom } from '../cluster/copy-mark';
import { timers } from '../cluster/simulation';
import { trials } from '../thread/trials';
import { returnButton } from '../timeline/undo';
import { notifyWithButtons } from '../ui/buttons';
import { notifyProgress } from '../ui/notify';
import type { Command, CommandInput } from './command';

/** Replaces the simulation with a simulated copy of the real swarm. The old simulation is kept as a history branch. */
async function openCopy(
  app: App,
  input: CommandInput,
): Promise<{ name: string; doubts: readonly string[] } | undefined> {
  const name = app.real;
  if (name === undefined) throw new Error(t('Connect to a real swarm first, to open a copy of it.'));
  const title = t('Creating a simulated copy of {0}. The real swarm isn’t changed.', name);
  const copy = await notifyProgress({ title, cancellable: true }, async (_, signal) => {
    const cluster = await readCluster(app.client);
    const made = await trials.run('copySwarm', { cluster, host: timers, signal });
    return signal.aborted ? undefined : made;
  });
  if (!copy) return undefined;
  await app.disconnect();
  const replaced = await app.loadSwarm(copy.lines.join('\n'), name);
  const [first] = await app.client.nodes.list();
  if (first) await copiedFrom.remember(app, name, first.ID);
  app.model.redraw();
  const { doubts } = copy;
  for (const doubt of doubts) app.log.warn(doubt);
  if (input.form) return { name, doubts };
  const text =
    doubts.length === 0
      ? t('This is a simulated copy of {0}. Whatever you do here, the real swarm stays as it is.', name)
      : t(
          'This is a simulated copy of {0}. The log lists the parts that couldn’t be copied ({1}).',
          name,
          doubts.length,
        );
  notifyWithButtons(app.log, 'information', text, [returnButton(app, replaced)]);
  return { name, doubts };
}

export const copyCommands: readonly Command[] = [{ id: 'openTwin', run: openCopy }];

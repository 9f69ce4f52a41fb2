// On the simulated swarm, a command asks before it costs data.
import { expect, it, vi } from 'vitest';
import { listServices } from '../testing/claims';
import { openWindow, wait } from '../testing/editor-window';
import { editor } from '../testing/fake-editor';

vi.mock('vscode', async () => ({ ...(await import('../testing/fake-editor')), l10n: {} }));
vi.mock('../../client/background/open', () => import('../testing/in-thread'));
vi.mock('../wizard/quick-input', () => import('../testing/typed-answers'));
vi.mock('../thread/trials', () => import('../thread/trials.web'));
vi.mock('../doctor/after-change', () => ({ harmAfterChange: async () => '' }));
vi.mock('../ui/webview-page', () => ({ showPage() {} }));

/** Runs a database with only its image's volume, and a web server, both on swarm-1. The user declines each question. */
async function openCrowded() {
  const window = await openWindow();
  const setOthers = (state: string) => `for n in 2 3; do docker node update --availability ${state} swarm-$n; done`;
  await window.type(setOthers('drain'));
  await window.type('docker service create --name db -e POSTGRES_PASSWORD=x postgres:17');
  await window.type('docker service create --name web nginx:1.27');
  await window.type(setOthers('active'));
  await wait(1_000);

  editor.dialogs = [];
  editor.acceptsDialogs = false;
  const listUpdated = async () =>
    listServices(await window.cluster()).flatMap(({ Spec, PreviousSpec }) => (PreviousSpec ? Spec.Name : []));
  return { window, listUpdated };
}

it('Rebalance Tasks moves the service without data', async () => {
  const { window, listUpdated } = await openCrowded();
  await window.run('rebalanceTasks');
  expect([await listUpdated(), editor.dialogs]).toEqual([['web'], []]);
});

it('a restart and a drain ask about the data, and a restart of another service doesn’t', async () => {
  const { window, listUpdated } = await openCrowded();
  await window.run('restartService', { picks: ['db'] });
  await window.run('drainNode', { picks: ['swarm-1'] });
  await window.run('restartService', { picks: ['web'] });

  const aboutData = expect.stringMatching(/db.*\/var\/lib\/postgresql\/data|\/var\/lib\/postgresql\/data.*db/s);
  expect([await listUpdated(), editor.dialogs]).toEqual([['web'], [aboutData, aboutData]]);
});

import * as vscode from 'vscode';
import type { Service } from '../../api';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { judgeChaos, reportOfChaos } from '../../trials/exercises/chaos/report';
import type { ChaosResult } from '../../trials/exercises/chaos/stack-chaos';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import { joinDescription } from '../../views/model/rows/rows';
import { serviceProblemText, sickFirst } from '../../views/model/rows/service-rows';
import type { App } from '../app';
import { profileOf } from '../cluster/profile';
import { openPlanPanel } from '../commands/change-page';
import type { Command } from '../commands/command';
import { htmlText } from '../stacks/model/html';
import { reportParts } from '../stacks/model/plan-entries';
import { noLinks } from '../stacks/model/plan-links';
import { htmlPage } from '../stacks/model/plan-page';
import { trials } from '../thread/trials';
import { columnBesidePage } from '../ui/columns';
import { notifyProgress } from '../ui/notify';

const minute = 60_000;

/**
 * Returns the command that runs chaos on a copy of the active cluster and shows a report. It prompts for duration and
 * seed, or takes `{ seed, minutes }`.
 */
export function chaosCommand(app: App): Command {
  return {
    id: 'runChaos',
    async run(_app, input) {
      if (app.model.objects.services.size === 0) {
        throw new Error(t('There are no services to test yet. Create a service first.'));
      }
      const asked = input.form ? { minutes: Number(input.text('minutes') ?? 30) } : await askMinutes();
      if (!asked) return undefined;
      const seed = input.form ? (input.text('seed') ?? '1') : await askSeed();
      if (seed === undefined) return undefined;
      const services = input.form ? app.model.objects.services.values() : await askServices(app);
      if (!services) return undefined;
      const report = await run(app, services, Number(seed), asked.minutes * minute);
      if (report && !input.form) showReport(report);
      return report;
    },
  };
}

function showReport(result: ChaosResult): void {
  const report = reportOfChaos(result, judgeChaos(result), editorText);
  const verdict = report.verdict?.isClear
    ? `<p class="verdict good">${htmlText(t('The swarm passed the chaos test'))}</p>`
    : `<p class="verdict bad">${htmlText(t('The swarm failed the chaos test'))}</p>`;

  const panel = openPlanPanel(t('Chaos {0}', result.seed), { viewColumn: columnBesidePage() });
  const parts = [verdict, ...reportParts(report, { links: noLinks })];
  panel.webview.html = htmlPage(report.title, parts, crypto.randomUUID());
}

async function askMinutes(): Promise<{ readonly minutes: number } | undefined> {
  const items = [10, 30, 120].map((minutes) => ({ label: t('{0} minutes', minutes), minutes }));
  return vscode.window.showQuickPick(items, {
    placeHolder: t(
      'Choose the test’s duration in simulated time. The chaos test runs on a copy, so your swarm stays as it is.',
    ),
  });
}

async function askSeed(): Promise<string | undefined> {
  return vscode.window.showInputBox({
    prompt: t('Enter a random seed. The same number repeats the same failures.'),
    value: String(Math.floor(Math.random() * 1_000)),
    ignoreFocusOut: true, // Keep the prompt open on focus loss: the page that started the command regains the focus between two prompts.
    validateInput: (text) => (/^\d{1,9}$/.test(text) ? undefined : t('Enter a whole number.')),
  });
}

/** The most tasks in a chaos run. A larger run would keep the user waiting too long. */
const maxTasks = 500;

/** Returns all services or, in a large cluster, those that the user picks. */
async function askServices(app: App): Promise<readonly Service[] | undefined> {
  const services = app.model.objects.services.values();
  const count = ({ ServiceStatus }: Service) => ServiceStatus?.DesiredTasks ?? 0;
  const sum = (some: readonly Service[]) => some.reduce((tasks, service) => tasks + count(service), 0);
  if (sum(services) <= maxTasks) return services;
  const items = sickFirst(app.model).map((service) => ({
    label: service.Spec.Name,
    description: joinDescription(
      count(service) === 1 ? t('1 task') : t('{0} tasks', count(service)),
      serviceProblemText(app.model, service),
    ),
    service,
    picked: false,
  }));
  const placeHolder = t('This swarm is too large to copy');
  let title = t('Choose the services to copy, with up to {0} tasks in total', maxTasks);
  for (;;) {
    const picked = await vscode.window.showQuickPick(items, { title, placeHolder, canPickMany: true });
    if (!picked || picked.length === 0) return undefined;
    const chosen = picked.map(({ service }) => service);
    if (sum(chosen) <= maxTasks) return chosen;
    title = t('These services have {0} tasks. Choose services with up to {1} tasks in total.', sum(chosen), maxTasks);
    for (const item of items) item.picked = picked.includes(item);
  }
}

async function run(
  app: App,
  services: readonly Service[],
  seed: number,
  lasts: number,
): Promise<ChaosResult | undefined> {
  const { nodes, networks } = app.model.objects;
  const cluster = {
    nodes: nodes.values(),
    services,
    networks: networks.values(),
    secrets: await app.client.secrets.list(),
    configs: await app.client.configs.list(),
    // Only its tasks show that a real service runs with the secrets and files that a copy has to invent.
    tasks: app.real === undefined ? undefined : await app.client.tasks.list({ service: services.map(({ ID }) => ID) }),
  };
  const profile = await profileOf(app.client);
  const state = app.real === undefined ? await app.client.lab.state() : undefined;
  const title = t('Running a chaos test on a copy of the swarm');
  return notifyProgress({ title, cancellable: true }, async (progress, signal) => {
    let shown = 0;
    const report = await trials.run(
      'tryChaos',
      { cluster, state, host: nodeTimers, profile },
      {
        seed,
        lasts,
        signal,
        progress: (share) => {
          progress.report({ increment: share * 100 - shown });
          shown = share * 100;
        },
      },
    );
    return signal.aborted ? undefined : report;
  });
}

import * as vscode from 'vscode';
import type { LabHttpRequest } from '../../api';
import { parseUrl } from '../../simulation/unix/programs/http/http-client';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { registerAll } from '../commands/command';
import { MarkdownPages } from '../documents/pages';
import { runningContainerItems } from '../faults/questions';
import { httpPage } from './model/page';

interface Sender {
  /** The container's ID; empty for a request from outside the cluster. */
  readonly id: string;
  readonly name: string;
}

/** Registers the command that sends an HTTP request from a container or from outside, and shows its route on a page. */
export function registerHttp(app: App): void {
  const made = new Map<string, string>();
  const pages = new MarkdownPages(app, 'swarmscope-http', async (key) => made.get(key) ?? '');

  const send = async (request: LabHttpRequest, name: string, show: boolean) => {
    const response = await app.client.lab.http(request);
    if (!show) return response;
    const { now } = await app.client.lab.clock();
    const key = String(made.size + 1);
    made.set(key, httpPage(request, name, response, now));
    await pages.show(`HTTP ${key}`, key);
    return response;
  };

  registerAll(app, [
    {
      id: 'sendHttp',
      async run(_app, input) {
        const url = input.text('url');
        if (input.form) {
          if (url === undefined) throw new Error('"url" is missing');
          const from = input.text('from');
          return send({ ...input.form, url, ...(from && { from }) }, from ?? '', false);
        }
        const sender = await askSender(app, input);
        const typed = sender && (await askUrl(app, sender));
        return typed && send({ url: typed, ...(sender.id && { from: sender.id }) }, sender.name, true);
      },
    },
  ]);
}

async function askSender(app: App, { row }: CommandInput): Promise<Sender | undefined> {
  if (row?.containerID !== undefined) return { id: row.containerID, name: row.name };
  const outside = { label: t('From outside the swarm'), description: '', id: '', name: '' };
  const containers = await runningContainerItems(app);
  return vscode.window.showQuickPick([outside, ...containers], { placeHolder: t('Choose the sender of the request') });
}

async function askUrl(app: App, { id, name }: Sender): Promise<string | undefined> {
  const service = app.model.objects.services.values()[0]?.Spec.Name ?? 'web';
  const typed = await vscode.window.showInputBox({
    prompt:
      id === ''
        ? t('URL, such as http://swarm-1:8080/')
        : t('Enter the URL to request from {0}, such as http://web:80/', name.replace(/\.[0-9a-z]{25}$/, '')),
    ignoreFocusOut: true,
    value: id === '' ? 'http://swarm-1/' : `http://${service}/`,
    validateInput: (text) =>
      parseUrl(text.trim())?.scheme === 'http' ? undefined : t('Enter a URL that starts with http://'),
  });
  return typed?.trim() || undefined;
}

import * as vscode from 'vscode';
import type { EventMessage } from '../../api';
import { messageOf } from '../../api/errors';
import { shownOption, shownText } from '../../formats/credentials';
import { t } from '../../views/model/l10n';
import type { App } from '../app';

/** Each start of a task and each health check makes several events on its node, which would bury those of the swarm. */
const matters = ({ scope, Type, Action }: EventMessage): boolean =>
  scope === 'swarm' || /^(container (start|die|oom|health_status)|volume (create|destroy))/.test(`${Type} ${Action}`);

/** One line for an event, without credentials and without the labels of a container. */
function eventLine({ Type, Action, Actor, time }: EventMessage): string {
  const { name, ...attributes } = Actor.Attributes ?? {};
  const details = Object.entries(attributes)
    .filter(([key]) => Type !== 'container' || key === 'image' || key === 'exitCode')
    .map(([key, value]) => `${key}=${shownOption(key, value.replace(/(@sha256:\w{12})\w+$/, '$1'))}`);
  const at = new Date(time * 1_000).toISOString().replace('.000', '');
  return [at, Type, shownText(Action), name || Actor.ID, ...details].join(' ').replace(/\s+/g, ' ');
}

/** `docker events` in an output channel. Once shown, it follows the current cluster. */
export class EventChannel {
  #channel: vscode.OutputChannel | undefined;
  #following: AbortController | undefined;

  constructor(private readonly app: App) {}

  show(): void {
    const { context, model } = this.app;
    if (!this.#channel) {
      this.#channel = vscode.window.createOutputChannel(t('Swarmscope: Events'), 'log');
      context.subscriptions.push(
        this.#channel,
        { dispose: model.onDidChange(() => void this.#follow()) },
        { dispose: () => this.#following?.abort() },
      );
    }
    this.#channel.show(true);
    void this.#follow();
  }

  async #follow(): Promise<void> {
    const { client, model, real } = this.app;
    const channel = this.#channel;
    if (model.state !== 'running') return this.#following?.abort();
    if (!channel || this.#following?.signal.aborted === false) return;
    const following = new AbortController();
    this.#following = following;
    const { signal } = following;
    channel.replace(
      `-- ${t('Events of {0}. Those of containers and volumes come from {1} alone.', real ?? t('the simulated swarm'), model.nodeName)} --\n`,
    );
    let end = t('end of the events');
    try {
      // The engine first sends the recent events that it has kept.
      for await (const event of client.system.events({ since: '1', signal })) {
        if (!signal.aborted && matters(event)) channel.appendLine(eventLine(event));
      }
    } catch (error) {
      end = messageOf(error);
    }
    if (!signal.aborted) channel.appendLine(`-- ${end} --`);
    following.abort();
  }
}

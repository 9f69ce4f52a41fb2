import * as vscode from 'vscode';
import type { EventMessage } from '../../api';
import { messageOf } from '../../api/errors';
import { shownOption, shownText } from '../../formats/credentials';
import { describeOutage } from '../../views/model/connection';
import { t } from '../../views/model/l10n';
import type { App } from '../app';

/** Filters out most node-local events: each task start and health check emits several, which would bury the swarm's. */
const isRelevant = ({ scope, Type, Action }: EventMessage): boolean =>
  scope === 'swarm' || /^(container (start|die|oom|health_status)|volume (create|destroy))/.test(`${Type} ${Action}`);

/** Formats an event as one line, without credentials or a container's labels. */
function eventLine({ Type, Action, Actor, time }: EventMessage): string {
  const { name, ...attributes } = Actor.Attributes ?? {};
  const details = Object.entries(attributes)
    .filter(([key]) => Type !== 'container' || key === 'image' || key === 'exitCode')
    .map(([key, value]) => `${key}=${shownOption(key, value.replace(/(@sha256:\w{12})\w+$/, '$1'))}`);
  const at = new Date(time * 1_000).toISOString().replace('.000', '');
  return [at, Type, shownText(Action), name || Actor.ID, ...details].join(' ').replace(/\s+/g, ' ');
}

/** Shows `docker events` in an output channel, which then follows the active cluster. */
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
    const outage = real === undefined ? undefined : model.connection.outage;
    if (outage && this.#following?.signal.aborted === false) channel?.appendLine(`-- ${describeOutage(outage)[1]} --`);
    if (outage || model.state !== 'running') return this.#following?.abort();
    if (!channel || this.#following?.signal.aborted === false) return;
    const following = new AbortController();
    this.#following = following;
    const { signal } = following;
    channel.replace(
      `-- ${t('Events of {0}. Container and volume events come only from the node {1}.', real ?? t('the simulated swarm'), model.nodeName)} --\n`,
    );
    let end = t('the event stream has ended');
    try {
      // With `since`, the engine first replays its recent events.
      for await (const event of client.system.events({ since: '1', signal })) {
        if (!signal.aborted && isRelevant(event)) channel.appendLine(eventLine(event));
      }
    } catch (error) {
      end = messageOf(error);
    }
    if (!signal.aborted) channel.appendLine(`-- ${end} --`);
    following.abort();
  }
}

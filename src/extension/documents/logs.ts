import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { describeOutage } from '../../views/model/connection';
import { t } from '../../views/model/l10n';
import { logLines, splitLine, whyNoLog } from '../../views/model/logs';
import { OrderedLog } from '../../views/model/ordered-log';
import { nodeName, taskName } from '../../views/model/rows/task-rows';
import type { App } from '../app';

/** The time after which an empty log shows why it is empty, in milliseconds. */
const emptyLogDelay = 1_000;

interface LogStream {
  readonly channel: vscode.OutputChannel;
  abort: AbortController;
  live: boolean;
}

/** Follows the logs of services and tasks, each in its own output channel. */
export class LogChannels implements vscode.Disposable {
  readonly #app: App;
  readonly #following = new Map<string, LogStream>();

  constructor(app: App) {
    this.#app = app;
    app.context.subscriptions.push(this);
  }

  async show(type: 'service' | 'task', id: string, name: string): Promise<void> {
    await this.#app.start();
    const known = this.#following.get(id);
    const following: LogStream = known ?? {
      channel: vscode.window.createOutputChannel(`Swarmscope: ${name}`, 'log'),
      abort: new AbortController(),
      live: false,
    };
    this.#following.set(id, following);
    following.channel.show(true);
    if (!following.live) void this.#follow(following, type, id);
  }

  async #follow(following: LogStream, type: 'service' | 'task', id: string): Promise<void> {
    following.live = true;
    following.abort.abort();
    following.abort = new AbortController();
    following.channel.clear();
    const { client, model } = this.#app;
    const { signal } = following.abort;
    const log = new OrderedLog(following.channel, Date.parse(model.now()));
    signal.addEventListener('abort', () => log.cancel());
    const note = (text: string) => signal.aborted || log.add(`-- ${text} --`);
    let cause: string | undefined;
    const stopWatching = model.onDidChange(() => {
      const { outage } = model.connection;
      if (outage && outage.cause !== cause) note(describeOutage(outage)[1]);
      cause = outage?.cause;
    });
    let isBlank = true;
    const explain = () => {
      if (isBlank) note(whyNoLog(model, type, id));
      isBlank = false;
    };
    const timer = setTimeout(explain, emptyLogDelay);
    try {
      const options = { follow: true, timestamps: true, details: type === 'service', tail: '1000', signal };
      const stream = type === 'service' ? client.services.logs(id, options) : client.tasks.logs(id, options);
      for await (const { stream: from, text } of logLines(stream, this.#isRaw(type, id))) {
        const { time, taskID, text: line } = splitLine(text);
        isBlank = false;
        const prefix = `${time ? `${time} ` : ''}${taskID ? this.#prefix(taskID) : ''}`;
        log.add(`${prefix}${from === 'stderr' ? '[stderr] ' : ''}${line}`, time);
      }
      explain();
      note(t('end of the logs'));
    } catch (error) {
      note(t('The log can’t be read: {0}', messageOf(error)));
    } finally {
      clearTimeout(timer);
      stopWatching();
      following.live = false;
    }
  }

  #isRaw(type: 'service' | 'task', id: string): boolean {
    const { services, tasks } = this.#app.model.objects;
    const spec = type === 'service' ? services.get(id)?.Spec.TaskTemplate : tasks.get(id)?.Spec;
    return spec?.ContainerSpec?.TTY === true;
  }

  /** Returns a line's prefix as the CLI prints it: `web.1.<id>@swarm-2    | ` (API-32). */
  #prefix(taskID: string): string {
    const { model } = this.#app;
    const task = model.objects.tasks.get(taskID);
    if (!task) return `${taskID} | `;
    return `${taskName(model, task)}.${taskID.slice(0, 12)}@${nodeName(model, task.NodeID)}    | `;
  }

  dispose(): void {
    for (const { abort, channel } of this.#following.values()) {
      abort.abort();
      channel.dispose();
    }
    this.#following.clear();
  }
}

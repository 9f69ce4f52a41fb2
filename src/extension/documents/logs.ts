import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { describeOutage } from '../../views/model/connection';
import { t } from '../../views/model/l10n';
import { formatLogLine, logLines, splitLine, whyNoLog } from '../../views/model/logs';
import { OrderedLog } from '../../views/model/ordered-log';
import type { App } from '../app';

/** The time after which an empty log shows why it is empty, in milliseconds. */
const emptyLogDelay = 1_000;

export interface LogSource {
  readonly type: 'service' | 'task';
  readonly id: string;
}

interface LogStream {
  readonly channel: vscode.OutputChannel;
  abort: AbortController;
  /** The IDs of the sources whose lines still arrive. */
  live: Set<string>;
}

/** Follows the logs of stacks, services and tasks, each in its own output channel. */
export class LogChannels implements vscode.Disposable {
  readonly #app: App;
  readonly #following = new Map<string, LogStream>();

  constructor(app: App) {
    this.#app = app;
    app.context.subscriptions.push(this);
  }

  /** `id` identifies the channel. A stack's channel has one source for each service. */
  async show(id: string, name: string, sources: readonly LogSource[]): Promise<void> {
    await this.#app.start();
    const known = this.#following.get(id);
    const following: LogStream = known ?? {
      channel: vscode.window.createOutputChannel(`Swarmscope: ${name}`, 'log'),
      abort: new AbortController(),
      live: new Set(),
    };
    this.#following.set(id, following);
    following.channel.show(true);
    if (!sources.every((source) => following.live.has(source.id))) void this.#follow(following, sources);
  }

  async #follow(following: LogStream, sources: readonly LogSource[]): Promise<void> {
    const live = new Set(sources.map(({ id }) => id));
    following.live = live;
    following.abort.abort();
    following.abort = new AbortController();
    following.channel.clear();

    const { model } = this.#app;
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
      if (isBlank) for (const reason of new Set(sources.map(({ type, id }) => whyNoLog(model, type, id)))) note(reason);
      isBlank = false;
    };
    const timer = setTimeout(explain, emptyLogDelay);

    const days = new Set<string>();
    const add = (text: string, time: string | undefined) => {
      isBlank = false;
      const day = time?.slice(0, 10);
      if (day && !days.has(day)) {
        days.add(day);
        log.add(`-- ${day} (UTC) --`, day);
      }
      log.add(text, time);
    };

    let hasFailed = false;
    const follow = async (source: LogSource) => {
      await this.#read(source, signal, add).catch((error: unknown) => {
        hasFailed = true;
        note(t('The log can’t be read: {0}', messageOf(error)));
      });
      live.delete(source.id);
    };
    await Promise.all(sources.map(follow));

    clearTimeout(timer);
    stopWatching();
    if (hasFailed) return;

    explain();
    note(t('end of the logs'));
  }

  async #read({ type, id }: LogSource, signal: AbortSignal, add: (text: string, time: string | undefined) => void) {
    const { client, model } = this.#app;
    const { services, tasks } = model.objects;
    const spec = type === 'service' ? services.get(id)?.Spec.TaskTemplate : tasks.get(id)?.Spec;
    const options = { follow: true, timestamps: true, details: type === 'service', tail: '1000', signal };
    const stream = type === 'service' ? client.services.logs(id, options) : client.tasks.logs(id, options);

    for await (const line of logLines(stream, spec?.ContainerSpec?.TTY === true)) {
      const { time, taskID, text } = splitLine(line.text);
      const marked = line.stream === 'stderr' ? `[stderr] ${text}` : text;
      add(formatLogLine(model, { time, taskID: type === 'task' ? id : taskID, text: marked }), time);
    }
  }

  dispose(): void {
    for (const { abort, channel } of this.#following.values()) {
      abort.abort();
      channel.dispose();
    }
    this.#following.clear();
  }
}

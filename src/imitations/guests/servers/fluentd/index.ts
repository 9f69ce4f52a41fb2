import { messageOf } from '../../../../api/errors';
import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { formattedTime } from '../../../../simulation/unix/programs/system/date';
import type { LogEvent } from '../../common/log-events';
import { datedIndexName, driverLogEvent, indexLogEvent } from '../../common/log-events';

/** A section of Fluentd's configuration, such as `<match docker.**> … </match>`, with its contents. */
interface Section {
  readonly name: string;
  readonly argument: string;
  readonly options: Record<string, string>;
  readonly sections: Section[];
}

function sectionsOf(text: string): readonly Section[] {
  const top: Section = { name: '', argument: '', options: {}, sections: [] };
  const open = [top];
  for (const line of text.split('\n').map((one) => one.replace(/(?:^|\s)#.*/, '').trim())) {
    const [, end, name = '', argument = ''] = /^<(\/)?(\w+)\s*([^>]*)>$/.exec(line) ?? [];
    const [option = '', ...value] = line.split(/\s+/);
    if (end) open.pop();
    else if (name) {
      const section: Section = { name, argument, options: {}, sections: [] };
      (open.at(-1) ?? top).sections.push(section);
      open.push(section);
    } else if (option) (open.at(-1) ?? top).options[option.replace(/^(?:@|)type$/, 'type')] = value.join(' ');
  }
  return top.sections;
}

/** Returns true if a tag matches any of the space-separated patterns, such as `docker.*` or `**`. */
const isMeant = (patterns: string, tag: string): boolean =>
  patterns.split(/\s+/).some((pattern) => {
    const form = pattern
      .replace(/[.?+^$()|[\]\\]/g, '\\$&')
      .replace(/\{([^}]*)\}/g, (_, list: string) => `(?:${list.replaceAll(',', '|')})`)
      .replace(/\*\*|\*/g, (stars) => (stars === '*' ? '[^.]+' : '.*'));
    return new RegExp(`^${form.replace(/\\\.\.\*$/, '(?:\\..*)?')}$`).test(tag);
  });

/** Imitates Fluentd. It routes the lines from Docker's log driver as its configuration says, and ignores filters. */
class Fluentd implements Server {
  constructor(private readonly process: Process) {}

  get #sections(): readonly Section[] {
    const { argv, env, fs } = this.process;
    const given = argv[argv.findIndex((word) => word === '-c' || word === '--config') + 1];
    const usual = `/fluentd/etc/${env.get('FLUENTD_CONF') ?? 'fluent.conf'}`;
    return sectionsOf(fs.read(given?.includes('/') ? given : usual) ?? '');
  }

  listens(port: number): boolean {
    return this.#sections.some(
      ({ name, options }) =>
        name === 'source' && Number(options.port ?? (options.type === 'http' ? 9_880 : 24_224)) === port,
    );
  }

  answer(_port: number, { method, path, body }: HttpRequest): HttpReply {
    const line = driverLogEvent(method, body);
    if (line && path === '/fluentd') this.#take(String(line.tag), line.record as LogEvent);
    if (line || method !== 'POST') return { status: 200, body: '' };
    try {
      this.#take(path.slice(1), JSON.parse(body || '{}') as LogEvent);
      return { status: 200, body: '' };
    } catch (error) {
      return { status: 400, body: `400 Bad Request\n${messageOf(error)}\n` };
    }
  }

  #take(tag: string, event: LogEvent): void {
    const found = this.#sections.find(({ name, argument }) => name === 'match' && isMeant(argument, tag));
    const stores = found?.options.type === 'copy' ? found.sections.filter(({ name }) => name === 'store') : [found];
    for (const store of stores) if (store) this.#put(store, tag, event);
  }

  #put({ options }: Section, tag: string, event: LogEvent): void {
    const { process } = this;
    const { now } = process.sim;
    const text = JSON.stringify(event);
    if (options.type === 'stdout') process.stdout(`${formattedTime(now, '%Y-%m-%d %H:%M:%S.%N %z')} ${tag}: ${text}\n`);
    if (options.type === 'file') {
      const day = formattedTime(now, '%Y%m%d');
      const path = (options.path ?? '/fluentd/log/data').replace('*', day);
      const whole = path.includes(day) ? path : `${path}.${day}.log`;
      const line = `${formattedTime(now, '%Y-%m-%dT%H:%M:%S+00:00')}\t${tag}\t${text}\n`;
      process.fs.write(whole, `${process.fs.read(whole) ?? ''}${line}`);
    }
    if (options.type === 'elasticsearch') {
      const day = `${options.logstash_prefix ?? 'logstash'}-%{+YYYY.MM.dd}`;
      const name =
        options.logstash_format === 'true' ? datedIndexName(process, day) : (options.index_name ?? 'fluentd');
      indexLogEvent(process, options.hosts ?? `${options.host ?? 'localhost'}:${options.port ?? 9_200}`, name, event);
    }
  }
}

export const fluentd: Guest = {
  servers: { fluentd: { open: ({ process }) => new Fluentd(process), writesRealFiles: true } },
};

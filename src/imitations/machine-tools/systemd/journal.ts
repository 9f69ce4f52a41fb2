import { parseTimestamp } from '../../../simulation/runtime';
import type { Process, Program } from '../../../simulation/unix';
import { Records } from '../../../simulation/unix/awk/records';
import { addToLog, journalOf, logHead } from '../../../simulation/unix/log-file';
import { readOptions } from '../../../simulation/unix/options';
import { textInput } from '../../../simulation/unix/process';
import { enginePid } from '../../../simulation/unix/programs/network/listeners';
import { formattedTime } from '../../../simulation/unix/programs/system/date';
import type { Run } from '../../../simulation/unix/run-command';
import { call, derive } from '../../../simulation/unix/run-command';
import { waitFor } from '../../../terminal/shell/wait-for';
import { engineStartLines } from '../../shell-tools/engine-log';
import { labOf, ownMachine } from '../../shell-tools/own-machine';
import { activeSince } from './units';

/** Returns the journal lines of the engine's last start. `isBare` omits the time and process name. */
export function engineJournal(process: Process, isBare = false): string[] {
  const started = activeSince(process, 'docker');
  const iso = formattedTime(started, '%Y-%m-%dT%H:%M:%S.%NZ');
  const head = logHead(started, process.hostname);
  return engineStartLines.map(([from, text]) => (isBare ? '' : `${head} ${from}: `) + text.replace('TIME', iso));
}

/** Returns the engine's log lines about its current problems. */
function* troubleLines(process: Process, isBare: boolean): Run<readonly string[]> {
  const own = yield* ownMachine(process);
  return (own ? yield* waitFor(labOf(process).engineLog(own.Hostname)) : []).map(({ time, level, text }) => {
    const head = isBare ? '' : `${logHead(parseTimestamp(time), process.hostname)} dockerd[${enginePid}]: `;
    return `${head}time="${time}" level=${level} ${text}`;
  });
}

/**
 * Returns the log lines of an existing container that uses the `journald` log driver. `isBare` omits the time and
 * process name.
 */
function* ofContainer(process: Process, name: string, isBare: boolean): Run<readonly string[]> {
  let text = '';
  const take = (more: string): void => {
    text += more;
  };
  const docker = (...words: string[]) =>
    call(derive(process, { argv: ['docker', ...words], stdout: take, stderr: take }));
  yield* docker('container', 'inspect', '-f', '{{.HostConfig.LogConfig.Type}} {{.Id}}', '--', name);
  const id = /^journald (\w{12})/m.exec(text)?.[1];
  if (!id) return [];
  text = '';
  yield* docker('logs', '-t', id);
  return [...text.matchAll(/^(\d\S+Z) (.*)/gm)].map(([, time, line]) =>
    isBare ? line! : `${logHead(parseTimestamp(time!), process.hostname)} ${id}[${enginePid}]: ${line}`,
  );
}

/**
 * Imitates `journalctl -u docker [-n LINES] [-o cat] [-r]`, which shows the engine's startup. `CONTAINER_NAME=...`
 * shows a container's log.
 */
export const journalctl: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'fxerkqab',
    values: 'unoSUpt',
    long: {
      unit: 'u',
      lines: 'n',
      output: 'o',
      reverse: 'r',
      follow: 'f',
      since: 'S',
      until: 'U',
      priority: 'p',
      'no-pager': 'q',
    },
  });
  const unit = options.value('u')?.replace(/\.service$/, '') ?? options.value('t')?.replace(/^dockerd$/, 'docker');
  const wantsInfo = /^(?:info|debug|[67])$/.test(options.value('p') ?? 'info');
  const lines =
    wantsInfo && (unit ?? 'docker') === 'docker' ? engineJournal(process, options.value('o') === 'cat') : [];
  if (lines.length > 0) lines.push(...(yield* troubleLines(process, options.value('o') === 'cat')));
  const container = options.operands
    .map((word) => /^CONTAINER_(?:NAME|ID(?:_FULL)?)=(.+)/.exec(word)?.[1])
    .find(Boolean);
  if (container)
    lines.splice(0, lines.length, ...(yield* ofContainer(process, container, options.value('o') === 'cat')));
  const own = unit === undefined ? [] : (process.fs.read(journalOf(unit))?.match(/.+/g) ?? []);
  lines.push(...own.map((line) => (options.value('o') === 'cat' ? line.replace(/.*?\]: /, '') : line)));
  const count = Number(options.value('n') ?? lines.length);
  const shown = count > 0 ? lines.slice(-count) : [];
  if (unit === 'docker' && own.length === 0)
    process.stderr('# The simulated engine logs only its start, and its present troubles with gossip and addresses\n');
  if (options.has('r')) shown.reverse();
  process.stdout(lines.length === 0 ? '-- No entries --\n' : shown.map((line) => `${line}\n`).join(''));
  return 0;
};

/** Imitates `logger [-s] [-t TAG] [TEXT...]`, which writes to a machine's syslog and to the tag's journal. */
export const logger: Program = function* (process) {
  const { fs, hostname, pid, sim, user } = process;
  const options = readOptions(process.argv.slice(1), {
    flags: 'is',
    values: 'pt',
    long: { priority: 'p', stderr: 's', tag: 't' },
  });
  if (options.wrong !== undefined) {
    process.stderr('# logger writes nothing: the simulation has only -p, -s and -t\n');
    return 0;
  }
  const tag = options.value('t') ?? user;
  const log = (text: string): void => {
    const time = formattedTime(sim.now, '%b %d %H:%M:%S');
    const lines = (head: string) => `${head}: ${text}\n`;
    if (options.has('s')) process.stderr(lines(`<13>${time} ${tag}`));
    for (const file of ['/var/log/syslog', journalOf(tag.replaceAll('/', '-'))])
      addToLog(fs, file, lines(`${time} ${hostname} ${tag}[${pid}]`));
  };
  const input = options.operands.length > 0 ? textInput(options.operands.join(' ')) : process.stdin;
  const records = new Records(input);
  for (let line = yield* records.next('\n'); line !== undefined; line = yield* records.next('\n')) log(line);
  return 0;
};

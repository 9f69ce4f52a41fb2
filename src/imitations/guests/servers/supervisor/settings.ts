// Parses Supervisor's configuration files.
import { splitWords } from '../../../../formats/words';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import type { Process } from '../../../../simulation/unix/process';
import { glob } from '../../../../simulation/unix/shell/expansion/glob';
import { signalOf } from '../../../../simulation/unix/signal-names';

/** A configuration error, with Supervisor's own message. */
export class SettingsError extends Error {}

type Section = Readonly<Record<string, string>>;

/** The settings of one process that Supervisor manages. */
export interface Supervised {
  readonly name: string;
  readonly group: string;
  readonly argv: readonly string[];
  readonly env: readonly (readonly [string, string])[];
  readonly directory: string | undefined;
  readonly user: string | undefined;
  readonly priority: number;
  readonly autostart: boolean;
  readonly autorestart: boolean | 'unexpected';
  readonly exitcodes: readonly number[];
  readonly startsecs: number;
  readonly startretries: number;
  readonly stopsignal: number;
  readonly stopwaitsecs: number;
  /** The log files for the process's output. Without one, only `supervisorctl tail` shows the output. */
  readonly stdout: string | undefined;
  readonly stderr: string | undefined;
  readonly redirectsStderr: boolean;
}

export interface Settings {
  readonly sections: ReadonlyMap<string, Section>;
  readonly programs: readonly Supervised[];
  /** Log lines about included files, each starting with its level. */
  readonly remarks: readonly string[];
}

export const isTrue = (word = ''): boolean => /^(?:true|yes|on|1)$/i.test(word);

/** Parses a file in the format of Python's ConfigParser into sections. */
function sectionsOf(text: string, file: string): Map<string, Record<string, string>> {
  const sections = new Map<string, Record<string, string>>();
  let section: Record<string, string> | undefined;
  let key: string | undefined;
  let indent = 0;
  for (const [at, whole] of text.split(/\r?\n/).entries()) {
    const line = whole.replace(/(?:^|\s)[;#].*/, '').trimEnd();
    if (line === '') continue;
    const title = /^\s*\[(.+)\]/.exec(line)?.[1];
    const [, name, value = ''] = /^\s*([^=:]+?)\s*[=:]\s*(.*)/.exec(line) ?? [];
    if (section && key && line.search(/\S/) > indent) section[key] += `\n${line.trim()}`;
    else if (title) {
      section = sections.get(title) ?? {};
      sections.set(title, section);
      key = undefined;
    } else if (!section)
      throw new SettingsError(`File contains no section headers.\nfile: '${file}', line: ${at + 1}\n'${whole}\\n'`);
    else if (name === undefined)
      throw new SettingsError(
        `Source contains parsing errors: '${file}'\n\t[line ${String(at + 1).padStart(2)}]: '${whole}\\n'`,
      );
    else {
      key = name.toLowerCase();
      indent = line.search(/\S/);
      section[key] = value.replaceAll('%(here)s', normalizePath('..', file));
    }
  }
  return sections;
}

/** Expands placeholders such as `%(ENV_HOME)s` and `%(process_num)02d`. */
function expand(text: string, names: ReadonlyMap<string, string>, place: string): string {
  return text.replace(/%%|%\((\w+)\)(\d*)[sd]/g, (_, name: string | undefined, width: string) => {
    if (name === undefined) return '%';
    const value = names.get(name);
    if (value !== undefined) return value.padStart(Number(width), width.startsWith('0') ? '0' : ' ');
    const known = [...names.keys()].sort().join(', ');
    throw new SettingsError(
      `Format string '${text}' for '${place}' contains names ('${name}') which cannot be expanded. Available names: ${known}`,
    );
  });
}

const variablesIn = (text = ''): [string, string][] =>
  [...text.matchAll(/(\w+)=(?:"([^"]*)"|'([^']*)'|([^,\s]*))/g)].map(([, name, ...values]) => [name!, values.join('')]);

function wordsOf(command: string): string[] {
  try {
    return splitWords(command);
  } catch {
    return [command];
  }
}

/** Returns the processes that a `[program:NAME]` section defines. */
function processesOf(title: string, sections: Settings['sections'], process: Process): Supervised[] {
  const section = sections.get(title)!;
  const program = title.replace(/^[^:]*:/, '');
  const isMember = ([name, { programs = '' }]: [string, Section]) =>
    name.startsWith('group:') && programs.split(/\s*,\s*/).includes(program);
  const group = [...sections].find(isMember)?.[0].slice('group:'.length) ?? program;
  const names = new Map([...process.env].map(([name, value]) => [`ENV_${name}`, value]));
  names.set('program_name', program).set('group_name', group).set('host_node_name', process.hostname);
  const text = (key: string) => section[key] && expand(section[key], names, `${title}.${key}`);
  const number = (key: string, usual: number) => (/^\d+$/.test(text(key) ?? '') ? Number(text(key)) : usual);
  if (!section.command) throw new SettingsError(`program section ${title} does not specify a command`);
  const count = Math.min(number('numprocs', 1), 100);
  if (count > 1 && !section.process_name?.includes('%(process_num)'))
    throw new SettingsError('%(process_num) must be present within process_name when numprocs > 1');
  const log = (key: string) => (/^(?:auto|none|syslog|)$/i.test(text(key) ?? '') ? undefined : text(key));
  return Array.from({ length: count }, (_, index) => {
    names.set('numprocs', `${count}`).set('process_num', `${index + number('numprocs_start', 0)}`);
    const ofAll = expand(sections.get('supervisord')?.environment ?? '', names, 'supervisord.environment');
    const env = [...variablesIn(ofAll), ...variablesIn(text('environment'))];
    for (const [name, value] of env) names.set(`ENV_${name}`, value);
    const autorestart = text('autorestart')?.toLowerCase() ?? 'unexpected';
    return {
      name: text('process_name') ?? program,
      group,
      argv: wordsOf(text('command')!),
      env,
      directory: text('directory'),
      user: text('user'),
      priority: number('priority', 999),
      autostart: isTrue(text('autostart') ?? 'true'),
      autorestart: autorestart === 'unexpected' ? autorestart : isTrue(autorestart),
      exitcodes: (text('exitcodes') ?? '0').split(',').map(Number),
      startsecs: number('startsecs', 1),
      startretries: number('startretries', 3),
      stopsignal: signalOf(text('stopsignal') ?? '') ?? 15,
      stopwaitsecs: number('stopwaitsecs', 10),
      stdout: log('stdout_logfile'),
      stderr: log('stderr_logfile'),
      redirectsStderr: isTrue(text('redirect_stderr')),
    };
  });
}

const usualFiles = [
  'supervisord.conf',
  'etc/supervisord.conf',
  '/etc/supervisord.conf',
  '/etc/supervisor/supervisord.conf',
];

const givenFile = (argv: readonly string[]) => optionValue(argv, '--configuration', '-c', '-nc');

/** Returns the main configuration file for a command line, or undefined if it doesn't exist. */
export function findMainFile({ argv, cwd, fs }: Process): string | undefined {
  const given = givenFile(argv);
  return (given ? [given] : usualFiles).map((one) => normalizePath(one, cwd)).find((one) => fs.read(one) !== undefined);
}

/** Returns the main configuration file for a command line, or throws if it doesn't exist. */
export function mainFileOf(process: Process): string {
  const [given, file] = [givenFile(process.argv), findMainFile(process)];
  if (file !== undefined) return file;
  throw new SettingsError(
    given
      ? `could not find config file ${given}`
      : `No config file found at default paths (${usualFiles.join(', ')}); use the -c option to specify a config file at a different path`,
  );
}

/** Parses a main configuration file and the files that it includes. Throws a `SettingsError` if they are invalid. */
export function readSettings(file: string, process: Process): Settings {
  const { fs } = process;
  const sections = sectionsOf(fs.read(file) ?? '', file);
  if (!sections.has('supervisord')) throw new SettingsError('.ini file does not include supervisord section');
  const remarks = (sections.get('include')?.files?.match(/\S+/g) ?? []).flatMap((word) => {
    const pattern = normalizePath(word, normalizePath('..', file));
    const files = (glob(fs, pattern, '/') ?? [pattern]).filter((one) => fs.read(one) !== undefined);
    for (const [title, values] of files.flatMap((one) => [...sectionsOf(fs.read(one)!, one)]))
      sections.set(title, { ...sections.get(title), ...values });
    if (files.length === 0) return `WARN No file matches via include "${pattern}"`;
    return files.map((one) => `INFO Included extra file "${one}" during parsing`);
  });
  const programs = [...sections.keys()]
    .filter((title) => /^(?:fcgi-)?program:/.test(title))
    .flatMap((title) => {
      try {
        return processesOf(title, sections, process);
      } catch (error) {
        if (!(error instanceof SettingsError)) throw error;
        throw new SettingsError(`${error.message} in section '${title}' (file: '${file}')`);
      }
    });
  programs.sort((a, b) => a.priority - b.priority || Number(a.group > b.group) - Number(a.group < b.group));
  return { sections, programs, remarks };
}

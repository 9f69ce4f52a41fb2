import { derive } from '../derive';
import type { Process, Program } from '../process';
import versions from './versions.json';

/** Flags with which a program tells its version, and its words: `{NAME=3.1}` is a variable of the image, `{NAME:2=3.1}` its first two numbers. */
const texts = versions as unknown as Readonly<Record<string, readonly [flags: string, text: string]>>;

const baseName = (command: string): string => command.slice(command.lastIndexOf('/') + 1);

/** Whether a command line only asks for the version of a language or build tool. */
export function asksVersion([name = '', flag = '', ...more]: readonly string[]): boolean {
  const known = Object.hasOwn(texts, baseName(name)) ? texts[baseName(name)] : undefined;
  // MySQL's clients take it among their other options.
  if (known && /^m(?:aria|ysql)/.test(baseName(name)) && more.includes('--version')) return true;
  return more.length === 0 && (known?.[0].split(' ').includes(flag) ?? false);
}

/** Tells the version; undefined for other command lines. */
export function versionProgram(argv: readonly string[]): Program | undefined {
  if (!asksVersion(argv)) return undefined;
  const name = baseName(argv[0]!);
  return ({ env, stdout, stderr }) => {
    // MariaDB's programs have MySQL's names, too.
    const twin = env.has('MARIADB_VERSION')
      ? name.replace(/^mysql(?=dump)/, 'mariadb-').replace(/^mysql$/, 'mariadb')
      : name;
    const text = texts[twin]![1].replace(
      /\{(\w+)(?::(\d))?=([^}]*)\}/g,
      (_, variable: string, count, usual: string) => {
        const given = env.get(variable) ?? usual;
        const value = name === 'java' ? given.replace(/^8\.0\./, '1.8.0_') : given;
        return count ? value.split('.').slice(0, Number(count)).join('.') : value;
      },
    );
    // Java is the one that says it among its errors.
    (name === 'java' && argv[1] === '-version' ? stderr : stdout)(`${text}\n`);
    return 0;
  };
}

/** The same for the `java` at a path, whose runtime has its version in the file `release`. */
export function runtimeVersion({ argv, fs }: Process, path: string): Program | undefined {
  const release = path.endsWith('/bin/java') ? fs.read(path.replace(/bin\/java$/, 'release')) : undefined;
  const version = /^JAVA_VERSION="(.+)"/m.exec(release ?? '')?.[1];
  const program = versionProgram(argv);
  if (!version || !program) return undefined;
  return (process) => program(derive(process, { env: new Map([['JAVA_VERSION', version]]) }));
}

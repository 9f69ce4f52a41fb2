import { passedDescriptors } from '../../file-locks';
import { hasPerson } from '../../input';
import type { Process } from '../../process';
import type { Run } from '../../run-command';
import { call, derive } from '../../run-command';
import { findProgram } from '../../table';
import { userId } from './accounts';

/** The environment variables that `sudo` passes on to the command by default. */
const kept =
  /^(?:PATH|HOME|PWD|SHELL|TERM|COLORTERM|LANG|LANGUAGE|LC_\w+|TZ|MAIL|HOSTNAME|LS_COLORS|DISPLAY|XAUTHORITY)$/;

/**
 * Returns the new home folder of a machine's process that switches to `user`, or undefined if its home stays the same.
 * The shell's initial home folder counts as root's, unless a login has set another.
 */
export function homeOnMachine({ env, fs, outside }: Process, user: string): string | undefined {
  const isGuest =
    env.has('DOCKER_MACHINE_NAME') && env.get('HOME') === `/home/${env.get('SUDO_USER') ?? env.get('USER')}`;
  if (!outside || (user === 'root' && !isGuest)) return undefined;
  const home = fs
    .read('/etc/passwd')
    ?.split('\n')
    .find((line) => line.startsWith(`${user}:`))
    ?.split(':')[5];
  return home && fs.isFolder(home) ? home : undefined;
}

/** The environment variable that holds the Docker config folder that a process used before it switched user. */
export const callerDockerConfigVariable = 'SWARMSCOPE_DOCKER_CONFIG';

/**
 * Changes `HOME` for a process on a machine. `docker` keeps using the registry logins in the original home folder,
 * because scripts expect to stay logged in.
 */
export function moveHome(env: Map<string, string>, home: string): void {
  const before = env.get('HOME') ?? home;
  if (before !== home && !env.has(callerDockerConfigVariable)) env.set(callerDockerConfigVariable, `${before}/.docker`);
  env.set('HOME', home);
}

/**
 * `sudo [OPTIONS] [NAME=VALUE...] COMMAND` runs a command as root, or as the user given with `-u`. It drops most
 * environment variables, but keeps those that match `more`.
 */
export function* sudoKeeping(process: Process, more?: RegExp): Run {
  const words = process.argv.slice(1);
  let wantsShell = false;
  let letters = '';
  let user = 'root';
  let keeps = (name: string) => kept.test(name);
  while (words[0]?.startsWith('-')) {
    const option = words.shift()!;
    if (option === '--') break;
    // These options only refresh, drop or list cached credentials and rights, so they do nothing here.
    if (/^(?:-[vkKl]|--(?:validate|reset-timestamp|remove-timestamp|list))$/.test(option) && words.length === 0)
      return 0;
    letters += { '--login': 'i', '--set-home': 'H', '--preserve-env': 'E' }[option] ?? /^-([^-ugp]*)/.exec(option)![1];
    wantsShell ||= /^(?:-[A-Za-z]*[is]|--login|--shell)$/.test(option);
    const [, list] = /^--preserve-env(?:=(.*))?$/.exec(option) ?? [];
    if (list !== undefined) keeps = (name) => kept.test(name) || list.split(',').includes(name);
    else if (/^(?:-[A-Za-z]*E[A-Za-z]*|--preserve-env)$/.test(option)) keeps = () => true;
    user = /^(?:--user=|-u(?=.))(.*)/.exec(option)?.[1] ?? user;
    if (!/^(?:-[A-Za-z]*[ughprtCDRTU]|--(?:user|group|host|prompt|chdir))$/.test(option)) continue;
    const value = words.shift() ?? '';
    if (/u$|^--user$/.test(option)) user = value;
  }
  const env = new Map([...process.env].filter(([name]) => keeps(name) || more?.test(name)));
  for (const name of ['USER', 'LOGNAME']) env.set(name, user);
  const setsHome = /[Hi]/.test(letters) || (user !== 'root' && !letters.includes('E'));
  const home = setsHome ? homeOnMachine(process, user) : undefined;
  if (home) moveHome(env, home);
  const cwd = (letters.includes('i') && home) || process.cwd;
  if (cwd !== process.cwd) env.set('PWD', cwd);
  env.set('SUDO_USER', process.user);
  for (const name of ['SUDO_UID', 'SUDO_GID']) env.set(name, String(userId(process)));
  while (/^\w+=/.test(words[0] ?? '')) {
    const [name = '', value = ''] = words.shift()!.split(/=(.*)/s);
    env.set(name, value);
  }
  const [name = wantsShell ? 'bash' : undefined] = words;
  if (name === undefined) {
    process.stderr('usage: sudo [-u USER] [NAME=VALUE] COMMAND\n');
    return 1;
  }
  const isLogin = words.length === 0 && letters.includes('i') && hasPerson(process);
  const argv = [name, ...(isLogin ? ['-l'] : words.slice(1))];
  const inner = derive(process, { argv, env, user, cwd, descriptors: passedDescriptors(process) });
  if (typeof findProgram(inner, name) !== 'string') return yield* call(inner);
  process.stderr(`sudo: ${name}: command not found\n`);
  return 1;
}

import { isGnu } from '../../gnu';
import { hasPerson, readPassword } from '../../input';
import { readOptions } from '../../options';
import type { Process, Program } from '../../process';
import { call, derive } from '../../run-command';
import { homeOnMachine, moveHome } from '../accounts/sudo';
import { chroot } from './chroot';

/**
 * Builds a wrapper such as `nice`, which just runs its command, because its own effect isn't simulated. `values` lists
 * its options that take a value; `U` sets the user.
 */
function runs(values = '', long: Readonly<Record<string, string>> = {}): Program {
  return function* (process) {
    const options = readOptions(process.argv.slice(1), { values, long, inOrder: true });
    const argv = options.operands;
    const user = options.value('U');
    return argv.length === 0 ? 0 : yield* call(derive(process, { argv, ...(user && { user }) }), process.argv[0]);
  };
}

/** Returns true if a process may switch user. In a container, only root may. */
const maySwitch = ({ outside, user }: Process): boolean => outside !== undefined || /^(?:root|0|)(?::|$)/.test(user);

/** `gosu USER COMMAND...` and `su-exec` run a command as another user. */
const asUser: Program = function* (process) {
  const [user, ...argv] = process.argv.slice(1);
  if (user === undefined || argv.length === 0) return 1;
  if (!maySwitch(process)) {
    const isGosu = process.argv[0]!.endsWith('gosu');
    process.stderr(
      isGosu
        ? `error: failed switching to "${user}": operation not permitted\n`
        : 'su-exec: setgroups: Operation not permitted\n',
    );
    return 1;
  }
  const next = derive(process, { argv, user });
  if (process.processes.get(process.pid)?.argv[0] === process.argv[0]) process.processes.rename(process.pid, next);
  return yield* call(next, process.argv[0]);
};

/** `su [-] [USER] [-s SHELL] [-c COMMAND] [ARGUMENTS]` runs a shell or command as another user. */
const su: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'lmp',
    values: 'sc',
    long: { command: 'c', shell: 's', login: 'l' },
  });
  const [user = 'root', ...words] = options.operands.filter((word) => word !== '-');
  const accounts = process.fs.read('/etc/passwd')?.split('\n') ?? [];
  // On a machine, every user name exists, and the login shell is bash.
  const isMachine = process.outside !== undefined;
  if (user !== 'root' && !isMachine && !process.anyFile && !accounts.some((line) => line.startsWith(`${user}:`))) {
    process.stderr(`su: unknown user ${user}\n`);
    return 1;
  }
  if (!maySwitch(process)) {
    if (isGnu(process) && hasPerson(process)) yield* readPassword(process, 'Password: ');
    else if (isGnu(process)) process.stderr('Password: ');
    process.stderr(isGnu(process) ? 'su: Authentication failure\n' : 'su: must be suid to work properly\n');
    return 1;
  }
  const command = options.value('c');
  const shell = options.value('s') ?? (isMachine ? 'bash' : 'sh');
  const isLogin = options.has('l') || options.operands.includes('-');
  const atPrompt = isLogin && hasPerson(process) ? ['-l'] : [];
  const argv = [shell, ...(command === undefined ? atPrompt : ['-c', command]), ...words];
  const env = new Map([...process.env, ['USER', user], ['LOGNAME', user]]);
  const home = isMachine
    ? homeOnMachine(process, user)
    : accounts.find((line) => line.startsWith(`${user}:`))?.split(':')[5];
  const keeps = options.has('m') || options.has('p');
  if (home && !keeps && isMachine) moveHome(env, home);
  else if (home && !keeps) env.set('HOME', home);
  const cwd = isLogin && home && process.fs.isFolder(home) && { cwd: home };
  return yield* call(derive(process, { argv, user, ...cwd, ...((isMachine || !keeps) && { env }) }), 'su');
};

const ofSetpriv = [
  'reuid',
  'regid',
  'ruid',
  'euid',
  'rgid',
  'egid',
  'groups',
  'inh-caps',
  'ambient-caps',
  'bounding-set',
];

/** The programs that run another command, by name. */
export const wrappers = {
  chroot,
  gosu: asUser,
  init: runs('epr'),
  ionice: runs('cnp'),
  nice: runs('n'),
  setpriv: runs('vU', Object.fromEntries(ofSetpriv.map((name) => [name, name.endsWith('euid') ? 'U' : 'v']))),
  setsid: runs(),
  stdbuf: runs('ioe'),
  su,
  unshare: runs(),
} satisfies Readonly<Record<string, Program>>;

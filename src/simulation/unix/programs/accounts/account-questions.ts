// The interactive prompts of `passwd` and `adduser`. No simulated login asks for a password, so passwords aren't
// stored.
import { isGnu } from '../../gnu';
import { hasPerson, readAll, readAnswer, readNewPassword, readPassword } from '../../input';
import type { Process } from '../../process';
import type { Run } from '../../run-command';

const isRoot = ({ user }: Process): boolean => /^(?:root|0|)(?::|$)/.test(user);

function* askAsBusybox(process: Process, user: string): Run {
  const { stdout, stderr } = process;
  stdout(`Changing password for ${user}\n`);
  if ((yield* readNewPassword(process, 'New password: ', 'Retype password: ')) === undefined) {
    stdout("Passwords don't match\n");
    stderr(`passwd: password for ${user} is unchanged\n`);
    return 1;
  }
  stderr(`passwd: password for ${user} changed by ${isRoot(process) ? 'root' : process.user}\n`);
  return 0;
}

function* askAsDebian(process: Process): Run {
  const { stdin, stderr } = process;
  for (let tries = 0; tries < 3 && !stdin.ended; tries++) {
    const password = yield* readNewPassword(process, 'New password: ', 'Retype new password: ');
    if (password) {
      stderr('passwd: password updated successfully\n');
      return 0;
    }
    stderr(password === undefined ? 'Sorry, passwords do not match.\n' : 'No password has been supplied.\n');
    if (password === undefined) break;
  }
  stderr('passwd: Authentication token manipulation error\npasswd: password unchanged\n');
  return 10;
}

/** Asks twice for a user's new password, and returns the exit code of `passwd`. */
export const askPassword = (process: Process, user: string): Run =>
  isGnu(process) ? askAsDebian(process) : askAsBusybox(process, user);

/** Returns true if `passwd` is called without options, which means that it sets a password. */
export const setsPassword = ({ argv }: Process): boolean => !argv.some((word) => word.startsWith('-'));

/** Runs `passwd [USER]` interactively. Any current password is accepted. */
export function* changePassword(process: Process): Run {
  const own = isRoot(process) ? 'root' : process.user;
  const [, user = own] = process.argv;
  if (user === own && own !== 'root' && isGnu(process)) {
    process.stdout(`Changing password for ${user}.\n`);
    yield* readPassword(process, 'Current password: ');
  }
  return yield* askPassword(process, user);
}

/** `chpasswd` reads and discards the lines that the user types, up to Ctrl-D. */
export function* chpasswd(process: Process): Run {
  if (hasPerson(process)) yield* readAll(process);
  return 0;
}

/** Asks for the password of a user that `adduser` has just created. */
export function* askFirstPassword(process: Process, user: string): Run<void> {
  while ((yield* askPassword(process, user)) !== 0 && isGnu(process))
    if (!/^y/i.test((yield* readAnswer(process, 'Try again? [y/N] ')) ?? '')) return;
}

/**
 * Asks for a user's full name, room and phone numbers, as Debian's `adduser` does. Returns the GECOS field for
 * /etc/passwd.
 */
export function* askInformation(process: Process, user: string): Run<string> {
  const values = ['', '', '', '', ''];
  do {
    process.stdout(`Changing the user information for ${user}\nEnter the new value, or press ENTER for the default\n`);
    for (const [at, title] of ['Full Name', 'Room Number', 'Work Phone', 'Home Phone', 'Other'].entries())
      values[at] = (yield* readAnswer(process, `\t${title} [${values[at]}]: `))?.replace(/[:,]/g, '') || values[at]!;
  } while (/^n/i.test((yield* readAnswer(process, 'Is the information correct? [Y/n] ')) ?? ''));
  return values.join(',').replace(/,$/, '');
}

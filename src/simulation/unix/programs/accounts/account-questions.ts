// The questions that `passwd` and `adduser` ask a person. No login asks for a password, so none is kept.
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

/** Asks twice for a user's new password, and gives the status of `passwd`. */
export const askPassword = (process: Process, user: string): Run =>
  isGnu(process) ? askAsDebian(process) : askAsBusybox(process, user);

/** Whether the words of `passwd` set a password: its options do other things. */
export const setsPassword = ({ argv }: Process): boolean => !argv.some((word) => word.startsWith('-'));

/** `passwd [USER]` for a person. Any current password is right. */
export function* changePassword(process: Process): Run {
  const own = isRoot(process) ? 'root' : process.user;
  const [, user = own] = process.argv;
  if (user === own && own !== 'root' && isGnu(process)) {
    process.stdout(`Changing password for ${user}.\n`);
    yield* readPassword(process, 'Current password: ');
  }
  return yield* askPassword(process, user);
}

/** `chpasswd` takes a person's lines up to Ctrl-D. */
export function* chpasswd(process: Process): Run {
  if (hasPerson(process)) yield* readAll(process);
  return 0;
}

/** Asks for the password of a user whom `adduser` has made. */
export function* askFirstPassword(process: Process, user: string): Run<void> {
  while ((yield* askPassword(process, user)) !== 0 && isGnu(process))
    if (!/^y/i.test((yield* readAnswer(process, 'Try again? [y/N] ')) ?? '')) return;
}

/** Asks for the name and the numbers of a user, as Debian's `adduser` does. Gives their field of /etc/passwd. */
export function* askInformation(process: Process, user: string): Run<string> {
  const values = ['', '', '', '', ''];
  do {
    process.stdout(`Changing the user information for ${user}\nEnter the new value, or press ENTER for the default\n`);
    for (const [at, title] of ['Full Name', 'Room Number', 'Work Phone', 'Home Phone', 'Other'].entries())
      values[at] = (yield* readAnswer(process, `\t${title} [${values[at]}]: `))?.replace(/[:,]/g, '') || values[at]!;
  } while (/^n/i.test((yield* readAnswer(process, 'Is the information correct? [Y/n] ')) ?? ''));
  return values.join(',').replace(/,$/, '');
}

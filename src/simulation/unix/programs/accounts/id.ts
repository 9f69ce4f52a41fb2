import { isGnu } from '../../gnu';
import { readOptions } from '../../options';
import type { Process, Program } from '../../process';

/** Returns the fields of the /etc/passwd line for a user name or UID. */
function account({ fs }: Process, name: string): readonly string[] | undefined {
  const lines = (fs.read('/etc/passwd') ?? '').split('\n').map((line) => line.split(':'));
  return lines.find(([one, , uid]) => one === name || uid === name);
}

/** `id [-ugnG] [USER]` prints a user's UID, GID and groups. */
export const id: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'ugnGr', long: { user: 'u', group: 'g', name: 'n' } });
  const [asked] = options.operands;
  const [given, givenGroup] = (process.user || 'root').split(':');
  const name = asked ?? given!;
  const fields = account(process, name);
  if (!fields && asked !== undefined) {
    process.stderr(isGnu(process) ? `id: '${asked}': no such user\n` : `id: unknown user ${asked}\n`);
    return 1;
  }
  const uid = fields?.[2] ?? (name === 'root' ? '0' : /^\d+$/.test(name) ? name : '1000');
  const groupLines = (process.fs.read('/etc/group') ?? '').split('\n').map((line) => line.split(':'));
  const groupOf = (text: string) => groupLines.find((line) => line[/^\d+$/.test(text) ? 2 : 0] === text);
  const namedGroup = asked === undefined && givenGroup ? givenGroup : undefined;
  const gid =
    (namedGroup && (groupOf(namedGroup)?.[2] ?? (namedGroup === 'root' ? '0' : namedGroup))) ??
    fields?.[3] ??
    (uid === name ? '0' : uid);
  const user = fields?.[0] ?? (uid === '0' ? 'root' : uid === name ? undefined : name);
  const group = gid === '0' ? 'root' : (groupOf(gid)?.[0] ?? (gid === fields?.[3] ? user : undefined));
  const named = (number: string, text: string | undefined) => (text === undefined ? number : `${number}(${text})`);
  // A user without an explicit group also gets every group that lists the user as a member.
  const own =
    namedGroup || user === undefined
      ? []
      : groupLines.filter(([, , number, members]) => number !== gid && members?.split(',').includes(user));
  const added = asked === undefined ? (process.groups ?? []) : [];
  const more = [...new Set([...own.map(([one = '']) => one), ...added])]
    .map((text) => ({ number: groupOf(text)?.[2] ?? text, name: groupOf(text)?.[0] }))
    .sort((a, b) => Number(a.number) - Number(b.number));
  if (options.has('u')) process.stdout(`${options.has('n') ? (user ?? uid) : uid}\n`);
  else if (options.has('g')) process.stdout(`${options.has('n') ? (group ?? gid) : gid}\n`);
  else if (options.has('G'))
    process.stdout(
      `${[options.has('n') ? (group ?? gid) : gid, ...more.map((one) => (options.has('n') ? (one.name ?? one.number) : one.number))].join(' ')}\n`,
    );
  else {
    const groups = [named(gid, group), ...more.map((one) => named(one.number, one.name))].join(',');
    process.stdout(`uid=${named(uid, user)} gid=${named(gid, group)} groups=${groups}\n`);
  }
  return 0;
};

/** `whoami` prints the user's name. It fails for a UID that isn't in /etc/passwd. */
export const whoami: Program = (process) => {
  const [given = ''] = (process.user || 'root').split(':');
  const name = account(process, given)?.[0] ?? (given === '0' ? 'root' : given);
  if (/^\d+$/.test(name)) {
    process.stderr(`whoami: ${isGnu(process) ? 'cannot find name for user ID' : 'unknown uid'} ${name}\n`);
    return 1;
  }
  process.stdout(`${name}\n`);
  return 0;
};

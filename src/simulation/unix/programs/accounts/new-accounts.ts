import type { Files } from '../../files';
import { isGnu } from '../../gnu';
import { hasPerson } from '../../input';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { askFirstPassword, askInformation } from './account-questions';

const passwd = '/etc/passwd';
const groupFile = '/etc/group';

/** The short options that take no value, for each program that manages accounts. */
const plain: Readonly<Record<string, string>> = {
  adduser: 'DHSq',
  addgroup: 'S',
  useradd: 'mMrNUo',
  groupadd: 'rfo',
  deluser: '',
  delgroup: '',
  userdel: 'rf',
  groupdel: 'f',
  usermod: 'aLUmo',
  groupmod: 'o',
};
const plainWords =
  /^--(?:system|disabled-(?:password|login)|no-create-home|create-home|group|quiet|force(?:-badname)?|remove(?:-home|-all-files)?|append|non-unique|no-user-group|no-log-init|allow-bad-names|user-group)$/;
const letters: Readonly<Record<string, string>> = {
  uid: 'u',
  gid: 'g',
  home: 'h',
  'home-dir': 'h',
  shell: 's',
  ingroup: 'G',
  groups: 'G',
  system: 'S',
  group: 'group',
};

interface Asked {
  readonly options: ReadonlyMap<string, string>;
  readonly names: readonly string[];
}

function read([program = '', ...words]: readonly string[]): Asked {
  const tool = program.slice(program.lastIndexOf('/') + 1);
  const options = new Map<string, string>();
  const names: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word.startsWith('--')) {
      const [name = '', value] = word.slice(2).split(/=(.*)/s);
      const isPlain = plainWords.test(word) && !(name === 'group' && tool !== 'adduser');
      options.set(letters[name] ?? name, value ?? (isPlain ? '' : (words[++at] ?? '')));
    } else if (word.startsWith('-') && word.length > 1) {
      for (let place = 1; place < word.length; place++) {
        const letter = word[place]!;
        const isPlain = plain[tool]?.includes(letter);
        const name = letter === 'd' ? 'h' : letter === 'r' ? 'S' : letter;
        options.set(name, isPlain ? '' : word.slice(place + 1) || (words[++at] ?? ''));
        if (!isPlain) break;
      }
    } else names.push(word);
  }
  return { options, names };
}

const linesOf = (fs: Files, file: string): string[] => (fs.read(file) ?? '').split('\n').filter(Boolean);

/** Rewrites /etc/passwd or /etc/group, passing the fields of each line through `changed`. */
function change(fs: Files, file: string, changed: (fields: string[]) => string[]): void {
  const lines = linesOf(fs, file).map((line) => changed(line.split(':')).join(':'));
  fs.write(file, `${lines.join('\n')}\n`);
}

/** Returns the first unused UID or GID: from 100 for system accounts, otherwise from 1000. */
function freeNumber(fs: Files, file: string, system: boolean): number {
  const taken = new Set(linesOf(fs, file).map((line) => Number(line.split(':')[2])));
  let number = system ? 100 : 1_000;
  while (taken.has(number)) number++;
  return number;
}

function groupLine(fs: Files, name: string): string[] | undefined {
  const place = /^\d+$/.test(name) ? 2 : 0;
  return linesOf(fs, groupFile)
    .map((line) => line.split(':'))
    .find((fields) => fields[place] === name);
}

function addMember(fs: Files, user: string, group: string): boolean {
  if (!groupLine(fs, group)) return false;
  change(fs, groupFile, (fields) => {
    const [name, , , members = ''] = fields;
    if (name !== group || members.split(',').includes(user)) return fields;
    return [...fields.slice(0, 3), members === '' ? user : `${members},${user}`];
  });
  return true;
}

function refuse({ argv, stderr }: Process, why: string, code = 1): number {
  stderr(`${argv[0]}: ${why}\n`);
  return code;
}

/** Reports a missing account as an error, unless a package unknown to the simulation may have created it. */
const lacking = (process: Process, why: string, code = 1): number => (process.anyFile ? 0 : refuse(process, why, code));

/** Returns the error text for a name that is already taken, as `useradd` or BusyBox words it. */
const taken = ({ argv }: Process): string => (/add$/.test(argv[0]!) ? 'already exists' : 'in use');

/** Returns the exit code for a name that is already taken: 9 for `useradd` and `groupadd`, otherwise 1. */
const takenStatus = ({ argv }: Process): number => (argv[0]!.endsWith('add') ? 9 : 1);

/** `addgroup` and `groupadd` create a group. `addgroup USER GROUP` adds a user to a group. */
export const addGroup: Program = (process) => {
  const { fs, argv } = process;
  const {
    options,
    names: [name, group],
  } = read(argv);
  if (name === undefined) return refuse(process, 'a name of a group is missing');
  if (group !== undefined) return addMember(fs, name, group) ? 0 : lacking(process, `unknown group ${group}`);
  // Debian's `addgroup --system` succeeds if the group already exists.
  const mayExist = options.has('f') || (argv.includes('--system') && argv[0]!.endsWith('addgroup') && isGnu(process));
  if (groupLine(fs, name))
    return mayExist ? 0 : refuse(process, `group '${name}' ${taken(process)}`, takenStatus(process));
  const number = options.get('g') || freeNumber(fs, groupFile, options.has('S'));
  if (groupLine(fs, String(number)) && !options.has('o')) return refuse(process, `gid '${number}' in use`, 4);
  fs.write(groupFile, `${linesOf(fs, groupFile).join('\n')}\n${name}:x:${number}:\n`);
  return 0;
};

/** Prompts for a new user's password and details, unless the options of `adduser` make that unnecessary. */
function* askAbout(process: Process, name: string, { options }: Asked): Run {
  const has = (...names: string[]): boolean => names.some((one) => options.has(one));
  if (has('S', 'D', 'group')) return 0;
  if (isGnu(process) && !has('quiet', 'q')) process.stdout(`Adding user \`${name}' ...\n`);
  if (!has('disabled-password', 'disabled-login')) yield* askFirstPassword(process, name);
  if (!isGnu(process) || has('gecos', 'comment', 'c')) return 0;
  const information = yield* askInformation(process, name);
  change(process.fs, passwd, (fields) => (fields[0] === name ? fields.with(4, information) : fields));
  return 0;
}

/** `adduser` (BusyBox's or Debian's) and `useradd` create a user. `adduser USER GROUP` adds a user to a group. */
export const addUser: Program = (process) => {
  const { fs, argv } = process;
  const { options, names } = read(argv);
  const [name, other] = names;
  if (name === undefined) return refuse(process, 'a name of a user is missing');
  if (other !== undefined) return addMember(fs, name, other) ? 0 : lacking(process, `unknown group ${other}`);
  const users = linesOf(fs, passwd);
  if (users.some((line) => line.startsWith(`${name}:`)))
    return refuse(process, `user '${name}' ${taken(process)}`, takenStatus(process));
  const isNew = argv[0]!.endsWith('useradd');
  const system = options.has('S');
  const number = options.get('u') || String(freeNumber(fs, passwd, system));
  // The simulation only guesses most UIDs, so report a conflict only with those of node, root and ubuntu.
  const isTaken = users.some((line) => new RegExp(`^(?:node|root|ubuntu):[^:]*:${Number(number)}:`).test(line));
  if (isTaken && !options.has('o') && !options.has('non-unique')) {
    if (isNew) return refuse(process, `UID ${number} is not unique`, 4);
    return refuse(process, isGnu(process) ? `The UID ${number} is already in use.` : `uid '${number}' in use`);
  }
  const primary = isNew ? options.get('g') : (options.get('G') ?? options.get('g'));
  let gid = primary && groupLine(fs, primary)?.[2];
  if (primary && !gid && !process.anyFile) return refuse(process, `unknown group ${primary}`);
  if (!gid) {
    gid = groupLine(fs, name)?.[2] ?? (groupLine(fs, number) ? String(freeNumber(fs, groupFile, system)) : number);
    if (!groupLine(fs, name)) fs.write(groupFile, `${linesOf(fs, groupFile).join('\n')}\n${name}:x:${gid}:\n`);
  }
  const home = options.get('h') || `/home/${name}`;
  const shell = options.get('s') || (system ? '/sbin/nologin' : '/bin/sh');
  fs.write(passwd, `${users.join('\n')}\n${name}:x:${number}:${gid}::${home}:${shell}\n`);
  const makesHome = isNew
    ? options.has('m') || options.has('create-home')
    : !options.has('H') && !options.has('no-create-home');
  if (makesHome && !fs.isFolder(home)) {
    fs.makeFolder(home);
    fs.change(home, { uid: Number(number), gid: Number(gid) });
  }
  for (const group of isNew ? (options.get('G') ?? '').split(',') : []) if (group) addMember(fs, name, group);
  // On Red Hat systems, `adduser` is an alias of `useradd`.
  const isSilent = isNew || !hasPerson(process) || ['redhat', 'oracle'].some((one) => fs.exists(`/etc/${one}-release`));
  return isSilent ? 0 : askAbout(process, name, { options, names });
};

/** `usermod` changes a user's groups (`-aG`, `-g`), shell (`-s`), home folder (`-d`) or UID (`-u`). */
export const changeUser: Program = (process) => {
  const { fs, argv } = process;
  const {
    options,
    names: [name = ''],
  } = read(argv);
  const users = linesOf(fs, passwd);
  if (!users.some((line) => line.startsWith(`${name}:`))) return lacking(process, `user '${name}' does not exist`, 6);
  for (const group of (options.get('G') ?? '').split(',')) {
    if (group && !addMember(fs, name, group) && !process.anyFile)
      return refuse(process, `group '${group}' does not exist`, 6);
  }
  const gid = options.get('g');
  const own = [
    undefined,
    undefined,
    options.get('u'),
    gid && groupLine(fs, gid)?.[2],
    undefined,
    options.get('h'),
    options.get('s'),
  ];
  change(fs, passwd, (fields) => (fields[0] === name ? fields.map((field, place) => own[place] || field) : fields));
  return 0;
};

/** `groupmod` changes a group's GID (`-g`) or name (`-n`). */
export const changeGroup: Program = (process) => {
  const { fs, argv } = process;
  const {
    options,
    names: [name = ''],
  } = read(argv);
  const before = groupLine(fs, name)?.[2];
  if (before === undefined) return lacking(process, `group '${name}' does not exist`, 6);
  const number = options.get('g') || before;
  const other = groupLine(fs, number)?.[0] ?? name;
  if (other !== name && !options.has('o')) return refuse(process, `GID '${number}' already exists`, 4);
  change(fs, groupFile, (fields) =>
    fields[0] === name ? [options.get('n') || name, fields[1]!, number, ...fields.slice(3)] : fields,
  );
  // Users whose primary group this is get the new GID.
  change(fs, passwd, (fields) => (fields[3] === before ? fields.with(3, number) : fields));
  return 0;
};

/** `deluser`, `userdel`, `delgroup` and `groupdel` remove a user or a group. */
export const removeAccount: Program = (process) => {
  const { fs, argv } = process;
  const [name = ''] = read(argv).names;
  const file = argv[0]!.includes('group') ? groupFile : passwd;
  const lines = linesOf(fs, file);
  const rest = lines.filter((line) => !line.startsWith(`${name}:`));
  if (rest.length === lines.length) return lacking(process, `'${name}' does not exist`, 6);
  fs.write(file, `${rest.join('\n')}\n`);
  return 0;
};

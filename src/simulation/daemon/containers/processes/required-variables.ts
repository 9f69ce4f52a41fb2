import type { Process } from '../../../unix';
import { normalizePath } from '../../../unix/files/file-system';
import { exclusiveVariables } from '../../images/catalogue/programs';
import type { ImageDefinition, Requirement } from '../../images/definition';
import { guestOf } from '../../installed-guests';

const firstWord = (name: string): string => name.split('_')[0]!;

/** Returns the log and exit code of an image that lacks a required variable, or a file that a variable names. */
export function missingVariable(
  { required = [], behaviour }: ImageDefinition,
  process: Pick<Process, 'cwd' | 'env' | 'fs' | 'machine'>,
  isNew: boolean,
): Pick<Requirement, 'log' | 'exitCode'> | undefined {
  const optional = guestOf(behaviour)?.fileVariables;
  if (required.length === 0 && !optional) return undefined;
  // The entrypoint script accepts a `_FILE` form of every variable with the same prefix as a required one, such as
  // MYSQL_USER_FILE for MYSQL_ROOT_PASSWORD.
  const own = new Set(required.flatMap(({ any }) => any.map(firstWord)));
  for (const [name, file] of process.env) {
    if (!name.endsWith('_FILE') || !(own.has(firstWord(name)) || optional?.test(name))) continue;
    const plain = name.slice(0, -'_FILE'.length);
    if (file && process.env.get(plain) && exclusiveVariables.test(name))
      return { log: `error: both ${plain} and ${name} are set (but are exclusive)\n`, exitCode: 1 };
    const isUnknown = process.machine?.mounts.some(({ assumed, target }) => assumed && file.startsWith(`${target}/`));
    const path = normalizePath(file, process.cwd);
    const why = process.fs.stat(path)?.kind === 'file' ? 'Permission denied' : 'No such file or directory';
    if (file && !isUnknown && process.fs.read(path) === undefined)
      return { log: `/usr/local/bin/docker-entrypoint.sh: ${file}: ${why}\n`, exitCode: 1 };
  }
  // A database that already has data needs no initial password.
  if (!isNew) return undefined;
  return required.find(({ any }) => {
    return !any.some((variable) => {
      const [name = '', value] = variable.split('=');
      // pgAdmin reads its password from a file, but not its user's email address.
      const isPlain = name.endsWith('_EMAIL');
      // Access `process.env` only here: it is created on first access, and most images require no variables.
      const file = isPlain ? undefined : process.env.get(`${name}_FILE`);
      const given =
        process.env.get(name) ||
        (file && (process.fs.read(normalizePath(file, process.cwd))?.replace(/\n+$/, '') ?? file));
      return value === undefined ? given : given === value;
    });
  });
}

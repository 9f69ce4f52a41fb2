// Decides whether a task's failure in a copy may rest on something that we invented.

import type { ContainerSpec } from '../../../api';
import { isAtOrBelow, pathsOverlap } from '../../../formats/paths';
import { hasTraefikSettingError } from '../../../formats/proxies/traefik/faults';
import { closestSpelling } from '../../../formats/spelling';
import { commandLineOf } from '../../../observation/data/servers';
import type { ImageDefinition } from '../../../simulation/daemon/images/definition';
import { unknownHost } from '../../complete/fitting/neighbours';
import { ownerError, pathsIn } from '../unseen-files';
import type { TaskEnd } from '../waiting-tasks';
import type { Invention } from './invention';
import { quotesValue } from './quotes';

export interface FailedTask {
  readonly container: ContainerSpec;
  readonly image: ImageDefinition | undefined;
  readonly end: TaskEnd;
}

/** Returns the invention that the error names, or else one that the failed program reads. */
export function blameTask(task: FailedTask, inventions: readonly Invention[]): Invention | undefined {
  if (task.end.reason === 'out-of-memory')
    return inventions.find((invention) => isValueOf(invention, ['limits']) && isValueOf(invention, ['memory']));

  // If the image asks for a variable, only an env file or the real value of that variable could satisfy it. The first
  // account isn't needed if the nodes already have the server's data.
  const requirement = findUnmetRequirement(task);
  if (requirement) {
    const names = requirement.any.map((pair) => pair.split('=')[0]);
    const isGiven = (value: string) =>
      names.some((name) => task.container.Env?.includes(value === '' ? `${name}` : `${name}=${value}`));
    const isFirstAccount = names.some((name = '') => accountVariable.test(name));
    return inventions.find((one) => {
      if (one.kind === 'value') return isGiven(one.value);
      return one.kind === 'variables' || (isFirstAccount && mayHoldData(one, task.image));
    });
  }

  return (
    inventions.find((invention) => isNamedInError(invention, task)) ??
    inventions.find((invention) => isRead(invention, task))
  );
}

const accountVariable = /_(?:PASSWORD|EMAIL)$/;

const mayHoldData = (invention: Invention, image: ImageDefinition | undefined): boolean =>
  invention.kind === 'folder' &&
  invention.isOnNodes &&
  (image?.volumes ?? []).some((folder) => pathsOverlap(folder, invention.target));

/** Returns the image's own file that a failed script has touched, unless its error shows another cause. */
export function unseenFileBehind(task: FailedTask): string | undefined {
  const { output, unseenFile } = task.end;
  const isExplained = findUnmetRequirement(task) || isRefusedSetting(task) || unknownHost.test(output);
  return isExplained ? undefined : unseenFile;
}

const findUnmetRequirement = ({ image, end: { output } }: FailedTask) =>
  image?.required?.find(({ log }) => output !== '' && log.includes(output));

const isValueOf = (invention: Invention, keys: readonly string[]): boolean =>
  invention.kind === 'value' && invention.path.some((key) => keys.includes(key));

const namesPath = (text: string, target: string): boolean => pathsIn(text).some((path) => isAtOrBelow(path, target));

/** Matches the errors that the spec's own modes and mounts cause, whatever the file contains. */
const accessError = /permission denied|read-only file system|invalid mount/i;

function isNamedInError(invention: Invention, { end, image }: FailedTask): boolean {
  const { output, deniedFile } = end;
  if (invention.kind === 'variables') return false;
  if (invention.kind === 'value') return quotesValue(output, invention.value);

  // The copy gives a node's folder to root, but the real one may have any owner and mode.
  if (invention.kind === 'folder' && invention.isOnNodes && ownerError.test(output))
    return (
      namesPath(output, invention.target) || (deniedFile !== undefined && isAtOrBelow(deniedFile, invention.target))
    );

  const isRefusedMount = image?.refuses?.some(({ mounts }) => mounts?.includes(invention.target));
  return namesPath(output, invention.target) && !isRefusedMount && !accessError.test(output);
}

/** Matches the paths from which programs read their settings without being told to. */
const settingsPath = /\/etc\/|conf|^\/docker-entrypoint|\.(?:cnf|cfg|ini|ya?ml|toml|json)$/;

/** True if the program that failed reads an invention, and its error shows no other cause. */
function isRead(invention: Invention, task: FailedTask): boolean {
  const { container, image, end } = task;
  const missing = missingProgramIn(end);
  const isMissing = missing !== undefined;
  if (end.reason === 'engine-error' && !isMissing) return false;

  // An example tag may select another version of the image, with other settings and programs.
  const isUnhealthy = end.reason === 'unhealthy';
  const isExplained = isMissing || isRefusedSetting(task);
  if (isValueOf(invention, ['image'])) return isExplained && !(missing && isMisspelt(missing, image));

  const line = isUnhealthy ? (container.Healthcheck?.Test ?? []).join(' ') : commandLineOf(container);
  const folder = container.Dir || image?.workingDir || '/';
  const runsInFolder = invention.kind === 'folder' && isAtOrBelow(folder, invention.target);
  const isUsed = 'target' in invention && (end.usedFiles ?? []).some((path) => isAtOrBelow(path, invention.target));
  // A script that misses a file in an unseen folder takes a course that the real one may never take.
  if (isUsed && invention.kind === 'folder' && !isRefusedSetting(task) && !unknownHost.test(end.output)) return true;
  if (isMissing) return runsInFolder && end.output.includes('./');

  const namesOtherFile = pathsIn(end.output).some((path) => !path.includes('/bin/'));
  if (isExplained || namesOtherFile || unknownHost.test(end.output) || accessError.test(end.output)) return false;

  // A server that complains may mean any of its settings. A silent end counts only if the command uses the invention.
  const complains = !isUnhealthy && end.exitCode !== 0 && end.output !== '';
  const readsVariables = complains || line.includes('$');
  if (invention.kind === 'variables') return readsVariables;
  if (isValueOf(invention, ['environment'])) return line.includes('$');
  if (invention.kind === 'value') {
    const mayBeKilled = killCommand.test((container.Healthcheck?.Test ?? []).join(' '));
    if (isValueOf(invention, ['test'])) return isUnhealthy || mayBeKilled;
    return !isUnhealthy && isValueOf(invention, ['command', 'entrypoint']);
  }

  return (
    namesPath(line, invention.target) ||
    isUsed ||
    (readsVariables && namesPath((container.Env ?? []).join(' '), invention.target)) ||
    (complains && (runsInFolder || settingsPath.test(invention.target)))
  );
}

/** A health check may end its container by itself. */
const killCommand = /\bp?kill(?:all)?\b/;

const placeholderOrLineEnd = /\{\{.*?\}\}|\n/;

/** True if the error is one of Traefik's or the catalogue's refusals, each of which has its cause in the spec. */
const isRefusedSetting = ({ image, end }: FailedTask): boolean =>
  hasTraefikSettingError(end.output) ||
  (image?.refuses ?? [])
    .flatMap(({ log }) => log.split(placeholderOrLineEnd))
    .some((part) => part.trim().length > 12 && end.output.includes(part.trim()));

const missingProgram = /([^\s:"]+)"?: (?:(?:command )?not found$|executable file not found|stat .*no such file)/;

const missingProgramIn = ({ output }: TaskEnd): string | undefined => missingProgram.exec(output)?.[1];

const installer =
  /\b(?:apk|apt|apt-get|yum|dnf|microdnf|zypper|pip3?|npm|yarn|gem|go|cargo|pecl|composer)\s[^;&|]{0,200}\b(?:add|install|i|require)\b|install_packages|chmod \S*x|\b(?:tar|unzip) |\| *(?:ba)?sh\b/;
const programFolder = /\/s?bin(?:\/|$)|^\/(?:docker-entrypoint\.d|custom-cont-init\.d)/;
/** The programs whose absence from an image the catalogue records on purpose, as so many health checks call them. */
const commonPrograms: ReadonlySet<string> = new Set(['sh', 'bash', 'curl', 'wget', 'nc']);
/** A short name is one letter away from many other programs, as `ssh` is from `sh`. */
const isMisspelt = (program: string, image: ImageDefinition | undefined): boolean =>
  program.length > 3 &&
  !commonPrograms.has(program) &&
  closestSpelling(program, [...(image?.tools ?? []), ...commonPrograms]) !== undefined;

/** Matches a shell's error for a program at a relative path, and captures the path. */
const relativeProgram = /(\.\/[^\s:]+): (?:Permission denied|Is a directory|not found)$/;
const programFamily = /^[a-z]+[-_]/;

/** Returns the program that the task missed, if the real container may have it although our list doesn't. */
export function unlistedProgram(
  task: FailedTask,
  inventions: readonly Invention[],
  isListWhole: boolean,
): string | undefined {
  const { container, image, end } = task;
  // We also invent the working folder of an undescribed image, so a relative path may mean another file there.
  const relative = relativeProgram.exec(end.output)?.[1];
  if (relative && image?.unknown && !container.Dir && !isListWhole) return relative;

  // A health check may wait for the work of a script that lacks a program.
  const program = (missingProgramIn(end) ?? end.missedProgram)?.split('/').at(-1);
  if (!program || !image || quotedCommandLine.test(end.output)) return undefined;

  const line = commandLineOf(container);
  const files = [
    ...(container.Configs ?? []).map(({ File }) => File?.Name),
    ...(container.Mounts ?? []).map(({ Target }) => Target),
  ];
  const runsOwnScript = pathsIn(line).some(
    (path) => path.endsWith('.sh') && files.some((file) => file && isAtOrBelow(path, file)),
  );
  // A program that is missing for the installation itself, such as apk on Debian, really is missing.
  const installation = installer.exec(line);
  const isUsedLater = end.reason === 'unhealthy' || (installation && line.indexOf(program) > installation.index);
  if (isUsedLater && (installation || runsOwnScript)) return program;

  const searchPath = container.Env?.find((pair) => pair.startsWith('PATH=')) ?? '';
  const bringsPrograms = (target: string) => programFolder.test(target) || namesPath(searchPath, target);
  if (inventions.some((invention) => 'target' in invention && bringsPrograms(invention.target))) return program;

  const { tools = [] } = image;
  if (isListWhole || commonPrograms.has(program) || isMisspelt(program, image)) return undefined;
  // The list for an official image lacks only its server's rarer helpers, such as pg_controldata.
  const family = programFamily.exec(program)?.[0];
  const mayHaveIt = image.name.includes('/') || (family && tools.some((tool) => tool.startsWith(family)));
  return mayHaveIt ? program : undefined;
}

/** Matches the error for a whole command line that is given as the name of a program. */
const quotedCommandLine = /exec: "[^"\s]*\s/;

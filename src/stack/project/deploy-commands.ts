// Finds the commands of a script that deploy a stack or start a Compose file, and the files that they get.
import { baseName, pathParts, sharedEnd } from './disk';
import { findSelectedContext, readScriptOptions } from './script-options';
import {
  copyProgram,
  findDockerArguments,
  findOutputs,
  findOwnDeployArguments,
  parseOptions,
  programOf,
} from './scripts/arguments';
import type { ActionStep, Steps } from './scripts/pipelines';
import type { ShellCommand } from './scripts/shell';
import { anyText } from './scripts/variables';
import type { SwarmSettings } from './types';

/** A path as a command writes it. It may have `anyText`, and may be that of another machine. */
export interface WrittenPath {
  readonly path: string;
  readonly folder: string | undefined;
  /** What a pipeline changes in the file before Docker reads it. */
  readonly rewrite?: 'variables' | 'anything' | undefined;
}

export interface DeployCommand {
  readonly files: readonly WrittenPath[];
  /** Undefined if an unknown variable gives the name. */
  readonly name: string | undefined;
  /** The name with `anyText`, if only a part of it is unknown. */
  readonly namePattern?: string;
  readonly prunes: boolean;
  readonly options?: SwarmSettings;
  /** True for `swarmscope deploy`. */
  readonly isOwn?: boolean;
}

const stackName = /^[a-z0-9][\w-]*$/i;
/** Matches the words that a manual writes in place of a name. */
const placeholder = /^(?:[A-Z_]+|(?:your|my)?[-_]?stack[-_]?name|your[-_].*)$/;
const deployOption = /^(?:-c|--compose-file|--resolve-image|--orchestrator)$/;
const pruneOption = /^--prune(?:=(?:true|1))?$/;
const composeOption = /^(?:-[fpo]|--(?:file|project-name|project-directory|env-file|profile|output))$/;
const yamlPath = /^[^\s=]+\.ya?ml(?:\.\w+)?$/i;
const standardInput = /^(?:-|\/dev\/stdin)$/;
const editor = /^(?:g?sed|yq|perl)$/;
const inPlaceOption = /^(?:-[a-zE]{0,2}i|--in-?place)/;
const remoteHost = /^[^/]*:/;

/** Stands for the file that Compose reads without `-f`. */
export const defaultComposeFile = 'docker-compose.yml';

/** Returns the files of a `docker compose` command with this subcommand. */
export function findComposeFiles(command: ShellCommand, subcommand: string): WrittenPath[] {
  const words = findDockerArguments(command, 'compose') ?? [];
  const { operands, valuesOf } = parseOptions(words, (option) => composeOption.test(option));
  if (operands[0] !== subcommand) return [];

  const files = valuesOf('-f', '--file');
  return (files.length > 0 ? files : [defaultComposeFile]).map((path) => ({ path, folder: command.folder }));
}

/** True if a command gets its list of files from a variable or from another command, so that it may merge any. */
export function mergesUnknownFiles(command: ShellCommand): boolean {
  const ofCompose = findDockerArguments(command, 'compose');
  const words = ofCompose ?? findDockerArguments(command, 'stack deploy', 'stack config') ?? [];
  const { operands, valuesOf } = parseOptions(
    words,
    (option) => composeOption.test(option) || deployOption.test(option),
  );
  if (operands[0] !== anyText) return false;

  return ofCompose ? operands.includes('config') : valuesOf('-c', '--compose-file').length === 0;
}

function findInputs(command: ShellCommand): WrittenPath[] {
  const ofCompose = findComposeFiles(command, 'config');
  if (ofCompose.length > 0) return ofCompose;

  const outputs = findOutputs(command);
  return [...command.words, ...command.inputs]
    .filter((path) => yamlPath.test(path) && !outputs.includes(path))
    .map((path) => ({ path, folder: command.folder }));
}

function judgeRewrite(command: ShellCommand): WrittenPath['rewrite'] {
  const program = programOf(command);
  if (program === 'envsubst') return 'variables';

  const passesOn = program === 'cat' || program === 'tee' || copyProgram.test(program);
  return passesOn || findDockerArguments(command, 'stack config') ? undefined : 'anything';
}

export const strongestRewrite = (rewrites: readonly WrittenPath['rewrite'][]): WrittenPath['rewrite'] =>
  rewrites.includes('anything') ? 'anything' : rewrites.find(Boolean);

/** True if two paths end alike, as far as both are known. */
function mayBeSameFile(one: string, other: string): boolean {
  const known = (path: string) => pathParts(path).filter((part) => part !== '.' && part !== anyText).length;
  return sharedEnd(one, other) >= Math.max(1, Math.min(known(one), known(other), 2));
}

const maxOrigins = 20;

/** Remembers from which files the commands of a script have made other files. */
class MadeFiles {
  readonly #byName = new Map<string, { readonly path: string; readonly origins: readonly WrittenPath[] }>();

  trace(file: WrittenPath): readonly WrittenPath[] {
    const made = this.#byName.get(baseName(file.path));
    return made && mayBeSameFile(made.path, file.path) ? made.origins : [file];
  }

  /** Returns the files that go into a pipe. */
  tracePipe(commands: readonly ShellCommand[]): WrittenPath[] {
    const rewrites = commands.map(judgeRewrite);
    const origins = commands.flatMap(findInputs).flatMap((file) => this.trace(file));
    return origins
      .slice(0, maxOrigins)
      .map((file) => ({ ...file, rewrite: strongestRewrite([file.rewrite, ...rewrites]) }));
  }

  note(command: ShellCommand): void {
    const editsInPlace = editor.test(programOf(command)) && command.words.some((word) => inPlaceOption.test(word));
    for (const file of editsInPlace ? findInputs(command) : []) {
      const origins = this.trace(file).map((origin): WrittenPath => ({ ...origin, rewrite: 'anything' }));
      this.#byName.set(baseName(file.path), { path: file.path, origins });
    }

    for (const output of findOutputs(command)) {
      const path = output.replace(remoteHost, '');
      const origins = this.tracePipe([...command.feeders, command]);
      if (origins.length > 0) this.#byName.set(baseName(path), { path, origins });
    }
  }
}

/** Returns a command, unless it is a manual's example for any stack. */
function toDeployCommand(files: readonly WrittenPath[], name: string, prunes: boolean): DeployCommand[] {
  if (files.length === 0) return [];
  if (name.includes(anyText)) return [{ files, name: undefined, namePattern: name, prunes }];

  return stackName.test(name) && !placeholder.test(name) ? [{ files, name, prunes }] : [];
}

const ownSwitch = /^(?:-[ydq]+|--(?:yes|prune|detach|quiet|with-registry-auth|show-values|verbose))$/;

/** Returns Docker's arguments for a `swarmscope deploy` that names its files. */
function translateOwnDeploy(command: ShellCommand): string[] | undefined {
  const words = findOwnDeployArguments(command);
  if (!words || words.includes('--rollback')) return undefined;

  const { operands, valuesOf } = parseOptions(words, (option) => !ownSwitch.test(option));
  const exact = valuesOf('-c', '--compose-file');
  const files = [...exact, ...operands.filter((operand) => yamlPath.test(operand))];
  const named = exact.length > 0 ? operands.filter((operand) => !yamlPath.test(operand)) : [];
  const [name = anyText] = [...valuesOf('--stack'), ...named];
  return [...files.flatMap((file) => ['-c', file]), ...words.filter((word) => pruneOption.test(word)), name];
}

function readDeployCommand(command: ShellCommand, made: MadeFiles): DeployCommand[] {
  const ofDocker = findDockerArguments(command, 'stack deploy', 'stack up');
  const words = ofDocker ?? translateOwnDeploy(command);
  if (!words) return [];

  const { operands, valuesOf } = parseOptions(words, (option) => deployOption.test(option));
  const trace = (path: string) => made.trace({ path, folder: command.folder });
  const piped = [...made.tracePipe(command.feeders), ...command.inputs.filter((path) => path !== '-').flatMap(trace)];
  const paths = new Set(valuesOf('-c', '--compose-file').flatMap((list) => list.split(',')));
  const files = [...paths].flatMap((path) => (standardInput.test(path) ? piped : trace(path)));

  // A variable may hold more options.
  const name = operands.find((operand) => operand !== anyText) ?? operands[0] ?? '';
  const prunes = words.some((word) => pruneOption.test(word));
  return toDeployCommand(files, name, prunes).map((found) => (ofDocker ? found : { ...found, isOwn: true }));
}

const stackAction = /stack|swarm/i;
const fileInput = /^(?:(?:stack|compose)[-_]?)?files?(?:[-_]name)?$/;
const nameInput = /^(?:stack[-_]?)?name$|^stack$/;
const loginInput = /registry[-_]auth$/;
const pathSeparator = /[\s,]+/;

function readDeployAction({ action, inputs }: ActionStep, made: MadeFiles): DeployCommand[] {
  if (!stackAction.test(action)) return [];

  const input = (key: RegExp) => Object.entries(inputs).find(([name]) => key.test(name))?.[1] ?? '';
  const paths = input(fileInput)
    .split(pathSeparator)
    .filter((path) => yamlPath.test(path));
  const options = { 'with-registry-auth': input(loginInput) === 'true' || undefined };
  const files = paths.flatMap((path) => made.trace({ path, folder: undefined }));
  return toDeployCommand(files, input(nameInput), inputs.prune === 'true').map((found) => ({ ...found, options }));
}

/** Returns a script's deployments. For a file that the script makes itself, they have the files that it is made from. */
export function findDeployCommands({ commands, actions }: Steps): DeployCommand[] {
  const made = new MadeFiles();
  const found: DeployCommand[] = [];
  let context: string | undefined;
  for (const command of commands) {
    context = findSelectedContext(command) ?? context;
    const deployments = readDeployCommand(command, made);
    if (deployments.length === 0) made.note(command);
    found.push(...deployments.map((one) => ({ ...one, options: readScriptOptions(command, context) })));
  }
  return [...found, ...actions.flatMap((step) => readDeployAction(step, made))];
}

import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { relativePath } from './disk';
import { nameFromPath } from './names';
import { findSwarmSettings } from './script-options';
import type { LeftOut, Project, ProjectStack, SwarmSettings } from './types';
import { projectVersion, unknownSwarm } from './types';

/** Of the files that come in crowds, only this many are named. */
const fewFiles = 3;
const crowdedKinds: readonly LeftOut['kind'][] = ['suspected', 'limit', 'ignored', 'excluded'];

/** Says what a project leaves out, in one line for each reason. Paths are relative to `folder`. */
export function leftOutLines({ leftOut }: Pick<Project, 'leftOut'>, folder: string): Message[] {
  return [...Map.groupBy(leftOut, ({ reason }) => english(reason)).values()].flatMap((entries) => {
    const [first] = entries;
    if (!first || first.kind === 'other') return [];

    const shown = crowdedKinds.includes(first.kind) ? entries.slice(0, fewFiles) : entries;
    const names = shown.map(({ path }) => relativePath(folder, path) || '.').join(', ');
    if (shown.length === entries.length) return say('Left out {0}: {1}.', names, [first.reason]);
    return say('Left out {0} and {1} more: {2}.', names, entries.length - shown.length, [first.reason]);
  });
}

const plainWord = /^(?!(?:null|true|false|yes|no|on|off|y|n)$)[a-z_/][\w./*-]*$/i;
export const yamlWord = (text: string): string => (plainWord.test(text) ? text : JSON.stringify(text));

/** Writes a project file for `folder` that states all that a search has found. */
export function projectFileText({ stacks, isOneNode }: Project, folder: string): string {
  const sure = stacks.filter(({ evidence }) => evidence.level !== 'guessed');
  const unsure = stacks.filter((stack) => !sure.includes(stack));
  const swarms = [...findSwarmSettings(sure)];

  const parts = [
    [`version: ${projectVersion}`],
    sure.length > 0 ? [stacksComment, 'stacks:', ...stackLines(sure, folder)] : [],
    swarms.length > 0 ? [swarmsComment, 'swarms:', ...swarms.flatMap((entry) => swarmLines(...entry))] : [],
    unsure.length > 0 ? [unsureComment, 'unsure:', ...unsure.map((stack) => unsureLine(stack, sure, folder))] : [],
    isOneNode === undefined ? [] : [nodesComment, `nodes: ${isOneNode ? 1 : 'several'}`],
    [otherKeys],
  ];
  return parts.flatMap((lines) => (lines.length > 0 ? `${lines.join('\n')}\n` : [])).join('\n');
}

const stacksComment = `\
# The stacks of this repository, under the names that they have in the swarm. Paths are relative to this file.
# The stacks without "swarm" run together.`;
const swarmsComment = `\
# How 'swarmscope deploy' reaches each swarm, as your scripts show. The stacks without "swarm" belong to main.`;
const unsureComment = `\
# Nothing shows that you deploy these files, so their problems are only doubts. Move them to "stacks", or exclude them.`;
const nodesComment = '# With one node, no task can move away from its data.';
const otherKeys = `\
# variables: common.env      # for all stacks; a stack can have its own "variables" too
# cluster: cluster.yml       # a description, or a snapshot from 'swarmscope snapshot'
# images: images.yml         # descriptions of your images
# copies: {/srv/conf: conf}  # the repository's files for paths on the nodes, and for external configs
# exclude: [archive/**]      # files and folders that Swarmscope skips
# ignore: [idle-timeout]  # codes of problems to leave out`;

const listFiles = ({ files }: ProjectStack, folder: string): string =>
  `[${files.map((file) => yamlWord(relativePath(folder, file))).join(', ')}]`;

function stackLines(stacks: readonly ProjectStack[], folder: string): string[] {
  const keys = new Set<string>();

  return stacks.flatMap((stack) => {
    const { name, swarm, files } = stack;
    const isTaken = (key: string) => keys.has(key) || (key !== name && stacks.some((other) => other.name === key));
    // A mapping has each key once, so a stack with another one's name is listed under its swarm or its files.
    const paths = files.map((file) => relativePath(folder, file));
    const choices = [name, ...(swarm === unknownSwarm ? [] : [`${name}-${swarm}`]), ...paths.slice(-1)];
    const key = choices.find((one) => !isTaken(one)) ?? `${name}: ${paths.join(' + ')}`;
    keys.add(key);

    const remark = swarm === unknownSwarm ? '  # It has the name or a port of another stack.' : '';
    return [
      `  ${yamlWord(key)}:`,
      ...(key === name ? [] : [`    name: ${yamlWord(name)}`]),
      `    files: ${listFiles(stack, folder)}`,
      ...(swarm === undefined ? [] : [`    swarm: ${yamlWord(swarm)}${remark}`]),
    ];
  });
}

function swarmLines(swarm: string, settings: SwarmSettings): string[] {
  const write = (value: SwarmSettings[keyof SwarmSettings]) =>
    typeof value === 'object' ? `[${value.map(yamlWord).join(', ')}]` : value === true ? 'true' : yamlWord(`${value}`);

  return [`  ${yamlWord(swarm)}:`, ...Object.entries(settings).map(([key, value]) => `    ${key}: ${write(value)}`)];
}

function unsureLine(stack: ProjectStack, sure: readonly ProjectStack[], folder: string): string {
  const { name, files } = stack;
  const isFileEnough =
    files.length === 1 && name === nameFromPath(files[0]) && sure.every((other) => other.files.at(-1) !== files[0]);

  return `  - ${isFileEnough ? yamlWord(relativePath(folder, files[0])) : `{name: ${yamlWord(name)}, files: ${listFiles(stack, folder)}}`}`;
}

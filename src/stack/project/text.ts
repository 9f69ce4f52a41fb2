import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { relativePath } from './disk';
import type { LeftOut, Project } from './types';

/** Of the files that come in crowds, only this many are named. */
const fewFiles = 3;
const crowdedKinds: readonly LeftOut['kind'][] = ['suspected', 'limit', 'ignored', 'excluded'];

/** Says what a project leaves out, in one line for each reason. Paths are relative to `folder`. */
export function leftOutLines({ leftOut }: Pick<Project, 'leftOut'>, folder: string): Message[] {
  return [...groupBy(leftOut, ({ reason }) => english(reason)).values()].flatMap((entries) => {
    const [first] = entries;
    if (!first || first.kind === 'other') return [];

    const shown = crowdedKinds.includes(first.kind) ? entries.slice(0, fewFiles) : entries;
    const names = shown.map(({ path }) => relativePath(folder, path) || '.').join(', ');
    if (shown.length === entries.length) return say('Left out {0}: {1}.', names, [first.reason]);
    return say('Left out {0} and {1} more: {2}.', names, entries.length - shown.length, [first.reason]);
  });
}

const plainWord = /^(?!(?:null|true|false|yes|no|on|off|y|n)$)[a-z_][\w./-]*$/i;
const yamlWord = (text: string): string => (plainWord.test(text) ? text : JSON.stringify(text));

/** Writes a project file for `folder` with the stacks that a search has found. */
export function projectFileText({ stacks, leftOut }: Project, folder: string): string {
  const listOf = (files: readonly string[]) => files.map((file) => yamlWord(relativePath(folder, file))).join(', ');
  const variants = leftOut.flatMap(({ stack }) => stack ?? []);
  const entries = stacks.flatMap(({ name, files }) => [
    `  ${yamlWord(name)}:`,
    `    files: [${listOf(files)}]`,
    ...variants
      .filter((variant) => variant.name === name)
      .map((variant) => `    # A variant: [${listOf(variant.files)}]`),
  ]);
  return `\
# The stacks of this repository, under the names that they have in the swarm. Paths are relative to this file.
stacks:
${entries.join('\n')}

# variables: common.env      # for all stacks; a stack can have its own "variables" too
# cluster: cluster.yml       # a description, or a snapshot from 'swarmscope snapshot'
# images: images.yml         # descriptions of your images
# copies: {/srv/conf: conf}  # the repository's files for paths on the nodes, and for external configs
# exclude: [archive/**]      # files and folders that the search skips
# ignore: [idle-connection]  # codes of problems to leave out
`;
}

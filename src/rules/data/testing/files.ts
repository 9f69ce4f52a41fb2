// Parts of stack files, and a finder for the rules that need more than one file and a swarm.
import { stringify } from 'yaml';
import { english } from '../../../formats/message';
import { withImageRecords } from '../../../simulation/daemon/images/images-text';
import { readCluster } from '../../../stack/checks/cluster/read-cluster';
import { loadStack } from '../../../stack/compose/load';
import type { Cause } from '../../cause';
import { checkStacks } from '../../check/check';
import type { FileInput } from '../../testing/finders';

export const db = (settings: object, more: object = {}) => ({ stack: { services: { db: settings }, ...more } });

export const constrained = (...constraints: string[]) => ({ deploy: { placement: { constraints } } });

export const nfsOptions = { type: 'nfs', o: 'addr=192.0.2.1', device: ':/rows' };

/** Matches a problem that has the words, and no quick fix. */
export const withoutFix = (words: string): RegExp => new RegExp(`^(?!.*FIXED).*${RegExp.escape(words)}`, 's');

/** Returns the text that describes an image which a Dockerfile of the repository builds. */
export function builtOn(name: string, base: string, config: object = {}): string | undefined {
  const steps = { lines: {}, files: {}, removed: [], added: [], hasUnreadSettings: false };
  const dockerfile = { path: 'Dockerfile', base, ...steps };
  return withImageRecords(undefined, [{ name, source: 'dockerfile', config, dockerfile }]);
}

type Version = Pick<FileInput, 'stack' | 'files'>;

interface ProjectInput extends Version, Pick<FileInput, 'cluster' | 'images'> {
  /** The stack in the base of a comparison. */
  readonly base?: Version;
  /** The stack's name, if it is known. */
  readonly name?: string;
  readonly isOwnDeployment?: boolean;
}

function load({ stack, files = {} }: Version) {
  const source = { name: 'shop.yml', text: stringify(stack) };
  return {
    stack: loadStack({ files: [source], folder: '/repo', env: {}, keepUnset: true }),
    contents: new Map(Object.entries(files).map(([name, text]) => [`/repo/${name}`, btoa(text)])),
  };
}

/** Each text is `LEVEL: MESSAGE`. After it, a line with `FIXED:` has the title of each quick fix. */
export const inProject =
  ({ code }: Cause) =>
  ({ base, cluster, images, name, isOwnDeployment, ...version }: ProjectInput): string[] => {
    const { stack, contents } = load(version);
    const old = base && load(base);
    const problems = checkStacks([{ stack, name, isOwnDeployment }], {
      contents,
      images,
      cluster: cluster && readCluster(JSON.stringify(cluster)),
      earlier: old && new Map([[stack, { config: old.stack.config, contents: old.contents }]]),
    });

    return problems
      .filter((problem) => problem.code === code)
      .map(({ level, message, fixes }) =>
        [`${level}: ${english(message)}`, ...fixes.map(({ title }) => `FIXED: ${english(title)}`)].join('\n'),
      );
  };

import { stringify } from 'yaml';
import { readCluster } from '../../../stack/checks/cluster/read-cluster';
import { english } from '../../../stack/checks/file-problem';
import { loadStack } from '../../../stack/compose/load';
import { editsOf } from '../../../stack/fixes/testing/stacks';
import { applyEdits } from '../../../stack/fixes/text-edits';
import type { CheckOptions } from '../check';
import { checkStacks } from '../check';

export interface Surroundings
  extends Pick<CheckOptions, 'engine' | 'images' | 'isProject' | 'absentMounts' | 'meantAbsent'> {
  /** The texts of the files beside the stack file. */
  readonly files?: Readonly<Record<string, string>>;
  /** The description of the swarm. */
  readonly cluster?: object;
  /** The other stacks, which aren't checked themselves. */
  readonly beside?: readonly object[];
}

const load = (name: string, text: string) =>
  loadStack({ files: [{ name, text }], folder: '/repo', env: {}, keepUnset: true });

/** Checks a stack, and returns its problems with one code. `fixed` is the file after the first quick fix. */
export function problemsOf(code: string, stack: object, surroundings: Surroundings = {}) {
  const { files = {}, cluster, beside = [], ...options } = surroundings;
  const text = stringify(stack, { aliasDuplicateObjects: false, lineWidth: 0 });
  const contents = new Map(Object.entries(files).map(([name, content]) => [`/repo/${name}`, btoa(content)]));
  const others = beside.map((other, index) => ({
    stack: load(`other${index}.yml`, stringify(other)),
    name: `other${index}`,
    isNeighbour: true,
  }));

  const found = checkStacks([{ stack: load('shop.yml', text), name: 'shop' }, ...others], {
    ...options,
    contents,
    ...(cluster && { cluster: readCluster(JSON.stringify(cluster)) }),
  });

  return found
    .filter((problem) => problem.code === code)
    .map(({ level, message, range, fixes }) => {
      const [fix] = fixes;
      return {
        level,
        message: english(message),
        marked: text.slice(range.start, range.end),
        fixed: fix && applyEdits(text, editsOf(fix)),
      };
    });
}

export const levelsOf = (...args: Parameters<typeof problemsOf>) => problemsOf(...args).map(({ level }) => level);

export const isReported = (...args: Parameters<typeof problemsOf>): boolean => problemsOf(...args).length > 0;

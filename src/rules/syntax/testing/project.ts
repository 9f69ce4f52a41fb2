// A finder for the tables whose rows need several files, a file's exact text, or the titles of the fixes.
import { stringify } from 'yaml';
import { english } from '../../../formats/message';
import type { Fix } from '../../../problems/fix';
import { findFileStep } from '../../../problems/fix';
import { readCluster } from '../../../stack/checks/cluster/read-cluster';
import type { FileProblem } from '../../../stack/checks/file-problem';
import type { LoadedStack } from '../../../stack/compose/load';
import { loadStack } from '../../../stack/compose/load';
import { applyEdits } from '../../../stack/fixes/text-edits';
import type { Cause } from '../../cause';
import type { CheckOptions, StackToCheck } from '../../check/check';
import { checkStacks } from '../../check/check';
import { groupProblems } from '../../check/grouping';

/** The contents of a stack file, or its text. */
type StackFile = object | string;

export interface Project
  extends Omit<StackToCheck, 'stack'>,
    Pick<CheckOptions, 'engine' | 'isProject' | 'isOneNode' | 'isOneNodeStated' | 'meantAbsent'> {
  readonly stack: StackFile;
  /** The second and third file that `-c` names. */
  readonly override?: StackFile;
  readonly lastOverride?: StackFile;
  /** The stack file in the base of a comparison. */
  readonly earlier?: StackFile;
  /** The other stacks, which aren't checked themselves. */
  readonly beside?: readonly StackFile[];
  /** Another override of the same base file, which is checked beside this stack. */
  readonly variant?: StackFile;
  /** The variables of the deploying shell. */
  readonly env?: Readonly<Record<string, string>>;
  /** The texts of the files beside the stack file. A missing file has null. */
  readonly files?: Readonly<Record<string, string | null>>;
  /** The description of the swarm. */
  readonly cluster?: object;
  /** The stack is called `shop`, unless this says that its name is unknown. */
  readonly isUnnamed?: boolean;
  /** True if the file comes from the standard input. */
  readonly isPiped?: boolean;
  /** True to fold the repeats of a problem, as a report does. */
  readonly isGrouped?: boolean;
}

function load(name: string, given: readonly (StackFile | undefined)[], env: Project['env'] = {}): LoadedStack {
  const files = given
    .filter((file) => file !== undefined)
    .map((file, index) => ({
      name: index === 0 ? name : `override${index}.yml`,
      text: typeof file === 'string' ? file : stringify(file, { aliasDuplicateObjects: false, lineWidth: 0 }),
    }));
  return loadStack({ files, folder: '/repo', env, keepUnset: true });
}

function check(stack: LoadedStack, project: Project): FileProblem[] {
  const { beside = [], files = {}, cluster, earlier, variant, isUnnamed } = project;
  const contents = new Map(Object.entries(files).map(([name, text]) => [`/repo/${name}`, text && btoa(text)]));
  const others = beside.map((other, index) => ({
    stack: load(`other${index}.yml`, [other]),
    name: `other${index}`,
    isNeighbour: true,
  }));
  if (variant) others.push({ stack: load('shop.yml', [project.stack, variant]), name: 'variant', isNeighbour: true });

  return checkStacks([{ ...project, stack, name: isUnnamed ? undefined : 'shop' }, ...others], {
    ...project,
    contents,
    cluster: cluster && readCluster(JSON.stringify(cluster)),
    earlier: new Map(earlier ? [[stack, { config: load('shop.yml', [earlier]).config, contents }]] : []),
  });
}

const describeFix = ({ title, isSafe, isSecondChoice }: Fix): string =>
  `${english(title)}${isSafe ? ' (safe)' : ''}${isSecondChoice ? ' (second choice)' : ''}`;

function describe({ level, file, range, message, fixes }: FileProblem, { sources }: LoadedStack): string {
  const textOf = (wanted: string) => sources.find(({ name }) => name === wanted)?.document.text ?? '';
  const problem = `${level} at ${textOf(file).slice(range.start, range.end)}: ${english(message)}`;
  const step = fixes[0] && findFileStep(fixes[0]);
  if (!step) return `${problem}\nNO FIX`;

  return `${problem}\nFIXES: ${fixes.map(describeFix).join(' | ')}\nFIXED:\n${applyEdits(textOf(step.file), step.edits)}`;
}

/**
 * Each text is `LEVEL at MARKED TEXT: MESSAGE`. After it stands `NO FIX`, or `FIXES:` with their titles and `FIXED:` with
 * the file that the first one leaves.
 */
export const inProject =
  (...causes: Cause[]) =>
  (project: Project): string[] => {
    const name = project.isPiped ? '-' : 'shop.yml';
    const stack = load(name, [project.stack, project.override, project.lastOverride], project.env);

    const problems = check(stack, project).filter((problem) => causes.some(({ code }) => code === problem.code));
    return (project.isGrouped ? groupProblems(problems) : problems).map((problem) => describe(problem, stack));
  };

/** A stack file with the service `web`, and with the other top-level keys. */
export const fileWith = (web: object, more: object = {}) => ({ services: { web }, ...more });

export const web = (...args: Parameters<typeof fileWith>) => ({ stack: fileWith(...args) });

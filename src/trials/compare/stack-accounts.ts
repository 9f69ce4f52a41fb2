// Says for each stack of a comparison what it is made from, and whether its change could be judged.
import type { History, UnreadChange } from '../../client/revision';
import { say } from '../../formats/message';
import type { LoadedStack } from '../../stack/compose/load';
import { toAbsolutePath } from '../../stack/compose/paths';
import type { ProjectDisk } from '../../stack/project/disk';
import type { OpenedStack } from '../../stack/project/open';
import { isUnsure } from '../../stack/project/open';
import type { Analysis } from '../analysis/analysis';
import type { StackAccount } from './account';
import { unrendered } from './account';
import { listInputs, resolveInputs } from './inputs';
import type { Sides } from './sides';

/** What a trial has found out about a stack. */
export interface TriedInputs extends Pick<StackAccount, 'isAffected' | 'gap' | 'oversized'> {
  /** The stack on both sides, with examples and with the repository's files for paths on the nodes. */
  readonly forms: readonly LoadedStack[];
  /** Their paths start at the repository's top. */
  readonly dockerfiles: readonly string[];
}

interface Compared {
  readonly sides: Sides;
  /** Undefined without a trial. The rules then judge every stack that can be read. */
  readonly tried: ReadonlyMap<OpenedStack, TriedInputs> | undefined;
  /** The stacks that can no longer be read. */
  readonly unread: Analysis['unread'];
}

const unreadable = (error: string): UnreadChange => ({
  reason: say('the stack can’t be read: {0}', error),
  step: say('Fix that, and plan again.'),
});

const withEvidence = ({ opened, stack }: Analysis['unread'][number]) => ({ opened, stack, isUnsure: isUnsure(opened) });

export async function listStackAccounts(
  { sides, tried, unread }: Compared,
  { root }: History,
  disks: readonly ProjectDisk[],
): Promise<StackAccount[]> {
  const unreadNow = [...unread, ...sides.stillUnread];
  const read = [...sides.stacks, ...sides.templates, ...sides.removed, ...sides.superseded];
  const onlyNamed = unreadNow.filter(({ opened }) => !read.some((one) => one.opened === opened));
  const mayBeUnchanged = [...sides.templates, ...sides.stillUnread, ...sides.superseded].map(({ opened }) => opened);

  function findGap(opened: OpenedStack): UnreadChange | undefined {
    if (sides.templates.some((one) => one.opened === opened)) return unrendered;

    const error = unreadNow.find((one) => one.opened === opened)?.error;
    if (error !== undefined) return unreadable(error);

    // Without a trial, a stack that has no base is checked as a whole.
    return tried && (sides.withoutBase.get(opened) ?? tried.get(opened)?.gap);
  }

  const accounts: StackAccount[] = [];
  for (const { opened, stack, isUnsure } of [...read, ...onlyNamed.map(withEvidence)]) {
    const trial: TriedInputs = tried?.get(opened) ?? {
      isAffected: !mayBeUnchanged.includes(opened),
      forms: [],
      dockerfiles: [],
    };
    const gap = findGap(opened);

    const forms = [read.find((one) => one.opened === opened), sides.earlier.get(opened)].flatMap((form) => form ?? []);
    const declared = [opened, ...forms.map((form) => form.opened)];
    const { files, mounts } = listInputs(declared, [...forms.map(({ written }) => written), ...trial.forms]);
    const dockerfiles = trial.dockerfiles.map((path) => toAbsolutePath(root, path));
    // The project file or the script has been read, even if the stack couldn't be tried.
    const deployers = gap ? [] : declared.flatMap(({ evidence }) => evidence?.file ?? []);
    const inputs = await resolveInputs({ files: [...files, ...dockerfiles, ...deployers], mounts }, root, disks);

    accounts.push({ opened, stack, isUnsure, inputs, gap, isAffected: trial.isAffected, oversized: trial.oversized });
  }
  return accounts;
}

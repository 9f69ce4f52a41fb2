// Says for each stack of a comparison what it is made from, and whether its change could be judged.
import type { History, UnreadChange } from '../../client/revision';
import { say } from '../../formats/message';
import type { LoadedStack } from '../../stack/compose/load';
import { toAbsolutePath } from '../../stack/compose/paths';
import type { ProjectDisk } from '../../stack/project/disk';
import type { OpenedStack } from '../../stack/project/open';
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
  step: say('Repair that, and plan again.'),
});

export async function listStackAccounts(
  { sides, tried, unread }: Compared,
  { root }: History,
  disks: readonly ProjectDisk[],
): Promise<StackAccount[]> {
  const unreadNow = [...unread, ...sides.stillUnread];
  const read = [...sides.stacks, ...sides.templates, ...sides.removed, ...sides.superseded];
  const onlyNamed = unreadNow.filter(({ opened }) => !read.some((one) => one.opened === opened));

  const accounts: StackAccount[] = [];
  for (const { opened, stack } of [...read, ...onlyNamed]) {
    const forms = [read.find((one) => one.opened === opened), sides.earlier.get(opened)].flatMap((form) => form ?? []);
    const trial = tried?.get(opened);
    const declared = [opened, ...forms.map((form) => form.opened)];
    const { files, mounts } = listInputs(declared, [...forms.map(({ written }) => written), ...(trial?.forms ?? [])]);
    const dockerfiles = trial?.dockerfiles.map((path) => toAbsolutePath(root, path)) ?? [];
    const inputs = await resolveInputs({ files: [...files, ...dockerfiles], mounts }, root, disks);

    const error = unreadNow.find((one) => one.opened === opened)?.error;
    const isTemplate = sides.templates.some((one) => one.opened === opened);
    // Without a trial, a stack that has no base is checked as a whole.
    const ofBase = tried && sides.withoutBase.get(opened);
    const ofFiles = error === undefined ? undefined : unreadable(error);
    const gap = isTemplate ? unrendered : (ofFiles ?? ofBase ?? trial?.gap);

    const mayBeUnchanged = [...sides.templates, ...sides.stillUnread, ...sides.superseded].some((one) => one.opened === opened);
    const isAffected = trial?.isAffected ?? !mayBeUnchanged;
    accounts.push({ opened, stack, inputs, isAffected, gap, oversized: trial?.oversized });
  }
  return accounts;
}

// Says for each stack of a comparison what it is made from, and whether its change could be judged.
import type { History, UnreadChange } from '../../client/revision';
import { say } from '../../formats/message';
import type { Gate } from '../../problems/gate';
import { defaultGate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import { isMilder } from '../../problems/level';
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
export interface TriedInputs extends Pick<StackAccount, 'isAffected' | 'gap' | 'oversized' | 'unlistedProxies'> {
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
  readonly judged: Analysis['stacks'];
  readonly gate: Gate | undefined;
}

const droppedAndEdited: UnreadChange = {
  reason: say('the change edits the stack, and also takes it out of the project'),
  step: say('Put it back into the project, or take it out in a change of its own.'),
};

/** True if a problem passes only because its file is unsure. */
const wouldStop = ({ problem, excuse, isListed, outcome }: Judgement, { failOn }: Gate): boolean =>
  excuse === 'unsure' && isListed && outcome === 'passes' && !isMilder(problem.level, failOn);

const unreadable = (error: string): UnreadChange => ({
  reason: say('the stack can’t be read: {0}', error),
  step: say('Fix that, and plan again.'),
});

const withEvidence = ({ opened, stack }: Analysis['unread'][number]) => ({ opened, stack, isUnsure: isUnsure(opened) });

export async function listStackAccounts(
  { sides, tried, unread, judged, gate = defaultGate }: Compared,
  { root }: History,
  disks: readonly ProjectDisk[],
): Promise<StackAccount[]> {
  const unreadNow = [...unread, ...sides.stillUnread];
  const read = [...sides.stacks, ...sides.templates, ...sides.removed, ...sides.superseded];
  const onlyNamed = unreadNow.filter(({ opened }) => !read.some((one) => one.opened === opened));
  const mayBeUnchanged = [...sides.templates, ...sides.stillUnread, ...sides.superseded, ...sides.dropped].map(
    ({ opened }) => opened,
  );

  function isInQuestion(opened: OpenedStack): boolean {
    const { judgements = [] } = judged.find((one) => one.opened === opened) ?? {};
    return unread.some((one) => one.opened === opened) || judgements.some((one) => wouldStop(one, gate));
  }

  function findGap(opened: OpenedStack): UnreadChange | undefined {
    if (sides.dropped.some((one) => one.opened === opened)) return droppedAndEdited;
    if (sides.templates.some((one) => one.opened === opened)) return unrendered;

    const error = unreadNow.find((one) => one.opened === opened)?.error;
    if (error !== undefined) return unreadable(error);

    const rebuilt = tried?.get(opened)?.unlistedProxies?.find(({ isRebuilt }) => isRebuilt);
    // Without a trial, a stack that has no base is checked as a whole.
    return tried && (sides.withoutBase.get(opened) ?? tried.get(opened)?.gap ?? rebuilt);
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
    const others = [...dockerfiles, ...deployers, ...forms.flatMap(({ definingFiles = [] }) => definingFiles)];
    const inputs = await resolveInputs({ files: [...files, ...others], mounts }, root, disks);

    const { isAffected, oversized, unlistedProxies } = trial;
    accounts.push({
      opened,
      stack,
      isUnsure,
      inputs,
      gap,
      isAffected,
      oversized,
      unlistedProxies,
      isInQuestion: isUnsure && isInQuestion(opened),
    });
  }
  return accounts;
}

/** Returns the inputs whose edits Git can't show, because it ignores them or they lie outside the repository. */
export async function findUntrackedInputs(
  accounts: readonly StackAccount[],
  { changes, isCommitted }: History,
  disk: ProjectDisk,
): Promise<string[]> {
  const untracked = new Set<string>();
  for (const file of accounts.flatMap(({ inputs, isUnsure }) => (isUnsure ? [] : inputs.files))) {
    const real = await disk.realPath(file).catch(() => undefined);
    if (real !== undefined && !changes.has(real) && !isCommitted(real)) untracked.add(real);
  }
  return [...untracked];
}

import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { scopedName } from '../../stack/convert/namespace';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { limitOf, realSwarmOf } from '../on-copy';

export const unreadContents: Cause = {
  code: 'contents',
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'The contents of a secret or config can’t be compared',
    what: 'The secret or config exists in the swarm, but the plan can’t read its contents. If your file differs from them, Docker refuses the deployment, and `swarmscope deploy` creates the next version.',
    fix: 'With Docker, give the secret or config a new name whenever its file changes.',
  },
  onCopy: findUnreadContents,
};

const maxNames = 12;

function* findAssumedVersions({ versions = [] }: ChangeFacts): Generator<Problem> {
  const assumed = versions.filter(({ isAssumed }) => isAssumed).map(({ name }) => name);
  if (assumed.length === 0) return;

  const message = say(
    'A plan only reads, so it can’t tell whether your files still match {0}. If they don’t, swarmscope deploy creates the next version, and replaces the tasks that mount it.',
    shortList(assumed, maxNames),
  );
  yield limitOf(unreadContents, [], message);
}

function* findUnreadContents(facts: ChangeFacts): Generator<Problem> {
  const { stack, loaded } = facts;
  const cluster = realSwarmOf(facts);
  if (!loaded || stack === undefined || !cluster) return;
  if (facts.isOwnDeployment) return yield* findAssumedVersions(facts);

  const unread = (['secrets', 'configs'] as const).flatMap((kind) => {
    const present = new Map(cluster[kind]?.map(({ Spec }) => [Spec.Name, Spec]));
    return Object.entries(loaded.config[kind]).flatMap(([key, { external, file, name = scopedName(stack, key) }]) => {
      if (external || !file || !present.has(name)) return [];
      if (kind === 'secrets') return `secret ${name}`;
      return present.get(name)?.Data === undefined && !cluster.fingerprints?.[name] ? `config ${name}` : [];
    });
  });
  if (unread.length === 0) return;

  const message = say(
    'Swarmscope doesn’t know whether your files still match the contents of the deployed {0}. If they don’t, Docker refuses the deployment.',
    shortList(unread, maxNames),
  );
  yield limitOf(unreadContents, [], message);
}

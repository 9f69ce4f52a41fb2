import type { Service } from '../../api';
import { say } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { scopedName, shortName } from '../../stack/convert/namespace';
import { isVersionOf } from '../../stack/releases/version-names';
import type { Version } from '../../stack/releases/versions';
import { listMounted } from '../../stack/releases/versions';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';

export const sharedContents: Cause = {
  code: 'shared-contents',
  level: 'harm',
  clause: 'another service keeps the old contents',
  page: {
    title: 'An edited secret or config changes for only some of its services',
    what: '`swarmscope deploy` gives an edited file the next version’s name, but only in the stack that has the file. A service that mounts it as external keeps the old contents, so a server and its client would have different passwords.',
    fix: 'Give the secret or config a new name in all stacks that mount it, and deploy them together.',
    example: 'secrets:\n  key: {name: cache_key_2, file: ./key.txt}',
  },
  onCopy: findKeptContents,
};

function* findKeptContents(facts: ChangeFacts): Generator<Problem> {
  for (const version of facts.versions ?? []) {
    const { declared, name, replaces } = version;
    if (replaces === undefined || replaces === name) continue;

    const others = (facts.givenCluster?.services ?? []).filter((service) => keepsOldVersion(service, version, facts));
    if (others.length === 0) continue;

    const names = others.map(({ Spec }) => Spec.Name);
    const message = say(
      'This stack gets new contents for {0}, but {1} would keep the old ones.',
      declared,
      shortList(names),
    );
    const fix = say('Give it a new name in all stacks that mount it, and deploy them together.');
    yield effectOf(sharedContents, names, message, fix);
  }
}

function keepsOldVersion(service: Service, { kind, declared, name }: Version, facts: ChangeFacts): boolean {
  const isOld = (mounted: string) => mounted !== name && isVersionOf(mounted, declared);
  if (!listMounted(service.Spec, kind).some(isOld)) return false;
  if (facts.removed?.some(({ Spec }) => Spec.Name === service.Spec.Name)) return false;

  // If this run deploys the service too, its files decide.
  const stack = stackOf(service) ?? '';
  const config = stack === facts.stack ? facts.loaded?.config : facts.deployedStacks?.get(stack);
  const written = config?.services[shortName(stack, service.Spec.Name)];
  if (!written) return true;

  return (written[kind] ?? []).some(({ source = '' }) => {
    const { file, name: own = scopedName(stack, source) } = config[kind]?.[source] ?? {};
    return file === undefined && isOld(own);
  });
}

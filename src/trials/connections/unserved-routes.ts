// Explains a route in labels that no proxy of the copy serves.
import type { Service } from '../../api';
import { say } from '../../formats/message';
import { placeName } from '../../formats/place';
import { isTraefikKey } from '../../formats/proxies/traefik/labels';
import { misplacedLabels } from '../../rules/routes/misplaced-labels';
import { noProxy } from '../../rules/routes/no-proxy';
import type { Connection, Outcome } from './connection';
import type { CopyView } from './copy-view';
import { findTraefiksNear, isAssumedProxy, isMeantFromAfar, listTraefiks } from './meant-proxy';
import { unreadSetup } from './open-results';
import { decidedBy, fails, noTaskOutcome, notChecked } from './outcomes';
import { hasUnknownSetup } from './ports';

const unserved = notChecked(
  say("Swarmscope found no proxy that serves this route. A proxy whose configuration it can't read may serve it."),
  noProxy.code,
  'add-stack',
);

export function explainUnservedRoute(copy: CopyView, { service: name, declaredIn }: Connection): Outcome {
  const service = copy.service(name);
  const label = placeName(declaredIn);
  if (declaredIn.kind === 'label' && !isTraefikKey(label)) return unserved;

  const isOnContainers = declaredIn.kind === 'label' && service.Spec.Labels?.[label] === undefined;
  const misplaced = isOnContainers ? judgeContainerLabels(copy, service) : undefined;
  if (misplaced) return misplaced;

  for (const { Spec } of findTraefiksNear(copy, service)) {
    const [task] = copy.tasksOf(Spec.Name);
    if (!task) return { ...noTaskOutcome(Spec.Name), code: noProxy.code };
    if (hasUnknownSetup(task.container)) return { ...unreadSetup(task), code: noProxy.code };
  }
  return unserved;
}

/** Returns undefined if a Traefik reads the labels of containers. */
function judgeContainerLabels(copy: CopyView, service: Service): Outcome | undefined {
  const near = findTraefiksNear(copy, service);
  const proxies = near.length > 0 ? near : listTraefiks(copy).filter((proxy) => isMeantFromAfar(copy, proxy, service));
  // The real proxy may have more providers than an assumed one.
  const readings = proxies.map((proxy) => (isAssumedProxy(proxy) ? undefined : copy.labelReadingOf(proxy.Spec.Name)));
  if (readings.some((reading) => reading?.readsContainers)) return undefined;

  const { Name } = service.Spec;
  const cause = say(
    'The labels of {0} are on its containers, but in a swarm, Traefik reads those of the service.',
    Name,
  );
  const fix = say('Move the labels of {0} to "deploy.labels".', Name);
  const proxy = proxies[0]?.Spec.Name;

  const isSure = proxy !== undefined && readings.every((reading) => reading?.readsServices);
  const outcome = isSure
    ? fails(misplacedLabels.code, cause, fix, { service: Name })
    : decidedBy(fix, notChecked(cause, misplacedLabels.code));
  return { ...outcome, proxy };
}

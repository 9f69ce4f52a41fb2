// Judges a route whose proxy sees only the containers of its own node, as nginx-proxy and Traefik's Docker provider do.
import type { Service } from '../../api';
import { say } from '../../formats/message';
import { nodeMeetsConstraints } from '../../observation/slots';
import { shortList } from '../../observation/swarm-problem';
import { noRoute } from '../../rules/routes/no-route';
import { parseConstraints } from '../../simulation/swarm/constraint';
import type { Outcome } from './connection';
import type { CopyView } from './copy-view';
import { decidedBy, fails, partly, works } from './outcomes';
import { mayBeTraefik } from './roles';

const constraintsOf = ({ Spec }: Service) => Spec.TaskTemplate.Placement?.Constraints ?? [];

const adviseOneNode = (proxy: Service, site: Service) =>
  mayBeTraefik(proxy)
    ? say('Move the labels to "deploy.labels" and use Traefik’s swarm provider, or run both on one node.')
    : say('Constrain {0} and {1} to the same node.', proxy.Spec.Name, site.Spec.Name);

/** The node of a task in a copy is chance. So the tasks of the running swarm decide, or else the specs. */
export function judgeNodes(copy: CopyView, proxy: Service, site: Service): Outcome {
  const { nodes: ofProxy = [] } = copy.hintsOf(proxy.Spec.Name);
  const { nodes: ofSite = [] } = copy.hintsOf(site.Spec.Name);
  if (ofProxy.length === 0 || ofSite.length === 0) return judgeConstraints(copy, proxy, site);

  const blind = ofProxy.filter((node) => !ofSite.includes(node));
  if (blind.length === 0) return works;

  const cause = say(
    'The proxy {0} sees only the containers of its own node. It runs on {1}, but {2} runs on {3}.',
    proxy.Spec.Name,
    shortList(blind),
    site.Spec.Name,
    shortList(ofSite),
  );
  const fix = adviseOneNode(proxy, site);
  // The mesh sends requests to every task of the proxy. Without it, visitors may know only the right node.
  const ports = proxy.Spec.EndpointSpec?.Ports ?? [];
  const usesMesh = ports.length > 0 && ports.every(({ PublishMode }) => PublishMode !== 'host');
  if (blind.length < ofProxy.length && !usesMesh) return decidedBy(fix, partly(noRoute.code, cause));

  return fails(noRoute.code, cause, fix, { service: site.Spec.Name });
}

function judgeConstraints(copy: CopyView, proxy: Service, site: Service): Outcome {
  const names = [proxy.Spec.Name, site.Spec.Name];
  const fix = adviseOneNode(proxy, site);
  if (excludeEachOther(proxy, site)) {
    const cause = say('The proxy {0} sees only the containers of its own node, where {1} can’t run.', ...names);
    return fails(noRoute.code, cause, fix, { service: site.Spec.Name });
  }

  const nodesOf = (service: Service) =>
    copy.trial.all('node').filter((node) => nodeMeetsConstraints(constraintsOf(service), node));
  const ofProxy = nodesOf(proxy);
  const ofSite = nodesOf(site);
  const isEverywhere = site.Spec.Mode?.Global !== undefined && ofProxy.every((node) => ofSite.includes(node));
  if (isEverywhere || new Set([...ofProxy, ...ofSite]).size === 1) return works;

  const cause = say('The proxy {0} sees only the containers of its own node, and {1} may run on another.', ...names);
  return decidedBy(fix, partly(noRoute.code, cause));
}

/** True if no node of any swarm can meet the constraints of both. */
function excludeEachOther(one: Service, other: Service): boolean {
  const others = parseConstraints(constraintsOf(other));

  return parseConstraints(constraintsOf(one)).some((a) =>
    others.some((b) => {
      if (a.key.toLowerCase() !== b.key.toLowerCase()) return false;

      const isSameValue = a.value.toLowerCase() === b.value.toLowerCase();
      return a.operator === b.operator ? a.operator === '==' && !isSameValue : isSameValue;
    }),
  );
}

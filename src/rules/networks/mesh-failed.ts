import { say } from '../../formats/message';
import type { ProbedNetwork } from '../../observation/probed';
import type { Cause } from '../cause';
import type { Sign } from '../in-swarm';
import { describeBalancers } from './probe-signs';

export const meshFailed: Cause = {
  code: 'mesh-failed',
  page: {
    title: 'The probe’s requests to a published port fail',
    what: 'The port that `--probe-port` published doesn’t work on some nodes, although virtual IPs work there.',
    sample: 'The routing mesh fails on node-2.',
    fix: 'On the named nodes, check that the firewall still has Docker’s rule for the port. Before Docker 29.8, it is in the chain `DOCKER-INGRESS`; later it is among those of the containers’ ports. Check that `net.ipv4.ip_forward` is on in the network namespace `ingress_sbox`. Also check that the subnet of `ingress` doesn’t overlap your LAN.',
    manual: 'doctor.md#test-the-traffic-between-nodes',
  },
  layer: 'networks',
  inProbe: findFailingMesh,
};

function findFailingMesh({ mesh }: ProbedNetwork): Sign[] {
  if (!mesh) return [];
  return describeBalancers(mesh.failing, (nodes) => ({
    message: say('The routing mesh fails on {0}.', nodes),
    fix: say(
      'There are three likely causes: a firewall removed Docker’s rules for published ports, your LAN overlaps the ingress subnet, or net.ipv4.ip_forward is off in the network namespace ingress_sbox.',
    ),
    evidence: [say('Requests to port {0} failed on the affected node, although virtual IPs work there.', mesh.port)],
  }));
}

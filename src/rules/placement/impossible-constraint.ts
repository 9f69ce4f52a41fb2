import type { Cause } from '../cause';
import { noSuitableNode } from './no-suitable-node';

export const impossibleConstraint: Cause = {
  code: 'impossible-constraint',
  isCaseOf: noSuitableNode,
  stopsTasks: {},
  differsByValue: true,
  whileRunning: 'settled',
  page: {
    title: 'No node can satisfy this constraint',
    what: 'The engine creates the service, but its tasks stay pending: "no suitable node".',
    rule: 'A node must satisfy all constraints of a service. Keys are `node.id`, `node.hostname`, `node.role` (manager or worker), `node.ip`, `node.platform.os`, `node.platform.arch`, `node.labels.NAME` and `engine.labels.NAME`. Nodes report their architecture as the kernel does, for example `x86_64` or `aarch64`.',
    fix: 'Correct the constraint’s key or value. If two constraints contradict each other, remove one. To allow several nodes, give them the same label, and require that label.',
  },
};

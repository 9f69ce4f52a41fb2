import type { Guest } from '../../simulation/daemon/guest';
import { FlowListener } from './listener';
import { FlowProxy } from './proxy';

export const dockerFlow: Guest = {
  servers: {
    'docker-flow-proxy': { open: (host, state) => new FlowProxy(host.process, () => host.neighbours, state) },
    'docker-flow-swarm-listener': {
      open: ({ process, neighbours }) => new FlowListener(process, neighbours),
      works: () => true,
    },
  },
};

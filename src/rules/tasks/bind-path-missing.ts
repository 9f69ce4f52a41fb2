import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const bindPathMissing: Cause = {
  code: 'bind-path-missing',
  page: {
    title: 'A node lacks the path of a bind mount',
    what: 'A service mounts a file or folder of its node, but the node doesn’t have that path. A swarm neither creates nor copies it.',
    details: [
      '`doctor` suggests `mkdir` for a data folder only if the service has never started, or if it is new and its tasks can’t move. It first explains where existing data may be.',
    ],
    sample: "The service shop_web has a bind mount of /srv/shop, which doesn't exist on node-2.",
    fix: 'Copy the file or folder to the node, or constrain the service to the nodes that have it. For a file that the service only reads, use a config, which Docker sends to each node that needs it.',
    manual: 'doctor.md#findings',
  },
};

export function describeBindPathMissing(nodes: string, service: string, path: string): Description {
  return {
    code: bindPathMissing.code,
    message: say("The service {0} has a bind mount of {1}, which doesn't exist on {2}.", service, path, nodes),
    fix: say(
      'Copy the missing file or folder to {0}, or constrain the service to the nodes that have it. Or use a Docker config, which is available on all nodes.',
      nodes,
    ),
  };
}

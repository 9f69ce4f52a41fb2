import { say } from '../../formats/message';
import { quoted } from '../../formats/words';
import { failuresBy } from '../failures';
import type { ServiceRule } from '../slots';
import { fullNetworkOf } from '../subnets';

/** A node can't create or start the container. */
export const rejected: ServiceRule = (view) => {
  const found = failuresBy('rejected', view);
  if (!found) return undefined;
  const { name } = view;
  const { last, nodes, severity, evidence } = found;
  const error = last.Status.Err ?? '';
  const common = { severity, evidence, cause: error };
  if (/No such image|pull access denied|manifest (for .* not found|unknown)|failed to resolve reference/i.test(error)) {
    return {
      ...common,
      code: 'image-missing',
      reason: say('no such image'),
      message: say(
        "The image {0} of {1} can't be pulled on {2}.",
        last.Spec.ContainerSpec?.Image?.split('@')[0] ?? '',
        name,
        nodes,
      ),
      fix: say('Check the name and the tag. For a private registry, log in and pass the login to the nodes.'),
      command: `docker service update --with-registry-auth --image IMAGE ${name}`,
    };
  }
  const path = /bind source path does not exist: (.+)/.exec(error)?.[1];
  if (path) {
    return {
      ...common,
      cause: `${error} ${nodes}`,
      code: 'bind-path-missing',
      reason: say('no path {0}', path),
      message: say("{0} has a bind mount of {1}, which doesn't exist on {2}.", name, path, nodes),
      fix: say('Create the folder or file on {0}, or constrain the service to the nodes that have it.', nodes),
      command: `mkdir -p ${quoted(path)}`,
    };
  }
  const isPort = /port is already allocated|address already in use/.test(error);
  const isCommand = /exec: .*(not found|no such file)/.test(error);
  return {
    ...common,
    // A node needs an address of its own on each network.
    cause: (error.includes('missing network attachments') && fullNetworkOf(view.service, view.swarm)?.Id) || error,
    code: 'start-failed',
    reason: isPort ? say('host port in use') : isCommand ? say('no such command') : say("can't start"),
    message: say("The containers of {0} can't start on {1}.", name, nodes),
    fix: say("Correct the cause that the task's error names."),
    command: `docker service ps --no-trunc ${name}`,
  };
};

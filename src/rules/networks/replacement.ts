// The advice that all causes with a wrong subnet share.
import type { NetworkResource } from '../../api/network';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Advice } from '../../observation/fixes';
import { joinSentences, planCommand } from '../../observation/fixes';

/** Returns the fix that replaces a network. A swarm can have only one ingress network at a time. */
export function networkReplacementFix(
  { Name, Ingress, Labels }: NetworkResource,
  word: (facts: { network: string }) => Message,
): Advice {
  const fix = word({ network: Name });
  const command = `docker network create --driver overlay ${Ingress ? '--ingress ' : ''}--subnet SUBNET NAME`;
  if (Ingress)
    return {
      fix: say(
        '{0} First remove the published ingress ports from all services, and then remove the network {1}.',
        [fix],
        Name,
      ),
      command,
    };
  const stack = Labels?.['com.docker.stack.namespace'];
  return stack === undefined
    ? { fix: joinSentences(fix, say('Each service that moves to the new network gets new tasks.')), command }
    : {
        fix: joinSentences(
          fix,
          say('In the stack file, give the network a new name and the new subnet, and run a plan before you deploy.'),
        ),
        command: planCommand(stack),
      };
}

// Words the one step that would decide an open connection.
import type { Message } from '../../formats/message';
import { orInEditor, say } from '../../formats/message';
import type { NextStep, Outcome } from './connection';

const nextSteps: Readonly<Record<NextStep, Message>> = {
  'read-images': orInEditor(
    say("Run 'swarmscope images' to read the image's ports from its registry."),
    say('Run "Read Images from Their Registries" to learn the ports of the image.'),
  ),
  'confirm-port': say('Let the server’s health check call this port, or list all its ports under "expose".'),
  'name-port': say('Add the port to the client’s address.'),
  'show-file': say('Mount these settings from a config, or from the repository, so that Swarmscope can read them.'),
  'add-stack': say('Check the stack together with the stack or the running swarm that has what is missing.'),
  'set-variable': say('Give Swarmscope the real value in a file of variables.'),
  'start-service': say('Correct what keeps the service’s tasks from running.'),
  repair: say('Correct this setting.'),
  'log-request': say('Turn on Traefik’s access log, send a request to the route, and check the running swarm.'),
  'send-request': say('Only a request on the real swarm can tell.'),
};

export const isOpen = ({ result, isPartial }: Outcome): boolean =>
  result === 'not checked' || (result === 'works' && isPartial === true);

/** Returns the fix of a failure, or the step that would decide an open result. */
export function adviceFor(outcome: Outcome): Message | undefined {
  const { fix, nextStep } = outcome;
  return fix ?? (nextStep && isOpen(outcome) ? nextSteps[nextStep] : undefined);
}

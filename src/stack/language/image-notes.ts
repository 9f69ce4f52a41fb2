import type { Message } from '../checks/diagnostic';
import { say } from '../checks/diagnostic';

/** The service key that describes the service's image for the simulation. */
export const imageKey = 'x-swarmscope';

export const aboutImage = say('Describes the image for the simulation. Docker ignores this key.');

const asInDockerfile = say('The same as in the Dockerfile of the image.');

/** The keys under `x-swarmscope`, each with its explanation and the text that completion inserts after the key. */
export const imageNotes: Readonly<Record<string, readonly [note: Message, next: string]>> = {
  ports: [say('Ports on which the image answers, such as 3000 or 53/udp.'), ': '],
  answers: [say('HTTP answers by path. "*" stands for all other paths.'), ':\n  '],
  startTime: [say('Time until the image answers, such as 8s.'), ': '],
  needs: [say('Hosts that must answer, such as db. Without them, the health check of this image fails.'), ': '],
  memory: [say('Memory that the image needs, such as 200M. A lower limit ends it.'), ': '],
  logs: [say('Text that the image writes when it starts.'), ': '],
  required: [say('Variables that must have a value. Without one, the container writes a line and ends.'), ': '],
  like: [say('Base image, which supplies all other settings.'), ': '],
  base: [say('System of the image: alpine, busybox, debian or scratch.'), ': '],
  tools: [say('Programs of the image, in addition to those of its system.'), ': '],
  behaviour: [say('How the process ends: runsFor, exitCode, onTerm, termDelay and stopLogs.'), ':\n  '],
  command: [asInDockerfile, ': '],
  entrypoint: [asInDockerfile, ': '],
  environment: [asInDockerfile, ':\n  '],
  healthcheck: [asInDockerfile, ':\n  '],
  stopSignal: [asInDockerfile, ': '],
  user: [asInDockerfile, ': '],
  volumes: [asInDockerfile, ': '],
  workingDir: [asInDockerfile, ': '],
};

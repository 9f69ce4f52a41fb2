import type { Message } from '../checks/file-problem';
import { say } from '../checks/file-problem';

/** The service key that describes the service's image for the simulation. */
export const imageKey = 'x-swarmscope';

export const aboutImage = say('Describes the image for the simulation. Docker ignores this key.');

const asInDockerfile = say('This key has the same meaning as the Dockerfile instruction with the same name.');

/** The keys under `x-swarmscope`, each with its explanation and the text that completion inserts after the key. */
export const imageNotes: Readonly<Record<string, readonly [note: Message, next: string]>> = {
  ports: [say('Ports on which the image listens, such as 3000 or 53/udp.'), ': '],
  answers: [
    say('HTTP responses that the simulated image returns for each URL path. "*" stands for all other paths.'),
    ':\n  ',
  ],
  startTime: [say('Time that the container needs before it accepts connections, such as 8s.'), ': '],
  needs: [say('Hosts that must be reachable, such as db. Without them, the health check of this image fails.'), ': '],
  memory: [say('Memory that the image needs, such as 200M. With a lower memory limit, the container is killed.'), ': '],
  logs: [say('Text that the image logs when it starts.'), ': '],
  required: [say('Variables that must have a value. If one is missing, the container logs an error and exits.'), ': '],
  like: [say('Base image. The simulated image inherits all settings that you don’t set here.'), ': '],
  base: [say('Base system of the image: alpine, busybox, debian or scratch.'), ': '],
  tools: [say('Extra commands that are installed in the image, besides those of its base system.'), ': '],
  behaviour: [
    say('Describes how the simulated process exits, with the keys runsFor, exitCode, onTerm, termDelay and stopLogs.'),
    ':\n  ',
  ],
  command: [asInDockerfile, ': '],
  entrypoint: [asInDockerfile, ': '],
  environment: [asInDockerfile, ':\n  '],
  healthcheck: [asInDockerfile, ':\n  '],
  stopSignal: [asInDockerfile, ': '],
  user: [asInDockerfile, ': '],
  volumes: [asInDockerfile, ': '],
  workingDir: [asInDockerfile, ': '],
};

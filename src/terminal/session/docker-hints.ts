// Tutorials use the names of their authors' machines and images. At a prompt, these hints say what the simulation
// offers instead.

import type { LabNode } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { stackLabel } from '../../stack/convert/namespace';
import type { HostOutput, HostProgram } from '../host-process';
import { hasHostname, isOn, machineList } from '../shell/engines';
import type { ShellMachine } from '../shell/machine';

/** The number of characters of a command's error output that are searched for hints. */
const mostKept = 4_000;

const unknownNode = /daemon: node (\S+) not found|\w:\/\/(?:\S*@)?([\w.-]+)\S* isn't a machine of the simulated swarm/g;
const unrecorded = /^image ([\w-]+\/\S+) could not be accessed on a registry/gm;
const swarmPort =
  /(?:host port for [^ ]*?|listen \w+ [^ ]*):(2377|7946|4789):(?:\S*\/\w+:| bind:) address already in use/g;

export const dimmed = (notes: readonly string[]): string => notes.map((note) => `\x1b[2m# ${note}\x1b[0m\n`).join('');

const found = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map((one) => one.slice(1).join(''));

const constrained = (text: string): string[] => found(text, /(?<!-rm[ =])node\.hostname *== *([\w.-]+)/g);

/** Returns the hostnames in the placement constraints of a stack's services. */
async function askedBy(stack: readonly string[], engine: EngineClient): Promise<string[]> {
  return (await engine.services.list())
    .filter(({ Spec }) => stack.includes(Spec.Labels?.[stackLabel] ?? ''))
    .flatMap(({ Spec }) => constrained(Spec.TaskTemplate.Placement?.Constraints?.join() ?? ''));
}

/** Returns a hint that lists the simulated machines, if one of the names is unknown. */
async function onMachines(names: readonly string[], engine: EngineClient): Promise<string[]> {
  const all = names.length > 0 ? await engine.lab.nodes() : [];
  const name = names.find((one) => !all.some((node) => hasHostname(node, one)));
  if (name === undefined) return [];
  const list = `No machine is called ${name}. The simulated ones are ${machineList(all)}.`;
  // Don't suggest renaming a machine to a node ID or an IP address.
  if (!/^(?![0-9a-z]{25}$)[a-z][\w.-]*$/i.test(name)) return [list];
  const rename = `ssh NAME sudo hostnamectl set-hostname ${name}`;
  return [list, `Type one of these names, or rename a machine, which its swarm sees within 20 seconds: ${rename}`];
}

/** Returns a hint on how to get the terminal's own machine back, if it is off or was removed. */
export function ownMachineHints(all: readonly LabNode[], name: string): string[] {
  const own = all.find((node) => hasHostname(node, name));
  if (own) return isOn(own) ? [] : [`This terminal's machine is off. To start it: docker-machine start ${name}`];
  return [
    `This terminal's machine, ${name}, was removed. To make an empty one: docker-machine create ${name}`,
    'In the editor, the Timeline goes back to the old one, and Start Over makes a new swarm.',
  ];
}

/** Returns a hint on why other nodes can't pull a locally built image. */
async function onImages([image]: readonly string[], engine: EngineClient): Promise<string[]> {
  if (image === undefined) return [];
  // This throws, and so suppresses the hint, if the local machine lacks the image too.
  await engine.images.inspect(image);
  return [
    `${image} was built or tagged here, so the simulation assumes that Docker Hub doesn't have it.`,
    `Other nodes get it after: docker login && docker push ${image}`,
  ];
}

/** Returns a hint on why a container can't publish a port that the swarm itself uses. */
async function onPorts([port]: readonly string[], engine: EngineClient): Promise<string[]> {
  if (port === undefined || (await engine.system.info()).Swarm?.LocalNodeState !== 'active') return [];
  return [
    `This machine is in a swarm, so its own engine has port ${port}. Containers on one network reach each other without -p.`,
    'Remove the container and leave that port out, or free it first: docker swarm leave --force',
  ];
}

/** Wraps `docker` so that it prints hints after its errors, if they go to the terminal of a simulation. */
export const withHints =
  (docker: HostProgram, machine: ShellMachine): HostProgram =>
  async (process) => {
    const { args, env, signal, stderr } = process;
    if (!stderr.isTerminal || machine.isReal?.()) return docker(process);
    const say = async (hints: () => Promise<string[]>): Promise<void> => {
      // Show no hint if the engine doesn't answer.
      const notes = await hints().catch(() => []);
      if (notes.length > 0 && !signal.aborted) stderr.write(dimmed(notes));
    };
    const words = args.join(' ');
    // With an unknown hostname in a constraint, the command waits forever, so print the hint before it runs.
    if (/^service (?:create|update) /.test(words)) await say(() => onMachines(constrained(words), process.engine()));
    let errors = '';
    const write: HostOutput['write'] = (chunk) => {
      if (typeof chunk === 'string' && errors.length < mostKept) errors += chunk;
      stderr.write(chunk);
    };
    const status = await docker({
      ...process,
      stderr: Object.create(stderr, { write: { value: write } }) as HostOutput,
    });
    const isDeployed = status === 0 && /^stack (?:deploy|up) /.test(words);
    const asked = async () =>
      isDeployed ? askedBy(args, process.engine(env.DOCKER_HOST)) : found(errors, unknownNode);
    await say(async () => onMachines(await asked(), process.engine()));
    await say(() => onImages(found(errors, unrecorded), process.engine(env.DOCKER_HOST)));
    if (errors.includes('Cannot connect to the Docker daemon at unix:'))
      await say(async () => ownMachineHints(await process.engine().lab.nodes(), machine.hostname));
    await say(() => onPorts(found(errors, swarmPort), process.engine(env.DOCKER_HOST)));
    return status;
  };

import type { EngineClient } from '../../client/engine-client';
import type { HostOutput, HostProgram } from '../host-process';
import { hasHostname } from './engines';
import type { ShellMachine } from './machine';

const refusal = 'This node is already part of a swarm.';

/** Returns true if an engine's machine belongs to the swarm that the simulation started with. */
async function isInitial({ lab, system }: EngineClient): Promise<boolean> {
  const { Name } = await system.info();
  return (await lab.nodes()).some((node) => node.isInitial && hasHostname(node, Name));
}

/**
 * Adds advice to the error "already part of a swarm" from `docker swarm init` and `join`, which tutorials start with.
 * Returns the programs with a wrapped `docker`, and a function that appends the advice to error text. `isTyped` is true
 * at a prompt, where a tutorial's reader may type a join on the wrong machine.
 */
export function withAdvice(machine: ShellMachine, isTyped: boolean) {
  const { docker } = machine.programs;
  let advice: string | undefined;
  const advising: HostProgram = async (process) => {
    const command = / swarm (init|join) /.exec(` ${process.args.join(' ')} `)?.[1];
    if (!command || machine.isReal?.()) return docker!(process);
    let asked: EngineClient | undefined;
    let held = '';
    // Hold back the error message until its advice is known.
    const write: HostOutput['write'] = (chunk) => {
      if (typeof chunk === 'string' && (held !== '' || chunk.includes(refusal))) held += chunk;
      else process.stderr.write(chunk);
    };
    const status = await docker!({
      ...process,
      stderr: Object.create(process.stderr, { write: { value: write } }) as HostOutput,
      engine(address, tls) {
        asked = process.engine(address, tls);
        return asked;
      },
    });
    if (held === '') return status;
    advice = asked && (await isInitial(asked).catch(() => false)) ? machine.withoutSwarm?.() : undefined;
    if (isTyped && command === 'join') {
      const why = advice ? 'The simulated machines begin in one swarm. ' : '';
      advice = `${why}A join is for a machine that has no swarm, or has left it. To go to another machine: ssh NAME`;
    }
    process.stderr.write(held);
    return status;
  };
  return {
    programs: { ...machine.programs, ...(docker && { docker: advising }) },
    advised: (text: string): string => (advice && text.includes(refusal) ? `${text}# ${advice}\n` : text),
  };
}

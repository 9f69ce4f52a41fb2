// Turns the command line into a request. If that lacks something, the user gets our guess, and decides.
import type { Request } from '../../deploy/request';
import { isUnstated, readRequest } from '../../deploy/request';
import { readDeployArguments } from '../open';
import { projectDisk } from '../project';
import { offerGuess } from './guess';
import type { Values } from './run';

export interface ShownRequest extends Request {
  /** Returns a path as the user has typed it, or would. */
  readonly shownPath: (file: string) => string;
}

type StackValues = Pick<Values, 'context' | 'host' | 'stack' | 'compose-file'>;

/** Throws for an empty value, which usually comes from a variable that the pipeline lacks. */
export function refuseEmptyArguments(values: object, positionals: readonly string[]): void {
  const isEmpty = (value: unknown) => typeof value === 'string' && value.trim() === '';
  const [option] = Object.entries(values).find(([, value]) => [value].flat().some(isEmpty)) ?? [];
  if (option === undefined && !positionals.some(isEmpty)) return;

  const subject = option === undefined ? 'an argument' : `--${option}`;
  throw new Error(`${subject} is empty, as from a missing CI secret or variable, so nothing was sent`);
}

/** Throws if the swarm, a stack's name or its files aren't stated. */
export async function readStatedRequest(values: Values, positionals: readonly string[]): Promise<ShownRequest> {
  const { args, shownPath } = readDeployArguments(values, positionals);
  const offered = new Set<string>();

  for (;;) {
    try {
      return { ...(await readRequest(args, projectDisk)), shownPath };
    } catch (error) {
      if (!isUnstated(error) || offered.has(error.missing)) throw error;
      offered.add(error.missing);
      await offerGuess(error, values, positionals);
    }
  }
}

/** With its name and its swarm, a stack needs no files, which may be broken or gone. */
export async function readStatedStack(values: StackValues, positionals: readonly string[]) {
  const { args } = readDeployArguments(values, positionals);
  const { name, context } = args;
  const reading = readRequest(args, projectDisk);
  if (name !== undefined && context !== undefined)
    return { stack: name, settings: (await reading.catch(() => undefined))?.settings ?? {} };

  const { stacks, settings } = await reading.catch((error: unknown) => {
    throw isUnstated(error) && error.missing === 'stacks' && name === undefined
      ? new Error('name the stack with --stack NAME')
      : error;
  });
  const [only, another] = stacks;
  if (!only || another) throw new Error(`choose the stack with --stack: ${stacks.map((one) => one.name).join(', ')}`);
  return { stack: only.name, settings };
}

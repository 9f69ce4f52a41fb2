import type { LabCause, LabEvent, LabEventObject, TaskState } from '../../api';
import { isTerminal } from '../../api';
import { timestamp } from '../../sim';
import { writeMoment } from './moment';
import type { Life, Step } from './task-lives';

/** The subject of an event that isn't about a task. */
export interface About {
  readonly kind: LabEvent['kind'];
  readonly by?: string;
  readonly object?: LabEventObject | undefined;
  readonly detail?: boolean;
}

/** A recorded timeline event. Most are task states, whose shared fields are stored once, in the task's history. */
export interface Happening extends Step {
  readonly id: number;
  readonly entries: number;
  readonly of: Life | About;
  /** The reason why a task has to stop. */
  readonly cause: LabCause | undefined;
  text: string | undefined;
  refused: number | undefined;
}

const isLife = (of: Life | About): of is Life => 'states' in of;

/** Returns true if an event is a client's request. */
export const isRequest = ({ of }: Happening): boolean => !isLife(of) && of.kind === 'request';

/** Returns true for a minor event, such as a task state other than the first, running, stopping or a final one. */
export function isDetail(one: Happening): boolean {
  const { of, action } = one;
  if (!isLife(of)) return of.detail ?? false;
  return action !== 'running' && action !== 'stopping' && !isTerminal(action as TaskState) && of.states[0] !== one;
}

/** Returns true if an event concerns the object with an ID, or a task of that service. */
export function isAbout({ of }: Happening, id: string): boolean {
  return isLife(of) ? of.id === id || of.service === id : of.object?.id === id;
}

/** Converts a recorded event to the timeline's API form. */
export function show(one: Happening): LabEvent {
  const { id, t, entries, action, of, text, refused } = one;
  const at = { id, at: timestamp(t), moment: writeMoment({ t, entries }) };
  const detail = isDetail(one) && { detail: true };
  if (!isLife(of)) {
    const { kind, by, object } = of;
    return {
      ...at,
      kind,
      ...(by !== undefined && { by }),
      action,
      ...(object && { object }),
      ...(text && { text }),
      ...(refused !== undefined && { refused }),
      ...detail,
    };
  }
  const cause = of.states[0] === one ? of.cause : one.cause;
  const name = `${of.serviceName}.${of.slot || of.node || '?'}`;
  return {
    ...at,
    kind: 'task',
    action,
    object: { kind: 'task', id: of.id, name },
    service: of.service,
    ...(cause && { cause }),
    ...(text && { text }),
    ...detail,
  };
}

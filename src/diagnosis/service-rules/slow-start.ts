import { compareTaskStates } from '../../api';
import { say } from '../../formats/message';
import { minute, restartDelayOf } from '../ends';
import { evidenceOf } from '../failures';
import { nodeNameOf, since } from '../observation';
import type { ServiceRule } from '../slots';
import { isLive } from '../slots';

/** A task has a node, and makes no progress there. */
export const slowStart: ServiceRule = ({ name, slots, swarm }) => {
  const task = slots.find(({ current }) => {
    const { State, Timestamp } = current.Status;
    if (!isLive(current) || State === 'running' || compareTaskStates(State, 'assigned') < 0) return false;
    const { StartPeriod = 0, Interval = 0 } = current.Spec.ContainerSpec?.Healthcheck ?? {};
    return since(swarm, Timestamp) > 10 * minute + restartDelayOf(current) + (StartPeriod + Interval) / 1e6;
  })?.current;
  if (!task) return undefined;
  const minutes = Math.floor(since(swarm, task.Status.Timestamp) / minute);
  return {
    code: 'start-stalled',
    severity: 'warning',
    reason: say('{0} for {1} minutes', task.Status.State, minutes),
    message: say('A task of {0} has been "{1}" for {2} minutes.', name, task.Status.State, minutes),
    evidence: evidenceOf(task, swarm),
    fix: say("Look for a pull or a mount that hangs in the engine's log on {0}.", nodeNameOf(swarm, task)),
    command: 'journalctl -u docker -n 100',
  };
};

// Runs one cause's rule about a running swarm for a table, and describes each problem in one text.
import type { Node } from '../../../api';
import { english, say } from '../../../formats/message';
import { byID, tasksByService } from '../../../observation/observation';
import type { BrokenPaths, ProbedNetwork } from '../../../observation/probed';
import { serviceViewOf } from '../../../observation/slots';
import { aboutNode } from '../../../observation/swarm-problem';
import { locateSymptom } from '../../../trials/connections/symptoms/locate';
import type { Cause } from '../../cause';
import type { Sign, Symptom } from '../../in-swarm';
import { describeProblem } from '../../testing/finders';
import type { SwarmInput } from './swarm';
import { buildSwarm } from './swarm';

/** Adds a line for each further part that a problem has. */
function describeInFull(problem: Sign | Symptom): string {
  const parts = {
    ABOUT: 'subject' in problem && problem.subject.name,
    REASON: 'reason' in problem && english(problem.reason),
    EVIDENCE: problem.evidence.map(english).join(' '),
    COMMAND: problem.command,
    REPAIR: JSON.stringify(problem.repair?.steps),
    CAUSE: problem.cause,
  };

  const lines = Object.entries(parts).flatMap(([name, text]) => (text ? `${name}: ${text}` : []));
  return [describeProblem(problem), ...lines].join('\n');
}

export const inSwarm = (cause: Cause) => (input: SwarmInput) => {
  const swarm = buildSwarm(input);
  return cause.inSwarm!(swarm, { services: swarm.services ?? [] }).map(describeInFull);
};

/** Examines the service `app`. */
export const inTasks = (cause: Cause) => (input: SwarmInput) => {
  const swarm = buildSwarm(input);
  const tasks = tasksByService(buildSwarm({ ...input, unread: undefined! })).get('app') ?? [];
  return cause.inTasks!(serviceViewOf(byID(swarm.services, 'app')!, tasks, swarm), []).map(describeInFull);
};

/** Tests the input's error. The text starts with `confirmed`, `likely`, `possible` or `unlikely`. */
export const onError = (cause: Cause) => (input: SwarmInput) => {
  const swarm = buildSwarm(input);
  const { answer = 'timeout', task, ...error } = input.error ?? {};
  const symptom = { ...error, answer, task: byID(swarm.tasks, task) };

  const verdict = cause.test!(locateSymptom(symptom, byID(swarm.services, 'app')!, swarm), swarm);
  if (verdict === 'ruled-out') return [];
  if ('confirmed' in verdict) return [`confirmed: ${english(verdict.confirmed)}\nFIX: ${english(verdict.fix)}`];

  const { odds = 'possible', undecided, probe } = verdict;
  return [`${odds}: ${english(undecided)}${probe ? `\nPROBE: ${JSON.stringify(probe)}` : ''}`];
};

interface ProbeInput extends Partial<Omit<ProbedNetwork, 'paths' | 'network'>> {
  /** How the path between the nodes `one` and `two` fails. */
  readonly failure?: BrokenPaths['failure'];
  readonly isPinged?: boolean;
  readonly options?: Readonly<Record<string, string>>;
}

export const nodeNamed = (ID: string, more: object = {}) => ({ ID, Status: { Addr: '192.168.1.2' }, ...more }) as Node;

export const inProbe =
  (cause: Cause) =>
  ({ failure, isPinged = true, options, ...results }: ProbeInput) => {
    const node = nodeNamed('two');
    const path = { node, isPinged, where: [say('between {0} and {1}', 'one', 'two')], subject: aboutNode(node) };

    return cause.inProbe!({
      network: { Name: 'back', Options: options } as ProbedNetwork['network'],
      port: 4789,
      needsEveryManager: false,
      paths: failure ? [{ ...path, failure, evidence: [] }] : [],
      refusedAtVirtualIP: [],
      lostAtVirtualIP: [],
      ...results,
    }).map(describeInFull);
  };

import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { shortList, theSwarm } from '../../observation/finding';
import type { Observation } from '../../observation/observation';
import { describeProbeLeftovers } from '../../rules/unchecked/probe-leftovers';
import { probeLifetime } from '../probe/script';

/** The label of a probe's temporary objects. Its value is their name, which is new for each run. */
export const probeLabel = 'swarmscope.probe';

/** Finds objects that a killed probe left behind. The command spares young ones, because another user's probe may still run. */
export function leftovers({ services = [], networks = [], now }: Observation): Finding[] {
  const objects = [
    ...services.flatMap(({ ID, Spec, CreatedAt }) =>
      Spec.Labels?.[probeLabel] ? [{ kind: 'service', id: ID, name: Spec.Name, time: CreatedAt }] : [],
    ),
    ...networks.flatMap(({ Id, Name, Labels, Created }) =>
      Labels?.[probeLabel] ? [{ kind: 'network', id: Id, name: Name, time: Created }] : [],
    ),
  ];
  if (objects.length === 0) return [];

  const abandoned = objects.filter(({ time }) => now - Date.parse(time) > probeLifetime * 1_000);
  return [
    {
      ...describeProbeLeftovers(shortList(objects.map(({ name }) => name))),
      severity: 'warning',
      subject: theSwarm,
      evidence: objects.map(({ kind, name, time }) => say('{0}, created at {1}', `${kind} ${name}`, time)),
      command: abandoned.map(({ kind, id }) => `docker ${kind} rm ${id}`).join('; ') || undefined,
    },
  ];
}

import { english, say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { hostnameOf, shortList, theSwarm, verbatim } from '../../observation/finding';
import type { Observation } from '../../observation/observation';
import { describeQuorumLost } from '../../rules/nodes/quorum-lost';

/** Finds a lost quorum: half of the managers or more are gone. */
export function quorum({ self, nodes, services, unread = [] }: Observation): Finding[] {
  const errors = [self?.Error ?? '', ...unread.map(({ why }) => english(why))];
  const managers = (nodes ?? []).filter(({ ManagerStatus }) => ManagerStatus);
  const gone = managers.filter(({ ManagerStatus }) => ManagerStatus?.Reachability === 'unreachable');
  // After losing its quorum, a manager answers for some seconds, then times out, and only then reports no leader.
  const refusal = errors.find((error) => error.includes('does not have a leader'));
  const timeout =
    nodes || services ? undefined : errors.find((error) => /deadline ?exceeded|no answer within/i.test(error));
  const isSure = refusal !== undefined || (gone.length > 0 && 2 * gone.length >= managers.length);
  if (!isSure && !timeout) return [];
  const others = (self?.RemoteManagers ?? []).filter(({ NodeID }) => NodeID !== self?.NodeID).map(({ Addr }) => Addr);
  const said = refusal ?? timeout;
  return [
    {
      ...describeQuorumLost(),
      severity: 'error',
      subject: theSwarm,
      ...(!isSure && { message: say('The manager gets no answer from a leader. The quorum is probably lost.') }),
      evidence: [
        said ? verbatim(said) : say('Unreachable managers: {0}', shortList(gone.map(hostnameOf))),
        ...(others.length > 0 ? [say('Other managers: {0}', shortList(others, 7))] : []),
      ],
      // A manager that is only slow would split the swarm with this command.
      ...(isSure && {
        command: `docker swarm init --force-new-cluster --advertise-addr ${self?.NodeAddr || 'ADDRESS'}`,
      }),
    },
  ];
}

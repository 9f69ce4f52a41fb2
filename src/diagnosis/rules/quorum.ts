import { english, say } from '../../formats/message';
import type { Finding } from '../finding';
import { hostnameOf, someOf, theSwarm, verbatim } from '../finding';
import type { Observation } from '../observation';

/** Half of the managers or more are gone. */
export function quorum({ self, nodes, services, unread = [] }: Observation): Finding[] {
  const errors = [self?.Error ?? '', ...unread.map(({ why }) => english(why))];
  const managers = (nodes ?? []).filter(({ ManagerStatus }) => ManagerStatus);
  const gone = managers.filter(({ ManagerStatus }) => ManagerStatus?.Reachability === 'unreachable');
  // A manager goes on answering for some seconds. Then its requests time out, and only then it misses its leader.
  const refusal = errors.find((error) => error.includes('does not have a leader'));
  const timeout =
    nodes || services ? undefined : errors.find((error) => /deadline ?exceeded|no answer within/i.test(error));
  const isSure = refusal !== undefined || (gone.length > 0 && 2 * gone.length >= managers.length);
  if (!isSure && !timeout) return [];
  const others = (self?.RemoteManagers ?? []).filter(({ NodeID }) => NodeID !== self?.NodeID).map(({ Addr }) => Addr);
  const said = refusal ?? timeout;
  return [
    {
      code: 'quorum-lost',
      severity: 'error',
      subject: theSwarm,
      message: isSure
        ? say(
            'The managers have lost their quorum. Tasks keep running, but the swarm replaces none and takes no change.',
          )
        : say('The manager gets no answer from a leader. The quorum is probably lost.'),
      evidence: [
        said ? verbatim(said) : say('Unreachable managers: {0}', someOf(gone.map(hostnameOf))),
        ...(others.length > 0 ? [say('Other managers: {0}', someOf(others, 7))] : []),
      ],
      fix: say(
        'Bring managers back until more than half reach each other on 2377/tcp. Only if they are gone for good, back up /var/lib/docker/swarm and make this manager the only one.',
      ),
      command: `docker swarm init --force-new-cluster --advertise-addr ${self?.NodeAddr || 'ADDRESS'}`,
    },
  ];
}

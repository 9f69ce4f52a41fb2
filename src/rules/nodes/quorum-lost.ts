import { english, say } from '../../formats/message';
import type { Observation } from '../../observation/observation';
import { isUnreachable, quorumOf } from '../../observation/quorum';
import { hostnameOf, shortList, theSwarm, verbatim } from '../../observation/swarm-problem';
import type { Cause } from '../cause';
import type { Sign } from '../in-swarm';

export const quorumLost: Cause = {
  code: 'quorum-lost',
  errorTexts: [/swarm does not have a leader/i],
  page: {
    title: 'Too few managers reach each other',
    what: 'The managers can elect a leader only while more than half of them reach each other. This majority is called the quorum.',
    details: [
      '`doctor` suggests `--force-new-cluster` only if the manager reports that the swarm has no leader, or that at least half of the managers are unreachable. A timeout isn’t enough.',
    ],
    sample:
      "The managers have lost their quorum. Tasks keep running, but the swarm can't replace failed tasks or accept changes.",
    fix: 'Bring managers back until more than half of them reach each other on port 2377/tcp. Only if they are gone for good, back up `/var/lib/docker/swarm` on a remaining manager, and run `docker swarm init --force-new-cluster` there.',
    manual: 'doctor.md#problems',
  },
  layer: 'managers',
  inSwarm: findLostQuorum,
};

/** Finds a lost quorum: half of the managers or more are gone. */
function findLostQuorum({ self, nodes, services, unread = [] }: Observation): Sign[] {
  const failed = [{ why: verbatim(self?.Error ?? ''), isTimeout: false }, ...unread];
  const errors = failed.map(({ why, isTimeout }) => ({ text: english(why), isTimeout }));
  const gone = nodes?.filter(isUnreachable) ?? [];
  // After losing its quorum, a manager answers for some seconds, then times out, and only then reports no leader.
  const refusal = errors.find(({ text }) => text.includes('does not have a leader'))?.text;
  const timeout =
    nodes || services
      ? undefined
      : errors.find(({ text, isTimeout }) => isTimeout || /deadline ?exceeded/i.test(text))?.text;
  const isSure = refusal !== undefined || (gone.length > 0 && quorumOf(nodes ?? []).spare < 0);
  if (!isSure && !timeout) return [];
  const others = (self?.RemoteManagers ?? []).filter(({ NodeID }) => NodeID !== self?.NodeID).map(({ Addr }) => Addr);
  const said = refusal ?? timeout;
  return [
    {
      level: 'failure',
      subject: theSwarm,
      message: isSure
        ? say(
            "The managers have lost their quorum. Tasks keep running, but the swarm can't replace failed tasks or accept changes.",
          )
        : say('The manager gets no answer from a leader. The quorum is probably lost.'),
      fix: say(
        'Bring managers back until more than half of them reach each other on 2377/tcp. If they are gone for good, back up /var/lib/docker/swarm, and as a last resort make this manager the only one.',
      ),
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

import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const quorumLost: Cause = {
  code: 'quorum-lost',
  page: {
    title: 'Too few managers reach each other',
    what: 'The managers can elect a leader only while more than half of them reach each other. This majority is called the quorum.',
    details: [
      '`doctor` suggests `--force-new-cluster` only if the manager reports that the swarm has no leader, or that at least half of the managers are unreachable. A timeout isn’t enough.',
    ],
    sample:
      "The managers have lost their quorum. Tasks keep running, but the swarm can't replace failed tasks or accept changes.",
    fix: 'Bring managers back until more than half of them reach each other on port 2377/tcp. Only if they are gone for good, back up `/var/lib/docker/swarm` on a remaining manager, and run `docker swarm init --force-new-cluster` there.',
    manual: 'doctor.md#findings',
  },
};

export function describeQuorumLost(): Description {
  return {
    code: quorumLost.code,
    message: say(
      "The managers have lost their quorum. Tasks keep running, but the swarm can't replace failed tasks or accept changes.",
    ),
    fix: say(
      'Bring managers back until more than half of them reach each other on 2377/tcp. If they are gone for good, back up /var/lib/docker/swarm, and as a last resort make this manager the only one.',
    ),
  };
}

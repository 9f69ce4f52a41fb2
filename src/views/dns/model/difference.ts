// Compares a real swarm's DNS answer with the expected one, and says why they differ.
import type { DnsReply } from '../../../api';
import type { RealAnswer } from '../../../diagnosis/probe/dns-tools';
import { shortList } from '../../../observation/swarm-problem';
import { t } from '../../model/l10n';
import type { Asker, Cause, Explanation, Target } from '../protocol';
import { targetsMissingFrom } from './targets';

export interface ExpectedAnswer {
  readonly reply: Pick<DnsReply, 'answers'>;
  readonly finding: Explanation;
}

/** The verdict is a note unless the answers differ. `targets` are the real answer's. */
export function judgeRealAnswer(
  { reply, finding }: ExpectedAnswer,
  real: RealAnswer,
  targets: readonly Target[],
  { node }: Asker,
): Cause {
  const expected = new Set(reply.answers.map(({ data }) => data));
  const isPart = real.answers.every((data) => expected.has(data));
  if (expected.size === 0 && real.answers.length > 0)
    return {
      text: t('The simulated copy doesn’t know this name, so it can’t confirm the real DNS answer.'),
      isNote: true,
    };
  if (isPart && new Set(real.answers).size === expected.size)
    return { text: t('The real swarm’s DNS answer matches the simulated one.'), isNote: true };

  // A DNS message over UDP holds 512 bytes, and a record takes its name plus 16 bytes.
  const isFull = (real.answers.length + 2) * (finding.name.length + 16) > 512;
  if (isFull && isPart && real.answers.length > 0)
    return {
      text: t(
        'The real swarm returned expected addresses, but only some of them, because long DNS answers are truncated over UDP. The remaining addresses weren’t checked.',
      ),
      isNote: true,
    };

  const missing = targetsMissingFrom(targets, finding.targets);
  const extra = targetsMissingFrom(finding.targets, targets);
  const facts = [
    t('The DNS answer on {0} differs from the expected one.', node),
    missing.length > 0 && t('It lacks {0}.', shortList(missing.map(describeTarget))),
    extra.length > 0 && t('It also has {0}.', shortList(extra.map(describeTarget))),
  ];
  const { brief, advice } = findCause(missing, extra, real, node);
  return { text: facts.filter(Boolean).join(' '), brief, advice, topic: `${brief} ${node}` };
}

const describeTarget = ({ address, owner, node }: Target): string =>
  `${address} (${node === undefined ? owner : t('{0} on {1}', owner, node)})`;

function findCause(missing: readonly Target[], extra: readonly Target[], { hasNoPeers }: RealAnswer, node: string) {
  const homes = missing.flatMap((target) => target.behind ?? target).flatMap((target) => target.node ?? []);
  const others = homes.filter((home) => home !== node);

  if (hasNoPeers && others.length > 0)
    return {
      brief: t('no gossip'),
      advice: t(
        'The node {0} is cut off from gossip: its engine knows no other node on these networks. Open 7946/tcp and 7946/udp between it and {1}.',
        node,
        shortList(others),
      ),
    };
  return {
    brief: extra.length > 0 ? t('stale record') : t('missing record'),
    advice: t(
      'Unless a task has just started or stopped, the node {0} has missing or stale DNS records. Check port 7946 between the nodes.',
      node,
    ),
  };
}

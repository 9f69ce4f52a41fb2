import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Cause } from '../cause';

export const outsideNameServer: Cause = {
  code: 'outside-name-server',
  test({ holder, target, clientNodes, isGuess }) {
    if (holder.kind !== 'outside' || isGuess) return 'ruled-out';

    const step = say(
      'On {0}, look {1} up with "nslookup", both on the node itself and in a container.',
      shortList(clientNodes),
      target,
    );
    return { undecided: step, odds: 'likely' };
  },
  page: {
    title: 'The name server outside the swarm gives no address',
    what: 'Docker’s resolver at 127.0.0.11 knows only the swarm’s names. It passes each other name to the servers in the service’s `dns`, in the engine’s `daemon.json`, or else in the node’s `/etc/resolv.conf`. `EAI_AGAIN` and "server misbehaving" mean that none of them answered, and `ENOTFOUND` usually that they don’t know the name.',
    details: [
      'If the node resolves the name and a container doesn’t, a firewall may drop the traffic from `docker_gwbridge`, or the name server’s address may lie in the subnet of an overlay network. The engine’s log names the server that it has asked.',
    ],
    fix: 'Check the name’s spelling, and run `nslookup NAME` on the node. Correct the node’s name servers and restart its engine, or give the service servers that its containers reach.',
    example: 'dns: [192.0.2.53]',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
};

// What can be wrong with a mystery's site, how to find it, and how to repair it.

import { ambiguousName } from '../../rules/names/ambiguous-name';
import { noSharedNetwork } from '../../rules/names/no-shared-network';
import { ownLocalhost } from '../../rules/names/own-localhost';
import { unknownName } from '../../rules/names/unknown-name';
import { dataPortClosed } from '../../rules/networks/data-port-closed';
import { espBlocked } from '../../rules/networks/esp-blocked';
import { gossipPortClosed } from '../../rules/networks/gossip-port-closed';
import { largePackets } from '../../rules/networks/large-packets';
import { loopbackOnly } from '../../rules/ports/loopback-only';
import { portNotServed } from '../../rules/ports/port-not-served';
import { t } from '../model/l10n';
import type { Site, Wiring } from './mystery-site';
import { mountServerConfig, writeServerConfig } from './mystery-site';

export interface MysteryCause {
  /** How the site differs from the sound one. */
  readonly wiring: Partial<Wiring>;
  /** True if some requests succeed by chance. */
  readonly isSporadic?: true;
  /** The first hint, which names the layer. */
  readonly layer: string;
  /** The commands that show the cause. `$ID` is the front's container. */
  readonly evidence: readonly string[];
  /** The last hint, which names the cause. */
  readonly cause: string;
  /** Why the swarm behaves like that. */
  readonly background: string;
  readonly repair: readonly string[];
}

const layers = {
  name: () => t('Begin with the name. Does the address in BACKEND_URL lead to the right service?'),
  port: () => t('The name resolves, and the other side answers at once. Look at the port.'),
  path: () => t('The name resolves, and the server works. Look at the way between the two nodes.'),
};

const showVariables = (service: string) => `docker service inspect --pretty ${service} | grep Env`;
const showServerConfig = (service: string) => `docker config inspect --pretty ${service}-site | grep listen`;
const showNetworks = (...services: string[]) =>
  `docker service inspect -f '{{.Spec.Name}} {{json .Spec.TaskTemplate.Networks}}' ${services.join(' ')}`;
const lookUp = (name: string) => `docker exec $ID nslookup ${name}`;
const ping = (service: string, size = '') => `docker exec $ID ping -c 1 -W 2 ${size}tasks.${service}`;
const showFirewall = ({ backNode }: Site) => `ssh ${backNode} iptables -S INPUT`;
const openFirewall = ({ backNode }: Site) => [`ssh ${backNode} iptables -F INPUT`];
const pointAtBackEnd = ({ front, back, port }: Site) => [
  `docker service update --env-add BACKEND_URL=http://${back}:${port} ${front}`,
];

/**
 * The causes by the codes that `doctor` gives them. A number chooses among them by position, so a new or moved entry
 * changes the mystery behind every link.
 */
export const mysteryCauses: Readonly<Record<string, (site: Site) => MysteryCause>> = {
  [noSharedNetwork.code]: ({ front, back, otherNetwork }) => ({
    wiring: { backNetwork: otherNetwork },
    layer: layers.name(),
    evidence: [lookUp(back), showNetworks(front, back)],
    cause: t('{0} and {1} share no network.', front, back),
    background: t('A service’s name resolves only on the networks that the service has joined.'),
    repair: [`docker service update --network-add ${otherNetwork} ${front}`],
  }),

  [unknownName.code]: (site) => ({
    wiring: {
      backendUrl: `http://${site.back}-api:${site.port}`,
      backNetwork: `name=${site.network},alias=${site.back}_api`,
    },
    layer: layers.name(),
    evidence: [lookUp(`${site.back}-api`), showNetworks(site.back)],
    cause: t(
      '{0} asks for {1}, but the alias of {2} is {3}.',
      site.front,
      `${site.back}-api`,
      site.back,
      `${site.back}_api`,
    ),
    background: t('The DNS knows a service by its name and its aliases, and one wrong character makes another name.'),
    repair: pointAtBackEnd(site),
  }),

  [ownLocalhost.code]: (site) => ({
    wiring: { backendUrl: `http://localhost:${site.port}` },
    layer: layers.name(),
    evidence: [showVariables(site.front)],
    cause: t('{0} looks for {1} on localhost.', site.front, site.back),
    background: t('Each container has its own localhost. It reaches another service only by that service’s name.'),
    repair: pointAtBackEnd(site),
  }),

  [ambiguousName.code]: (site) => ({
    wiring: {
      backendUrl: `http://api:${site.port}`,
      backNetwork: `name=${site.network},alias=api`,
      bystanderNetwork: `name=${site.network},alias=api`,
    },
    isSporadic: true,
    layer: layers.name(),
    evidence: [lookUp('api'), showNetworks(site.back, site.bystander)],
    cause: t(
      'Both {0} and {1} have the alias api, so {2} often gets the wrong one.',
      site.back,
      site.bystander,
      site.front,
    ),
    background: t('The DNS answers with the addresses of both services, and the client picks one.'),
    repair: pointAtBackEnd(site),
  }),

  [portNotServed.code]: (site) => ({
    wiring: { backendUrl: `http://${site.back}:${site.publishedPort}` },
    layer: layers.port(),
    evidence: [showVariables(site.front), showServerConfig(site.back)],
    cause: t('{0} uses the port {1}, but {2} listens on {3}.', site.front, site.publishedPort, site.back, site.port),
    background: t(
      'A published port exists only on the nodes. On an overlay network, clients use the container’s own port.',
    ),
    repair: pointAtBackEnd(site),
  }),

  [loopbackOnly.code]: ({ back, port }) => ({
    wiring: { listen: `127.0.0.1:${port}` },
    layer: layers.port(),
    evidence: [`docker exec $ID curl -sSI ${back}:${port}`, showServerConfig(back)],
    cause: t('{0} listens only on 127.0.0.1.', back),
    background: t('Only the container itself reaches that address. A server for others has to listen on 0.0.0.0.'),
    repair: [
      writeServerConfig(`${back}-open`, `0.0.0.0:${port}`),
      `docker service update --config-rm ${back}-site --config-add ${mountServerConfig(`${back}-open`)} ${back}`,
    ],
  }),

  [gossipPortClosed.code]: (site) => ({
    wiring: { dropped: ['-p tcp --dport 7946', '-p udp --dport 7946'] },
    layer: layers.name(),
    evidence: [lookUp(site.back), showNetworks(site.front, site.back), showFirewall(site)],
    cause: t('The firewall of {0} closes the port 7946.', site.backNode),
    background: t('The nodes tell each other their names on that port. After the fix, they need a minute or two.'),
    repair: openFirewall(site),
  }),

  [dataPortClosed.code]: (site) => ({
    wiring: { dropped: ['-p udp --dport 4789'] },
    layer: layers.path(),
    evidence: [ping(site.back), showFirewall(site)],
    cause: t('The firewall of {0} closes the port 4789/udp.', site.backNode),
    background: t('The packets of overlay networks travel on that port. Names don’t need it, so they still resolve.'),
    repair: openFirewall(site),
  }),

  [espBlocked.code]: (site) => ({
    wiring: { isEncrypted: true, dropped: ['-p esp'] },
    layer: layers.path(),
    evidence: [ping(site.back), `docker network inspect -f '{{.Options}}' ${site.network}`, showFirewall(site)],
    cause: t(
      'The network {0} is encrypted, and the firewall of {1} drops the protocol ESP.',
      site.network,
      site.backNode,
    ),
    background: t('An encrypted network sends its packets with IPsec, so open ports aren’t enough for it.'),
    repair: openFirewall(site),
  }),

  [largePackets.code]: ({ front, back, network }) => ({
    wiring: { pathMtu: 1400 },
    layer: layers.path(),
    evidence: [ping(back), ping(back, '-s 1422 ')],
    cause: t('The way between the nodes drops packets of more than 1400 bytes, so only short answers arrive.'),
    background: t('An overlay network assumes an MTU of 1500. A narrower way needs a new network with a smaller one.'),
    repair: [
      'docker network create -d overlay --opt com.docker.network.driver.mtu=1400 narrow',
      `docker service update --network-rm ${network} --network-add narrow ${back}`,
      `docker service update --network-rm ${network} --network-add narrow ${front}`,
    ],
  }),
};

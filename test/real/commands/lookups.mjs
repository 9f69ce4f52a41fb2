// Asks the resolvers of every node, and describes their answers with the owners of the addresses.
import { hasEnded, isDoomed, isTask, keepsRunning, maskIDs, networkName, tally } from './facts.mjs';
import { request } from './swarms.mjs';

const namingOption = /(?:--name |alias[= ]|"aliases":\["|--hostname )([\w.]+)/g;
const answerLine = /^(?:Address: (?!127\.)|.*\sname = )(\S+)/gm;
const slotAndID = /\.(?:\d+|ID)\.ID/;

const withoutPrefix = (cidr) => cidr?.split('/')[0];
const reverseName = (address) => `${address.split('.').reverse().join('.')}.in-addr.arpa`;
const aliasesOf = ({ Networks = [] }) => Networks.flatMap(({ Aliases = [] }) => Aliases);
const serviceName = ({ services }, id) => services.find(({ ID }) => ID === id)?.Spec.Name ?? 'a removed service';

/** Lists the names that a step introduces. They are looked up for the rest of the run, since records may outlive them. */
export function listNames(line, { services }) {
  return [
    ...[...line.matchAll(namingOption)].map(([, name]) => name),
    ...services.flatMap(({ Spec }) => [Spec.Name, ...aliasesOf(Spec.TaskTemplate)]),
  ];
}

/** Lists the containers that keep running, each with its addresses on overlays other than ingress. */
function listMembers(state, containers) {
  return containers.flatMap((container) => {
    const task = state.tasks.find(({ ID }) => ID === container.Labels['com.docker.swarm.task.id']);
    const isSteady = !isTask(container) || (task && keepsRunning(task));
    const addresses = Object.entries(container.NetworkSettings.Networks)
      .filter(([network, { IPAddress }]) => IPAddress && network !== 'ingress' && network !== 'bridge')
      .map(([network, { IPAddress }]) => [network, IPAddress])
      .sort();
    if (container.State !== 'running' || !isSteady || addresses.length === 0) return [];

    const name = container.Names[0].slice(1);
    const owner = task ? serviceName(state, task.ServiceID) : name;
    return [{ ...container, name, owner, title: `${task ? 'task of' : 'container'} ${owner}`, addresses }];
  });
}

function mapOwners(state, members) {
  const owners = new Map();
  for (const { ServiceID, NetworksAttachments = [] } of state.tasks)
    for (const { Addresses, Network } of NetworksAttachments)
      owners.set(withoutPrefix(Addresses?.[0]), `idle task of ${serviceName(state, ServiceID)}@${Network.Spec.Name}`);
  for (const { Spec, Endpoint } of state.services)
    for (const { Addr, NetworkID } of Endpoint.VirtualIPs ?? [])
      owners.set(withoutPrefix(Addr), `vip of ${Spec.Name}@${networkName(state, NetworkID)}`);
  for (const { title, addresses } of members)
    for (const [network, address] of addresses) owners.set(address, `${title}@${network}`);
  return owners;
}

/** Returns the names of tasks that crash again and again, and so come and go in DNS. */
function listFlickeringNames(state) {
  return state.tasks
    .filter((task) => task.ServiceID && isDoomed(task) && !hasEnded(task))
    .flatMap(({ ServiceID, Spec }) => [serviceName(state, ServiceID), Spec.ContainerSpec.Hostname, ...aliasesOf(Spec)]);
}

/** Lists the questions for a container on these networks. A question's label means the same on both swarms. */
function listQuestions(state, members, names, networks) {
  const question = (type, name, label = name) => ({ type, name, label: `${type} ${label}` });
  const flickering = listFlickeringNames(state);
  const isSteady = (name) => !flickering.includes(name);
  const services = state.services.map(({ Spec }) => Spec.Name).filter(isSteady);

  return [
    ...[...names].filter(isSteady).flatMap((name) => [question('A', name), question('A', `tasks.${name}`)]),
    ...services.flatMap((name) => [question('AAAA', name), question('A', `${name.toUpperCase()}.${networks[0]}`)]),
    ...members.flatMap(({ name, title, addresses }) => [
      question('A', name, `name of ${title}`),
      ...addresses
        .filter(([network]) => networks.includes(network))
        .map(([network, address]) => question('PTR', reverseName(address), `address of ${title}@${network}`)),
    ]),
  ];
}

/** Runs a shell command in a container, and returns its output. */
async function execute({ socket, Id }, command) {
  const settings = { Cmd: ['sh', '-c', command], AttachStdout: true, AttachStderr: true };
  const exec = JSON.parse(await request(socket, 'POST', `/containers/${Id}/exec`, settings));
  let frames = await request(socket, 'POST', `/exec/${exec.Id}/start`, {});

  let out = '';
  while (frames.length > 0) {
    const end = 8 + frames.readUInt32BE(4);
    out += frames.subarray(8, end);
    frames = frames.subarray(end);
  }
  return out;
}

/** Describes what BusyBox's nslookup has printed for one question. */
export function describeReply(out, owners) {
  const describe = (data) =>
    owners.get(data) ?? (/^[\d.]+$/.test(data) ? 'unused address' : maskIDs(data).replace(slotAndID, '.SLOT.ID'));
  const records = [...out.matchAll(answerLine)].map(([, data]) => describe(data.replace(/\.$/, '')));
  return tally(records) || (/NXDOMAIN|SERVFAIL|REFUSED|timed out/.exec(out)?.[0] ?? 'no records');
}

/** Joins the nodes' replies to one question. It names the nodes only if they disagree, since placement is chance. */
export function joinReplies(replies) {
  const distinct = (list) => [...new Set(list)].sort();
  const nodes = distinct(replies.map(({ node }) => node));
  const byNode = nodes.map((name) =>
    distinct(replies.filter(({ node }) => node === name).map(({ text }) => text)).join(' or '),
  );
  return distinct(byNode).length === 1 ? byNode[0] : nodes.map((node, at) => `${node}: ${byNode[at]}`).join(' | ');
}

/**
 * Looks the names up from one container for each node and each set of networks. Returns the answers as facts, and the
 * services and containers that asked.
 */
export async function lookUp(state, containers, names) {
  const members = listMembers(state, containers).sort((a, b) => a.title.localeCompare(b.title));
  const owners = mapOwners(state, members);
  const networksOf = ({ addresses }) => addresses.map(([network]) => network);
  const askers = [...new Map(members.map((member) => [`${member.node} ${networksOf(member)}`, member])).values()];

  const replies = new Map();
  for (const asker of askers) {
    const questions = listQuestions(state, members, names, networksOf(asker));
    const command = questions.map(({ type, name }) => `nslookup -type=${type} ${name}. 2>&1; echo ===`).join('\n');
    const outputs = (await execute(asker, command)).split('===\n');
    if (outputs.length <= questions.length) throw new Error(`${asker.name} couldn't look names up: ${outputs.at(-1)}`);

    for (const [at, { label }] of questions.entries()) {
      const key = `dns ${label} from [${networksOf(asker)}]`;
      replies.set(key, [...(replies.get(key) ?? []), { node: asker.node, text: describeReply(outputs[at], owners) }]);
    }
  }

  const answers = Object.fromEntries([...replies].map(([key, list]) => [key, joinReplies(list)]));
  return { answers, askers: [...new Set(askers.map(({ owner }) => owner))] };
}

import type { FindingCode } from '../../diagnosis/causes';
import { causeOf } from '../../diagnosis/causes';
import { verbatim } from '../../diagnosis/finding';
import { labPages } from './lab-pages';
import type { ShortPage } from './short-page';

const service = 'shop_web';
const node = 'node-2';
const image = 'registry.example.com/web:2';

/** Reuses the page of a network trace without its example, because `doctor` has its own messages. */
function sameAs(code: keyof typeof labPages, remark = ''): ShortPage {
  const { title, what, fix } = labPages[code];
  return { title, what: `${what} ${remark}`.trimEnd(), fix };
}

const needsProbe = '`doctor` finds this only with `--probe`.';
const probesTwice = 'The probe then also tests a temporary unencrypted network, to tell ESP from port 4789.';

/** The pages of the findings of `doctor`. */
export const doctorPages: Readonly<Record<FindingCode, ShortPage>> = {
  'crash-loop': {
    title: 'A service keeps crashing',
    what: 'The process of a service has exited with an error several times.',
    details: [
      '`doctor --wait` tolerates crashes for its `--grace-period`. The default is only ten seconds for a service that can’t be waiting for another: it uses no network from outside its stack, and either it is the stack’s only service, or its update is paused and no other service has a new task.',
    ],
    example: causeOf('crash-loop', service, 1, 3).message,
    fix: 'Read the error with `docker service logs SERVICE`, and correct its cause. Exit code 137 often means that the task exceeded its memory limit.',
  },
  'old-task': {
    title: 'An old task still runs',
    what: 'A task still runs minutes after its replacement has started. This happens after updates in quick succession, or when a node can’t stop a container. Two versions of the service may then answer.',
    example: causeOf('old-task', service, node).message,
    fix: 'Run `docker service update SERVICE` without options. If the swarm has already ordered the task to shut down, stop its container on the node.',
  },
  'proxy-stopped': {
    title: 'The only proxy has stopped',
    what: 'A proxy is a standalone container on the manager and on an overlay network, as panels such as Dokploy set it up. The container isn’t running, and the swarm doesn’t restart it. No other proxy runs.',
    example: causeOf('proxy-stopped', 'traefik').message,
    fix: 'Start it with `docker start CONTAINER`. If it stops again, read `docker logs CONTAINER`. Remove the container if you no longer need it.',
  },
  'task-failed': {
    title: 'A task has failed',
    what: 'The process of a task has exited with an error. The service’s task history shows only one such failure so far.',
    example: causeOf('task-failed', service, 1).message,
    fix: 'Read the error with `docker service logs SERVICE`, and correct its cause.',
  },
  'exit-loop': {
    title: 'A service keeps exiting without an error',
    what: 'The tasks of a service exit with code 0, and the swarm keeps replacing them. Either the command finishes, or the image’s own health check stops the container. The finding says so if the tasks might be doing periodic work.',
    details: [
      'A service’s spec doesn’t show the image’s own `HEALTHCHECK`, and a server often exits with 0 when Docker stops it. So a task that stayed in the state "starting" until it exited is usually `unhealthy`. If an earlier version kept running, or the service publishes a port, the finding is `exit-loop` or `tasks-missing`.',
      'A task looks periodic if its restart delay is above five seconds, if it runs for at least ten seconds, or if its command has a time limit. `doctor` accepts such a task if it exited by itself: `doctor` has seen it running, it exited at once or at its time limit, or its restart delay is at least a minute. Otherwise the finding says that the cause is unclear.',
      'Use the label `swarmscope.one-shot=true` if the work normally ends before the image’s health check first passes.',
    ],
    example: causeOf('exit-loop', service).message,
    fix: 'Give a server a command that stays in the foreground. Give periodic work a longer restart delay, and give work that runs once the restart condition `on-failure`. The label `swarmscope.one-shot=true` tells Swarmscope that the tasks are meant to exit.',
  },
  unhealthy: {
    title: 'A health check fails',
    what: 'The engine stops a container when its health check fails several times in a row. The service’s name resolves only to healthy tasks.',
    details: ['The report has the check’s own output only for a container on the manager.'],
    example: causeOf('unhealthy', service).message,
    fix: 'Read the output of the health check with `docker inspect CONTAINER` on the task’s node. Correct the check, or raise its `start_period` if the application starts slowly.',
  },
  'image-missing': {
    title: 'A node can’t pull an image',
    what: 'A node rejects tasks because it can’t get their image. Since Docker 29.7, the task has the registry’s own error. Earlier engines report "No such image" for a wrong name, for a missing login and for an unreachable registry alike.',
    example: causeOf('image-missing', image, service, node).message,
    fix: 'Check the name and the tag of the image. For a private image, run `docker login` and deploy with `--with-registry-auth`. Running `docker pull IMAGE` on the node shows the real error.',
  },
  'disk-full': {
    title: 'A node’s disk is full',
    what: 'A node can’t start containers, and reports "no space left on device".',
    example: causeOf('disk-full', node, service).message,
    fix: 'Free some disk space on that node. Running `docker system df` there shows how much space Docker uses.',
  },
  'bind-path-missing': {
    title: 'A node lacks the path of a bind mount',
    what: 'A service mounts a file or folder of its node, but the node doesn’t have that path. A swarm neither creates nor copies it.',
    details: [
      '`doctor` suggests `mkdir` for a data folder only if the service has never started, or if it is new and its tasks can’t move. It first explains where existing data may be.',
    ],
    example: causeOf('bind-path-missing', node, service, '/srv/shop').message,
    fix: 'Copy the file or folder to the node, or constrain the service to the nodes that have it. For a file that the service only reads, use a config, which Docker sends to each node that needs it.',
  },
  'start-failed': {
    title: 'A container can’t start',
    what: 'The engine fails before the container’s process runs. Common causes are a command that doesn’t exist, a host port that is in use, and an image for another platform.',
    example: causeOf('start-failed', service, node).message,
    fix: 'Read the whole error with `docker service ps --no-trunc SERVICE`, and correct its cause.',
  },
  'start-stalled': {
    title: 'A task doesn’t finish starting',
    what: 'A task has been assigned to a node, but still isn’t running after an unusually long time.',
    example: causeOf('start-stalled', node, service, 'preparing', 20).message,
    fix: 'If the task is "preparing", look in the engine’s log on its node for an image pull or a mount that hangs. If it is "starting", find out why its health check hasn’t passed.',
  },
  'no-suitable-node': {
    title: 'A task fits on no node',
    what: 'A task stays pending because no available node meets all its requirements, such as constraints, reservations and host ports. The finding names the requirement that isn’t met.',
    details: [
      '`doctor` suggests removing a constraint, or allowing more replicas on a node, only if that neither separates a task from its data nor lets two tasks write the same files.',
    ],
    example: causeOf('no-suitable-node', service, 1, verbatim('no node has enough memory')).message,
    fix: 'Relax that requirement, change a node so that it meets it, or add a suitable node.',
  },
  'no-address': {
    title: 'A task gets no address',
    what: 'Tasks stay in the state "new" without an error, because the swarm can’t give them an address on one of their networks.',
    example: causeOf('no-address', service, 2).message,
    fix: 'Look for a subnet that is full or overlaps another one. Running `journalctl -u docker --grep allocat` on the leader shows the error.',
  },
  'tasks-missing': {
    title: 'A service has too few tasks',
    what: 'A service runs fewer tasks than it should, and the swarm isn’t starting the missing ones. Usually its restart policy allows no further attempt.',
    example: causeOf('tasks-missing', service, 1).message,
    fix: 'Find out why the tasks stopped, and start new ones with `docker service update --force SERVICE`. If the service should always run, give it the restart condition `any` without `max_attempts`.',
  },
  'mutual-wait': {
    title: 'Services wait for each other',
    what: 'A service’s name resolves only while one of its tasks is running and healthy. These services each need another one’s name to start, so none of them can be the first.',
    example: causeOf('mutual-wait', 'shop_api, shop_web').message,
    fix: 'Change one of the services so that it starts and passes its health check without the others.',
  },
  'data-left-behind': {
    title: 'A task moves away from its data',
    what: 'The task history shows that a service has moved to another node. Its local volume or folder stayed on the old node, so the new task doesn’t have that data.',
    details: ['`doctor` sees the move only while the old task is still in the history.'],
    example: causeOf('data-left-behind', 'shop_db', 'shop_data', 'node-1', node).message,
    fix: 'Constrain the service to the old node, or copy the data to the new node. First save any data that the service has written on the new node.',
  },
  'split-data': {
    title: 'The replicas of a database have separate data',
    what: 'A swarm balances connections across replicas, but never copies their data. Each replica of this database therefore stores different records.',
    example: causeOf('split-data', 'shop_db', 'node-1, node-2').message,
    fix: 'Back up the data of each task, and merge it. Then run one replica, and constrain it to the node that has the merged data.',
  },
  'split-volume': {
    title: 'Services that share a volume run on different nodes',
    what: 'Each node has its own local volume of that name, so one service doesn’t find the files that another has written.',
    example: causeOf('split-volume', 'shop_web, shop_worker', 'shop_uploads').message,
    fix: 'Copy the files to one node, and constrain all services of the volume to it. Or use storage that all nodes share.',
  },
  'broken-connection': {
    title: 'A declared connection fails',
    what: 'A host name in a service’s settings, a route of a proxy or a published port doesn’t work on a copy of the swarm.',
    details: [
      'In a log, only a refused login counts during the server’s first minute. If a client still complains then, `doctor --wait` keeps waiting.',
    ],
    example: causeOf('broken-connection', verbatim('shop_web → db:5432'), verbatim('They share no network.')).message,
    fix: 'Follow the fix in the finding. Usually you have to correct a name or a port, or attach both services to the same network.',
  },
  'runs-nowhere': {
    title: 'A global service has no task',
    what: 'A global service runs one task on each node that meets its placement constraints, but no node meets them.',
    example: causeOf('runs-nowhere', service).message,
    fix: 'Change the constraints, or label or add a node so that it meets them.',
  },
  'update-paused': {
    title: 'An update is paused',
    what: 'A new task failed during an update or a rollback, so the swarm stopped replacing tasks. The service may now run a mix of two versions.',
    details: [
      '`doctor` suggests resuming the update only if all updated replicas run steadily. It suggests a rollback if a task of the previous version ran successfully. If the failed tasks have pushed that version out of the history, it suggests the rollback with a caution, provided that the service was at least 30 seconds old at its update.',
      'For `doctor --wait`, a paused or rolled back update is only a warning if it is more than an hour old, or if a later deployment has created a service or replaced tasks.',
    ],
    example: causeOf('update-paused', service).message,
    fix: 'Correct the cause of the failure, and update the service again. If the previous version worked, you can return to it with `docker service rollback SERVICE`.',
  },
  'update-stuck': {
    title: 'An update makes no progress',
    what: 'An update neither finishes nor fails. Usually a new task is pending, and the swarm waits for it without a time limit.',
    example: causeOf('update-stuck', service).message,
    fix: 'Remove the obstacle that the finding names. With `order: start-first`, the old task may hold the port or the resources that the new task needs, so use `stop-first`. If the finding names no cause, read the engine’s log on the leader.',
  },
  'rolled-back': {
    title: 'An update was rolled back',
    what: 'The swarm or an operator has undone the last update of a service. The service doesn’t run the version that was deployed last.',
    example: causeOf('rolled-back', service).message,
    fix: 'Find out why the update was undone before you deploy it again. `docker service ps --no-trunc SERVICE` shows the errors of its tasks.',
  },
  'node-down': {
    title: 'A node is down',
    what: 'The managers no longer get heartbeats from a worker. This is only a note if the node was drained, because it was probably switched off on purpose.',
    example: causeOf('node-down', node).message,
    fix: 'Start the node and its engine, and check that it reaches the managers on port 2377/tcp. If the machine is gone for good, remove it with `docker node rm NODE`.',
  },
  'node-replaced': {
    title: 'A node is listed twice',
    what: 'A machine that leaves the swarm and joins it again gets a new node ID. The swarm still lists the old ID as down.',
    example: causeOf('node-replaced', node).message,
    fix: 'Remove the old entry with `docker node rm ID`.',
  },
  'labels-lost': {
    title: 'A node has lost its labels',
    what: 'Labels belong to a node’s ID, and a machine gets a new ID when it joins again. Services whose constraints need the old labels can’t run there.',
    example: causeOf('labels-lost', node, 'disk=ssd').message,
    fix: 'Add the labels to the new entry with `docker node update --label-add KEY=VALUE ID`. Then remove the old entry.',
  },
  'manager-down': {
    title: 'A manager is down or unreachable',
    what: 'The other managers can’t reach a manager. The swarm accepts changes only while more than half of its managers are reachable.',
    example: causeOf('manager-down', node, true).message,
    fix: 'Start the manager and its engine, and check that it reaches the other managers on port 2377/tcp. If the machine is gone for good, demote it and remove it from the swarm.',
  },
  'quorum-lost': {
    title: 'Too few managers reach each other',
    what: 'The managers can elect a leader only while more than half of them reach each other. This majority is called the quorum.',
    details: [
      '`doctor` suggests `--force-new-cluster` only if the manager reports that the swarm has no leader, or that at least half of the managers are unreachable. A timeout isn’t enough.',
    ],
    example: causeOf('quorum-lost').message,
    fix: 'Bring managers back until more than half of them reach each other on port 2377/tcp. Only if they are gone for good, back up `/var/lib/docker/swarm` on a remaining manager, and run `docker swarm init --force-new-cluster` there.',
  },
  'single-manager': {
    title: 'The swarm depends on one manager',
    what: 'If the only manager fails, the tasks on other nodes keep running, but you can’t change the swarm. This finding is only a note.',
    example: causeOf('single-manager').message,
    fix: 'Promote two workers with `docker node promote`. A promoted node can control the swarm and holds all its secrets, and tasks that are constrained to workers leave it.',
  },
  'two-managers': {
    title: 'Two managers tolerate no failure',
    what: 'A swarm needs more than half of its managers. With two managers it needs both, so it fails more often than a swarm with one.',
    example: causeOf('two-managers').message,
    fix: 'Promote a third node with `docker node promote`. A promoted node can control the swarm and holds all its secrets, and tasks that are constrained to workers leave it.',
  },
  'no-manager': {
    title: 'The engine isn’t a working manager',
    what: 'The engine that Swarmscope asked can’t list the swarm. It is a worker, isn’t part of a swarm, or has lost its connection to the swarm.',
    example: causeOf('no-manager').message,
    fix: 'Name a manager with `--context` or `--host`. If this engine should be a manager, check that the other managers run, and read its log.',
  },
  'swarm-locked': {
    title: 'A manager waits for its unlock key',
    what: 'The swarm has autolock turned on, so a manager that restarts can’t read its data until you unlock it.',
    example: causeOf('swarm-locked').message,
    fix: 'Run `docker swarm unlock` on that manager, and enter the unlock key.',
  },
  'certificate-expiry': {
    title: 'The root certificate expires',
    what: 'The swarm’s root certificate expires soon, or has expired. Nodes renew their own certificates, but not the root certificate.',
    details: ['`doctor` suggests the rotation only while all nodes are ready.'],
    example: causeOf('certificate-expiry', '2040-01-31', false).message,
    fix: 'Run `docker swarm ca --rotate` while all nodes are up. This also changes the join tokens.',
  },
  'no-ingress': {
    title: 'The ingress network is missing',
    what: 'The routing mesh needs an ingress network, and this swarm has none.',
    example: causeOf('no-ingress').message,
    fix: 'Create it with `docker network create --driver overlay --ingress ingress`. You don’t need it if you publish all ports in host mode.',
  },
  'vip-failed': {
    title: 'The probe’s requests to a virtual IP fail',
    what: '`--probe` reached a task at its own address, but not through the virtual IP of its service.',
    example: causeOf('vip-failed', node).message,
    fix: 'On the named nodes, check that the kernel has the module `xt_ipvs`, that `net.ipv4.ip_forward` is on in the load balancer’s network namespace, and that no stopped task is still listed. `endpoint_mode: dnsrr` avoids the virtual IP.',
  },
  'mesh-failed': {
    title: 'The probe’s requests to a published port fail',
    what: 'The port that `--probe-port` published doesn’t work on some nodes, although virtual IPs work there.',
    example: causeOf('mesh-failed', node).message,
    fix: 'On the named nodes, check that the firewall still has Docker’s rule for the port. Before Docker 29.8, it is in the chain `DOCKER-INGRESS`; later it is among those of the containers’ ports. Check that `net.ipv4.ip_forward` is on in the network namespace `ingress_sbox`. Also check that the subnet of `ingress` doesn’t overlap your LAN.',
  },
  'probe-leftovers': {
    title: 'A probe didn’t clean up',
    what: 'The swarm has a service or a network with the label `swarmscope.probe`. Either a probe is still running, or it was killed before it could remove them.',
    details: [
      'The tasks of a killed probe exit by themselves after three minutes. Only then does `doctor` suggest removing the objects.',
    ],
    example: causeOf('probe-leftovers', 'swarmscope-probe').message,
    fix: 'If no probe is running, remove the objects with `docker service rm` and `docker network rm`.',
  },
  'wait-timeout': {
    title: 'The wait ended before a service was ready',
    what: '`doctor --wait` reached its time limit while a service was still starting or updating.',
    details: [
      'If the timeout expires before `--min-uptime` is reached, the wait still succeeds if each task has run on a ready node for five seconds.',
    ],
    example: causeOf('wait-timeout', service, verbatim('1 of 3 tasks run')).message,
    fix: 'Look at the tasks with `docker service ps SERVICE`. If the service only needs more time, raise `--timeout`.',
  },
  'site-failed': {
    title: 'A site doesn’t answer after a deployment',
    what: 'At the end of `doctor --wait`, an address of `--url` still gives no answer, a 5xx status or 404.',
    details: [
      'A site fails if two of its last four requests failed, and one of the last two. Any other status counts as an answer, also a redirect or 401. A certificate that Node doesn’t trust is no answer: name your own authority in `NODE_EXTRA_CA_CERTS`.',
    ],
    example: causeOf('site-failed', 'https://shop.example.com/', '502').message,
    fix: 'Read the logs of the site and its proxy. If the application needs more than a minute to start, give it a health check, or raise `--min-uptime`.',
  },
  'engine-fault': {
    title: 'An engine has a known bug',
    what: 'A node runs a version of Docker that has a known bug, which affects this swarm.',
    fix: 'Follow the finding, which names the bug and the way to avoid it.',
  },
  'probe-failed': {
    title: 'The probe didn’t finish',
    what: 'The test that you requested with `--probe` has no result, so the traffic between the nodes isn’t checked.',
    fix: 'Correct the error that the finding quotes, and run the probe again.',
  },
  'what-if-failed': {
    title: 'The swarm couldn’t be copied',
    what: 'The test that you requested with `--what-if` has no result, so the effects of losing a node aren’t checked.',
    fix: 'Correct the error that the finding quotes, and run the command again.',
  },
  'name-missing': {
    title: 'The names of some tasks are missing',
    what: 'The manager’s node knows the names of some tasks on another node, but not of all. Its containers can’t find the missing tasks.',
    fix: 'Check that 7946/tcp and 7946/udp are open between all nodes. If you have just opened them or restarted an engine, wait two minutes and run the diagnosis again. Engines before 29.9.0 can also lose names while all ports are open.',
  },
  'subnet-nearly-full': {
    title: 'A network has few free addresses',
    what: 'Most addresses of a network are in use. Scaling or updating a service may use up the rest, and further tasks then won’t start.',
    fix: 'Create the network again with a larger subnet, because Docker can’t enlarge an existing one. Or run fewer tasks on it.',
  },

  'gossip-blocked': sameAs('gossip-port-closed'),
  'vxlan-blocked': sameAs('data-port-closed', needsProbe),
  'esp-blocked': sameAs('esp-blocked', `${needsProbe} ${probesTwice}`),
  'mtu-too-large': sameAs('large-packets', needsProbe),
  'no-ipvs': sameAs('no-ipvs', needsProbe),
  'subnet-overlap': sameAs(
    'subnet-hides-address',
    '`doctor` reports this when a subnet includes the address of a node.',
  ),
  'subnet-full': sameAs('subnet-full'),
  'ambiguous-name': sameAs(
    'ambiguous-name',
    'The finding is only a note while no service on that network uses the name.',
  ),
  'stale-name': sameAs('stale-record'),
};

import type { Message } from '../checks/file-problem';
import { say } from '../checks/file-problem';

/** Explanations of service settings whose effect isn't obvious from their name, by path below the service. */
const notes: Readonly<Record<string, Message>> = {
  // The notes on restarts follow ORCH-50, ORCH-52, ORCH-53, ORCH-54 and ORCH-55.
  'deploy.restart_policy': say('Without a restart policy, the swarm restarts every task 5 seconds after it exits.'),
  'deploy.restart_policy.condition': say(
    '"any" restarts every task that ends, and "on-failure" restarts only failed tasks. "none" never restarts a task, even after its node goes down.',
  ),
  'deploy.restart_policy.delay': say('Time between the end of a task and the start of the next; 5 seconds by default.'),
  'deploy.restart_policy.max_attempts': say(
    'Maximum number of restarts of each replica, including those after a node goes down. If you set "window", only recent restarts count.',
  ),
  'deploy.restart_policy.window': say('Only restarts within this time window count towards max_attempts.'),
  // The notes on updates follow ORCH-85 to ORCH-91 and ORCH-93.
  'deploy.update_config.parallelism': say(
    'Number of tasks that are replaced at the same time; 0 replaces all at once.',
  ),
  'deploy.update_config.delay': say('Time to wait between updating one batch of tasks and the next.'),
  'deploy.update_config.order': say(
    '"stop-first" stops the old task before the new one starts, so fewer tasks run meanwhile. "start-first" keeps the old task until the new one runs, which needs room for both.',
  ),
  'deploy.update_config.failure_action': say(
    'Action to take when too many new tasks fail: "pause" stops the update, "rollback" undoes it, and "continue" ignores the failures. A task that finds no node has not failed: the update waits for it.',
  ),
  'deploy.update_config.monitor': say(
    'How long the swarm watches each new task for a failure; 5 seconds by default. Later failures don’t trigger the failure action.',
  ),
  'deploy.update_config.max_failure_ratio': say(
    'Fraction of new tasks that may fail. With 0, the first failed task triggers the failure action.',
  ),
  // The notes on placement follow SCHED-12, SCHED-17, SCHED-40 and SCHED-50.
  'deploy.placement.constraints': say(
    'A node must satisfy all constraints. Without such a node, the tasks stay pending.',
  ),
  'deploy.placement.preferences': say(
    'Spreads the tasks evenly over the values of a label. Nodes without the label form a group of their own.',
  ),
  'deploy.placement.max_replicas_per_node': say(
    'Maximum number of replicas on one node. Tasks that don’t fit stay pending, even when nodes are idle.',
  ),
  'deploy.resources.reservations': say('Resources that each task reserves on its node, whether it uses them or not.'),
  'deploy.resources.limits': say(
    'Maximum resources that a task can use. The scheduler ignores limits when it chooses a node.',
  ),
  'deploy.replicas': say(
    'Number of tasks. The scheduler prefers nodes with the fewest tasks of this service, however busy they are.',
  ),
  // The note on modes follows ORCH-30, ORCH-40 and ORCH-43.
  'deploy.mode': say(
    '"replicated" keeps a number of tasks running, and "global" one on each node that satisfies the constraints. "replicated-job" and "global-job" run their tasks once.',
  ),
  // The note on name resolution follows DISC-51 and DISC-53.
  'deploy.endpoint_mode': say(
    'With "vip", the name resolves to one virtual IP that balances connections across the tasks. With "dnsrr", it resolves to the addresses of all tasks, as "tasks.NAME" always does.',
  ),
  // The notes on labels follow API-101.
  'deploy.labels': say('Labels of the service. To label its containers, use "labels" outside "deploy".'),
  labels: say('Labels of the containers. To label the service, use "labels" under "deploy".'),
  // The notes on health checks follow ORCH-119 and ORCH-120.
  healthcheck: say(
    'A task receives requests only after its health check passes. The swarm replaces a task that becomes unhealthy.',
  ),
  'healthcheck.start_period': say(
    'Startup time during which failed health checks don’t count. It ends early when a check succeeds.',
  ),
  stop_grace_period: say(
    'Time that Docker waits after the stop signal before it kills the container; 10 seconds by default. Docker removes the task from the DNS 2 seconds before the signal. Open connections last until the task ends.',
  ),
  hostname: say(
    'Host name of the containers, which also resolves on all networks of the service. You can use templates such as "{{.Task.Slot}}".',
  ),
  // The notes on networks follow API-101.
  networks: say('Services find each other on networks that they share. Without this key, a service joins "default".'),
  ports: say(
    'Published ports. Every node listens on them and forwards connections to a task. With "mode: host", only nodes that run a task listen.',
  ),
  // The notes on secrets and configs follow ORCH-7.
  secrets: say(
    'Secrets, mounted as in-memory files under /run/secrets. You can’t change a secret, so use a new name for new contents.',
  ),
  configs: say(
    'Configs, mounted as files in the container. You can’t change a config, so use a new name for new contents.',
  ),
};

/** Returns the explanation of a service setting, given its keys below the service. */
export function keyNote(keys: readonly string[]): Message | undefined {
  const path = keys.join('.').replace(/^deploy\.rollback_config\./, 'deploy.update_config.');
  return Object.hasOwn(notes, path) ? notes[path] : undefined;
}

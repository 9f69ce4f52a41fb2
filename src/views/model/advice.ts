import { t } from './l10n';

/** Advice after an engine error: a sentence, and optionally a command that follows it. */
export interface Advice {
  readonly text: string;
  readonly command?: { readonly title: string; readonly id: string };
}

interface Rule {
  readonly match: RegExp;
  readonly advice: () => Advice;
  /** The advice for a real swarm, whose nodes the editor can't power on. */
  readonly onReal?: () => Advice;
}

/** Docker's error messages, each with the next step. The first match wins. */
const rules: readonly Rule[] = [
  {
    match: /update out of sequence/,
    advice: () => ({
      text: t('Another client changed the object in the meantime. Check its current state, then repeat your change.'),
    }),
  },
  {
    match: /name conflicts with an existing object|already exists/,
    advice: () => ({ text: t('Choose another name, or first remove the object that already has this name.') }),
  },
  {
    match: /is already in use by service/,
    advice: () => ({ text: t('Publish another port, or remove the port from the other service first.') }),
  },
  {
    match: /network .* is in use by (service|task)/,
    advice: () => ({ text: t('Disconnect or remove the services that use the network, then try again.') }),
  },
  {
    match: /ingress network cannot be removed/,
    advice: () => ({ text: t('Services that publish ports need the routing mesh. Unpublish their ports first.') }),
  },
  {
    match: /Worker nodes can't be used/,
    advice: () => ({
      text: t('Power a manager on.'),
      command: { title: t('Start Nodes'), id: 'swarmscope.startNodes' },
    }),
    onReal: () => ({ text: t('Connect to a manager of this swarm.') }),
  },
  {
    match: /not a swarm manager|not part of a swarm/,
    advice: () => ({
      text: t('Create a swarm first.'),
      command: { title: t('Create a Swarm'), id: 'swarmscope.initSwarm' },
    }),
  },
  {
    match: /attempting to demote the last manager/,
    advice: () => ({ text: t('Promote another node first, because a swarm needs a manager.') }),
  },
  {
    match: /loss of quorum/,
    advice: () => ({ text: t('Start more managers, or promote another node first.') }),
  },
  {
    match: /must be demoted to worker before removal/,
    advice: () => ({ text: t('Demote the node first, then remove it.') }),
  },
  {
    match: /is not down and can't be removed/,
    advice: () => ({ text: t('Power the node off first, then remove it.') }),
    onReal: () => ({ text: t('Stop Docker on the node first, then remove the node.') }),
  },
  {
    match: /does not have a previous spec/,
    advice: () => ({ text: t('This service has no earlier version to roll back to.') }),
  },
  {
    match: /^this is the past/,
    advice: () => ({
      text: t(
        'If you continue the simulation from this earlier moment, you can still return to the later events from the timeline.',
      ),
      command: { title: t('Back to Now'), id: 'swarmscope.backToNow' },
    }),
  },
  {
    match: /invalid CIDR address/,
    advice: () => ({ text: t('Add the prefix length, such as 10.0.3.0/24.') }),
  },
  {
    match: /Cannot connect to the Docker daemon/,
    advice: () => ({
      text: t('The node is off, or no node has this name. Check the name, and power the node on.'),
      command: { title: t('Start Nodes'), id: 'swarmscope.startNodes' },
    }),
    onReal: () => ({
      text: t('Check that Docker is running on that host and is reachable from this machine, then reconnect.'),
      command: { title: t('Reconnect'), id: 'swarmscope.reconnect' },
    }),
  },
  {
    match: /^(service|node|task|network) .* not found$|no such service/i,
    advice: () => ({ text: t('The object no longer exists. The views show the current state.') }),
  },
];

export function adviceFor(message: string, isReal = false): Advice | undefined {
  const rule = rules.find(({ match }) => match.test(message));
  return (isReal && rule?.onReal ? rule.onReal : rule?.advice)?.();
}

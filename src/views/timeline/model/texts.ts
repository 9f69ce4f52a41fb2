import type { LabBranch, LabCause, LabEvent } from '../../../api';
import { capitalized } from '../../../formats/words';
import { t } from '../../model/l10n';
import { clockTime } from '../../model/status';

function requestText(action: string, name: string): string {
  switch (action) {
    case 'POST /services/create':
      return t('Create service {0}', name);
    case 'POST /services/{id}/update':
      return t('Change service {0}', name);
    case 'DELETE /services/{id}':
      return t('Remove service {0}', name);
    case 'POST /networks/create':
      return t('Create network {0}', name);
    case 'DELETE /networks/{id}':
      return t('Remove network {0}', name);
    case 'POST /networks/{id}/connect':
      return t('Connect a container to {0}', name);
    case 'POST /networks/{id}/disconnect':
      return t('Disconnect a container from {0}', name);
    case 'POST /nodes/{id}/update':
      return t('Change node {0}', name);
    case 'DELETE /nodes/{id}':
      return t('Remove node {0}', name);
    case 'POST /lab/nodes':
      return t('Add a node');
    case 'POST /lab/nodes/{id}/power':
      return t('Power {0} on or off', name);
    case 'POST /lab/faults':
      return t('Cause fault: {0}', name);
    case 'DELETE /lab/faults/{id}':
      return t('Heal fault: {0}', name);
    case 'POST /secrets/create':
    case 'POST /configs/create':
      return t('Create {0}', name);
    case 'DELETE /secrets/{id}':
    case 'DELETE /configs/{id}':
    case 'DELETE /containers/{id}':
      return t('Remove {0}', name);
    case 'POST /containers/create':
      return t('Create container {0}', name);
    case 'POST /containers/{id}/start':
      return t('Start {0}', name);
    case 'POST /containers/{id}/stop':
    case 'POST /containers/{id}/kill':
      return t('Stop {0}', name);
    case 'POST /containers/{id}/restart':
      return t('Restart {0}', name);
    case 'POST /containers/{id}/exec':
      return t('Run a command in {0}', name);
    case 'POST /lab/dns':
      return t('Ask DNS');
    case 'POST /swarm/init':
      return t('Create a swarm');
    case 'POST /swarm/join':
      return t('Join the swarm');
    case 'POST /swarm/leave':
      return t('Leave the swarm');
    case 'POST /swarm/update':
      return t('Change the swarm');
    default:
      return name && !action.includes(name) ? `${action} · ${name}` : action;
  }
}

export function eventText({ kind, action, object, refused }: LabEvent): string {
  const name = object?.name ?? '';
  switch (kind) {
    case 'request':
      return refused === undefined ? requestText(action, name) : t('Refused: {0}', requestText(action, name));
    case 'task':
      return `${name}: ${action === 'stopping' ? t('is stopping') : capitalized(action)}`;
    case 'service':
      return `${name}: ${updateText(action)}`;
    case 'node':
      return `${name}: ${action === 'down' ? t('down') : action === 'ready' ? t('ready') : action}`;
    case 'container':
      return `${name}: ${action}`;
  }
}

function updateText(state: string): string {
  switch (state) {
    case 'updating':
      return t('update starts');
    case 'completed':
      return t('update completed');
    case 'paused':
      return t('update paused');
    case 'rollback_started':
      return t('rollback starts');
    case 'rollback_completed':
      return t('rollback completed');
    case 'rollback_paused':
      return t('rollback paused');
    default:
      return state;
  }
}

const causes: Readonly<Record<LabCause, () => string>> = {
  created: () => t('new service'),
  scaled: () => t('the service was scaled'),
  updated: () => t('the service was updated'),
  'rolled back': () => t('the service was rolled back'),
  restarted: () => t('the previous task stopped'),
  'node down': () => t('the task’s node is down'),
  'node drained': () => t('the task’s node was drained'),
  removed: () => t('the service was removed'),
};

/** Returns an event's cause, followed by the engine's own message. */
export function eventCauseText({ cause, text }: LabEvent): string {
  return [cause && causes[cause](), text].filter(Boolean).join(' · ');
}

/** Names an event's source: the swarm itself, the editor, or a program. */
export function eventSourceText({ by }: LabEvent): string {
  if (by === undefined) return t('Swarm');
  if (by === '') return t('API client');
  if (by.startsWith('Swarmscope')) return t('Editor');
  if (by.startsWith('Docker-Client')) return t('docker in a terminal');
  return by.split(/[/ ]/)[0]!;
}

const bad = /^(failed|rejected|orphaned|down|paused|rollback_paused|rollback_started)$/;

export function eventTone({ kind, action, refused }: LabEvent): 'asked' | 'bad' | 'plain' {
  if (refused !== undefined || bad.test(action)) return 'bad';
  return kind === 'request' ? 'asked' : 'plain';
}

/** Returns the label of a history branch that the cluster has left. */
export function historyText({ from, until }: Pick<LabBranch, 'from' | 'until'>): string {
  return t('old history of the swarm, from {1} to {0}', clockTime(until), clockTime(from));
}

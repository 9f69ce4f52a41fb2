// Builds a service's page from the facts that its row, its hover and the map have.

import type { Service } from '../../api';
import type { SwarmProblem } from '../../diagnosis';
import { credentialContextOf, shownText, withoutCredentials } from '../../formats/credentials';
import { attachmentsOf, stateSince } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import { stripPrefixLength } from '../../simulation/network/address';
import type { TriedConnection } from '../../trials/connections/connection';
import { connectionKey } from '../../trials/connections/connection';
import { adviceFor } from '../../trials/connections/next-steps';
import { connectionTitle, openReason } from '../../trials/connections/words';
import { servicesOn } from '../connections/broken';
import { findBrowserUrl } from '../connections/browser-url';
import type { ConnectionsState } from '../connections/live-connections';
import { age } from '../model/age';
import type { ClusterModel } from '../model/cluster-model';
import { outageTexts } from '../model/connection';
import { editorText } from '../model/editor-text';
import { isGlobal } from '../model/forms/spec';
import { t } from '../model/l10n';
import { editorCommand } from '../model/remedies';
import { missingVariableText } from '../model/required-variables';
import { colorOf, resultHover, resultText, severityOf } from '../model/rows/connection-rows';
import { addressOf, dnsNamesText, namesOf, withoutVipText } from '../model/rows/network-rows';
import { colors, joinDescription } from '../model/rows/rows';
import {
  hasCompleted,
  replicasOf,
  serviceIcon,
  serviceTroubleText,
  survivorsText,
  usesRoutingMesh,
} from '../model/rows/service-rows';
import { isEndedOrStopping } from '../model/rows/task-group';
import { nodeName, problemText, sortTasks, stateText, taskRow } from '../model/rows/task-rows';
import { whyUnknown } from '../model/status';
import { termHovers } from '../model/terms';
import { listServiceFacts } from '../topology/details';
import type { PageButton, PageHeader, Section, ServicePage, TableRow, Tone } from './protocol';
import type { RecentLog } from './recent-log';
import type { UsageByNode } from './usage';
import { listUsage } from './usage';

/** The command behind a button. Without an argument, it gets the service's row. */
export interface PageAction {
  readonly id: string;
  readonly label: string;
  readonly command: string;
  readonly argument?: object;
}

export interface PageInput {
  readonly model: ClusterModel;
  readonly service: Service;
  readonly connections: ConnectionsState;
  readonly problem: SwarmProblem | undefined;
  /** The buttons that fix the problem. */
  readonly remedies: readonly PageAction[];
  readonly log: RecentLog | undefined;
  readonly usage: UsageByNode;
  /** Registers an action, and returns its button. */
  readonly offer: (action: PageAction) => PageButton;
}

const limits = { tasks: 12, endedTasks: 3, connections: 20, addresses: 6 };

const tones = new Map<string | undefined, Tone>(Object.entries(colors).map(([tone, color]) => [color, tone as Tone]));
const toneOf = (color: string | undefined): Tone => tones.get(color) ?? 'off';

export function buildServicePage(input: PageInput): ServicePage {
  const { model, problem, remedies, log, offer } = input;
  const missingVariable = missingVariableText(model, problem);
  const cause = problem && {
    message: editorText(problem.message),
    details: [...problem.evidence.map(editorText), missingVariable ?? editorText(problem.fix)],
    command: editorCommand(problem.command),
    buttons: remedies.map(offer),
  };

  const outage = outageTexts(model.connection);
  const withoutLog = outage ? t('The log can’t be read: {0}', outage.cause) : t('Reading the log…');
  const logSection = {
    id: 'log',
    title: t('Last lines of the log'),
    log: log?.lines,
    note: log ? log.note : withoutLog,
  };
  const sections = [
    listFacts(input),
    listTasks(input),
    listUsage(model, input.service.ID, input.usage),
    listConnections(input),
    listNames(input),
    listMounts(input),
    listVariables(input),
  ].filter((section) => section !== undefined);
  // The log usually explains a failure.
  return {
    kind: 'page',
    header: buildHeader(input),
    cause,
    sections: problem?.task ? [logSection, ...sections] : [...sections, logSection],
  };
}

export function buildMissingPage(model: ClusterModel, name: string): ServicePage {
  const state = whyUnknown(model) ?? t('The swarm has no service with this name.');
  return { kind: 'page', header: { title: name, tone: 'off', state, buttons: [] }, sections: [] };
}

function buildHeader({ model, service, offer }: PageInput): PageHeader {
  const commands = {
    ...(!isGlobal(service.Spec) && { scaleService: t('Scale') }),
    updateService: t('Update'),
    showLogs: t('Logs'),
    askDns: t('Ask DNS'),
    openServiceFile: t('Go to File'),
    inspect: 'JSON',
  };
  const count = hasCompleted(model, service)
    ? t('completed')
    : (survivorsText(model, service) ?? t('{0} running', replicasOf(model, service)));

  return {
    title: service.Spec.Name,
    tone: toneOf(serviceIcon(model, service).color),
    state: joinDescription(count, serviceTroubleText(model, service)),
    buttons: Object.entries(commands).map(([command, label]) => offer({ id: command, label, command })),
  };
}

function listFacts({ model, service }: PageInput): Section {
  const facts = [...listServiceFacts(model, service), [t('Age'), age(service.CreatedAt, model.now())] as const];
  const hoverOf = (name: string) =>
    name === t('Ports') && usesRoutingMesh(service) ? termHovers.routingMesh() : undefined;
  const rows = facts.flatMap(([name, text]) => (text ? { cells: [name, text], hover: hoverOf(name) } : []));
  return { id: 'facts', title: t('Overview'), rows };
}

/** Lists the tasks that don't run yet, then the running ones, and then the last that have ended with a reason. */
function listTasks({ model, service }: PageInput): Section {
  const all = model.objects.tasksOfService(service.ID);
  const live = sortTasks(
    model,
    all.filter((task) => !isEndedOrStopping(task)),
  );
  const waiting = live.filter(({ Status }) => Status.State !== 'running');
  const running = live.filter(({ Status }) => Status.State === 'running');
  const ended = all
    .filter((task) => isEndedOrStopping(task) && (task.Status.Err || task.Status.State === 'complete'))
    .sort((a, b) => (a.CreatedAt < b.CreatedAt ? 1 : -1));

  const shown = [...[...waiting, ...running].slice(0, limits.tasks), ...ended.slice(0, limits.endedTasks)];
  const rows = shown.map((task, index): TableRow => {
    const { label, icon } = taskRow(model, task, { under: '', parent: 'service' });
    // Replicas usually wait for one reason.
    const isRepeated = task.Status.State === 'pending' && task.Status.Err === shown[index - 1]?.Status.Err;
    const problem = isRepeated ? undefined : problemText(model, task);
    return {
      tone: toneOf(icon.color),
      cells: [label, nodeName(model, task.NodeID), stateText(model, task), age(stateSince(task), model.now())],
      detail: problem && shownText(problem, undefined, credentialContextOf(task.Spec)),
    };
  });

  const note =
    live.length > limits.tasks ? t('The Services view lists all {0} tasks.', live.length) : noteIfEmpty(rows);
  const columns = [t('Task'), t('Node'), t('State'), t('Since')];
  return { id: 'tasks', title: t('Tasks'), hover: termHovers.task(), columns, rows, note };
}

const noteIfEmpty = (rows: readonly TableRow[]) => (rows.length === 0 ? t('The service has none.') : undefined);

function listConnections(input: PageInput): Section {
  const { status, tried, note } = input.connections;
  const own = tried.filter((one) => servicesOn(one).includes(input.service.Spec.Name));
  const worst = own.sort((a, b) => severityOf(b) - severityOf(a)).slice(0, limits.connections);

  const notes = [note || (status === 'unknown' && t('Testing the connections…'))];
  if (own.length > worst.length) notes.push(t('The map shows all {0} connections.', own.length));
  if (own.length === 0 && status === 'current')
    notes.unshift(t('No connections were found in the services’ settings.'));

  const rows = worst.map((connection) => describeConnection(connection, input));
  return { id: 'connections', title: t('Connections'), rows, note: notes.filter(Boolean).join(' ') };
}

function describeConnection(connection: TriedConnection, { model, offer }: PageInput): TableRow {
  const title = editorText(connectionTitle(connection));
  if (!model.health.isCurrent(connection)) return { tone: 'off', cells: [title, t('testing…')] };

  const { cause, isPartial, mayBeRepaired } = connection;
  const reasons = [cause || isPartial ? openReason(connection) : [], adviceFor(connection) ?? []].flat();
  const button = (command: string, label: string) =>
    offer({ id: `${command} ${connectionKey(connection)}`, label, command, argument: { connection } });

  const buttons: PageButton[] = [];
  if (mayBeRepaired) buttons.push(button('repairConnection', t('Fix Connection…')));
  if (findBrowserUrl(model, connection)) buttons.push(button('openInBrowser', t('Open in Browser')));

  return {
    tone: toneOf(colorOf(connection)),
    cells: [title, resultText(connection)],
    hover: resultHover(connection),
    detail: reasons.map(editorText).join(' '),
    buttons,
  };
}

function listNames({ model, service }: PageInput): Section {
  const running = model.objects
    .tasksOfService(service.ID)
    .filter((task) => task.Status.State === 'running' && !isEndedOrStopping(task));

  const rows = attachmentsOf(service).flatMap(({ Target = '' }) => {
    const network = model.objects.networks.get(Target);
    const names = network && dnsNamesText(network, namesOf(service, network));
    if (!network || !names) return [];

    const vip = service.Endpoint.VirtualIPs?.find(({ NetworkID }) => NetworkID === Target)?.Addr;
    const addresses = shortList(
      running.flatMap((task) => addressOf(task, Target) ?? []),
      limits.addresses,
    );
    return { cells: [network.Name, names, vip ? stripPrefixLength(vip) : withoutVipText(service), addresses] };
  });

  const columns = [t('Network'), t('Names'), t('Virtual IP'), t('Tasks')];
  const note =
    rows.length === 0
      ? t('{0} isn’t on any network that you created, so it has no name in the DNS.', service.Spec.Name)
      : undefined;
  return { id: 'names', title: t('DNS names and addresses'), columns, rows, note };
}

function listMounts({ service }: PageInput): Section {
  const { Mounts, Secrets, Configs } = service.Spec.TaskTemplate.ContainerSpec ?? {};
  const under = (folder: string, name = '') => (name.startsWith('/') ? name : folder + name);

  const rows = [
    ...(Mounts ?? []).map(({ Type = 'bind', Source, Target = '', ReadOnly }) => [
      Target,
      joinDescription(Type, Source, ReadOnly && t('read-only')),
    ]),
    ...(Secrets ?? []).map(({ File, SecretName }) => [
      under('/run/secrets/', File?.Name),
      joinDescription('secret', SecretName),
    ]),
    ...(Configs ?? [])
      .filter(({ File }) => File)
      .map(({ File, ConfigName }) => [under('/', File?.Name), joinDescription('config', ConfigName)]),
  ].map((cells) => ({ cells }));
  return { id: 'mounts', title: t('Mounts'), rows, note: noteIfEmpty(rows) };
}

function listVariables({ service }: PageInput): Section {
  const rows = (withoutCredentials(service.Spec).TaskTemplate.ContainerSpec?.Env ?? []).map((variable) => {
    const [name = '', ...value] = variable.split('=');
    return { cells: [name, value.join('=')] };
  });
  return { id: 'variables', title: t('Variables'), rows, note: noteIfEmpty(rows) };
}

import { EngineApiError } from '../../client/transport';
import { attachmentsOf, stackOf } from '../../observation/observation';
import type { TriedConnection } from '../../trials/connections/connection';
import type { MapService } from '../../trials/connections/map/connection-map';
import { batched } from '../batched';
import type { RepairOffers } from '../connections/repair-offers';
import type { ClusterModel } from '../model/cluster-model';
import { noChange } from '../model/cluster-state';
import { outageTexts } from '../model/connection';
import { t } from '../model/l10n';
import { menuContext } from '../model/rows/menu-row';
import type { Row } from '../model/rows/rows';
import { networkName } from '../model/rows/service-rows';
import { noSwarmsText } from '../model/status';
import type { ViewContext } from '../view-context';
import { ContainerFeed } from './container-feed';
import { detailsOf } from './details';
import { MapHost } from './map/map-host';
import { ColorSchemes } from './model/color-schemes';
import { Feed } from './model/feed';
import { Keys } from './model/keys';
import { MissingRecords } from './model/missing-records';
import { dnsPath, httpPath, KeyLookup } from './model/trace';
import { treeRowForKey } from './object-rows';
import type { Action, Drop, EmptyState, FromPage, ToPage } from './protocol';
import { pageStrings } from './strings';

/** The number of objects per message to the webview. Packing that many takes two or three milliseconds. */
const objectsPerMessage = 800;
/** The limit on unacknowledged messages to the webview. It is enough for the first diagram of most clusters. */
const maxInFlight = 5;
/** Changes within this many milliseconds are sent together. */
const batchDelay = 60;

/** The command to run when the user drags a node onto Active, Pause or Drain. */
export const dropCommands: Readonly<Record<Drop, string>> = {
  active: 'activateNode',
  pause: 'pauseNode',
  drain: 'drainNode',
};

/** The environment that displays the topology's webview: an editor tab, or a part of the website. */
export interface TopologyEnvironment {
  readonly visible: boolean;
  post(message: ToPage): void;
  /** Returns the actions that the details pane should offer in this environment, the editor or the website. */
  offer(actions: readonly Action[]): readonly Action[];
  /** The services' colours, as saved in the last session. */
  readonly colorSchemes: unknown;
  saveColorSchemes(colorSchemes: unknown): void;
  /** Opens the line that declares a connection. The website has no files. */
  openDeclaration?(connection: TriedConnection): PromiseLike<unknown>;
  readonly repairs?: RepairOffers | undefined;
}

/**
 * Sends the cluster to the topology's webview, and answers its queries. The environment handles actions that change the
 * cluster.
 */
export class TopologyHost {
  readonly #context: ViewContext;
  readonly #environment: TopologyEnvironment;
  readonly #keys = new Keys();
  readonly #colorSchemes: ColorSchemes;
  readonly #feed: Feed;
  readonly #containers: ContainerFeed;
  readonly #map: MapHost;
  readonly #missing: MissingRecords;
  readonly #stop: () => void;
  readonly #stopMap: () => void;
  /** True once it is known whether the topology opens with the map. */
  #isViewDecided = false;
  /** The services for the map, until the model changes. */
  #mapServices: readonly MapService[] | undefined;
  #ready = false;
  /** The number of messages that the webview hasn't acknowledged yet. */
  #inFlight = 0;
  readonly #sendBatch = batched(() => this.#send(), batchDelay);
  #selected = 0;
  /** The ID of the object to select once the webview has it. */
  #wanted: string | undefined;
  /** The past moment that the webview shows. */
  #moment: string | undefined;
  /** Identifies the cluster of the last `begin` message, to detect a switch. */
  #began = '';
  /** The text of the outage that the webview shows. */
  #outage: string | undefined;

  constructor(context: ViewContext, environment: TopologyEnvironment) {
    this.#context = context;
    this.#environment = environment;
    this.#map = new MapHost((message) => environment.post(message), environment.repairs);
    const { model } = context;
    this.#colorSchemes = new ColorSchemes(environment.colorSchemes);
    const redrawNodes = () => {
      this.#feed.changed({ ...noChange(), nodes: new Set(model.objects.nodes.values().map(({ ID }) => ID)) });
      this.sendSoon();
    };
    this.#missing = new MissingRecords(context, redrawNodes, () => this.sendSoon());
    this.#feed = new Feed(model, this.#keys, this.#colorSchemes, (node) => this.#missing.of(node));
    this.#containers = new ContainerFeed(model, this.#keys);
    this.#stopMap = context.connections.onDidChange(() => this.sendSoon());
    this.#stop = model.onDidChange((change) => {
      // The webview's data belongs to another cluster or time, so force the webview to reset.
      if (model.state === 'starting') this.#began = '';
      this.#mapServices = undefined;
      this.#feed.changed(change);
      this.sendSoon();
    });
  }

  dispose(): void {
    this.#sendBatch.cancel();
    this.#stop();
    this.#stopMap();
    this.#missing.dispose();
    this.#map.dispose();
  }

  /** Returns the tree row of an object in the diagram. */
  row(key: number): Row | undefined {
    return treeRowForKey(this.#context.model, this.#keys, key);
  }

  /** Returns the action for a pressed button of the details pane, if it is offered and enabled. */
  offered(key: number, action: string): Action | undefined {
    const actions = detailsOf(this.#context.model, this.#keys, key)?.actions ?? [];
    return this.#environment.offer(actions).find(({ id, disabled }) => id === action && !disabled);
  }

  /** Selects the object with this ID, as soon as the webview has it. */
  select(id: string): void {
    this.#wanted = id;
    this.sendSoon();
  }

  /** Schedules sending the pending changes as one batch. */
  sendSoon(): void {
    if (this.#ready && this.#environment.visible) this.#sendBatch();
  }

  /** Sends the full state to a newly loaded webview. */
  begin(): void {
    this.#ready = true;
    this.#outage = undefined;
    this.#began = '';
    this.#send();
  }

  /** Handles the webview's queries about the cluster. */
  async answer(message: FromPage): Promise<void> {
    switch (message.kind) {
      case 'taken':
        this.#inFlight = Math.max(0, this.#inFlight - 1);
        setImmediate(() => this.#send());
        break;
      case 'select':
        this.#selected = message.key;
        this.#showDetails();
        break;
      case 'menu': {
        const row = this.row(message.key);
        if (row) this.#environment.post({ kind: 'menu', key: message.key, context: menuContext(row) });
        break;
      }
      case 'declaration': {
        const connection = this.#map.connection(message.id);
        if (connection) await this.#environment.openDeclaration?.(connection);
        break;
      }
      case 'findRepair':
      case 'repair':
        await this.#map.answerRepair(message);
        break;
      case 'trace':
        await this.#trace(message.from, message.question);
        break;
    }
  }

  /** Sends a few batches of changes. Each acknowledgement allows one more, so that neither side falls behind. */
  #send(): void {
    if (!this.#ready || !this.#environment.visible) return;
    this.#resetIfNeeded();
    this.#sendMoment();
    this.#sendOutage();
    this.#sendMap();
    this.#missing.follow();
    while (this.#inFlight < maxInFlight) {
      const message = this.#containers.next(!this.#feed.isEmpty) ?? this.#feed.next(objectsPerMessage);
      if (!message) break;
      this.#inFlight++;
      this.#environment.post(message);
    }
    if (this.#inFlight > 0) return;
    const remembered = this.#colorSchemes.takeSnapshot();
    if (remembered !== undefined) this.#environment.saveColorSchemes(remembered);
    const key = this.#keys.find(this.#wanted);
    if (this.#context.model.state === 'running') this.#wanted = undefined;
    if (key !== 0) this.#environment.post({ kind: 'select', key });
    else this.#showDetails();
  }

  /** Tells the webview that another moment is displayed, and whether playback led to it. */
  #sendMoment(): void {
    const { moment, playing } = this.#context.travel;
    if (moment === this.#moment) return;
    this.#moment = moment;
    this.#environment.post({ kind: 'moment', played: playing });
  }

  #sendMap(): void {
    const { connections, model } = this.#context;
    const { status, tried, note } = connections.state;
    const { openDeclaration } = this.#environment;

    if (!this.#isViewDecided && tried.length > 0)
      this.#environment.post({ kind: 'view', view: 'connections', isDefault: true });
    this.#isViewDecided ||= tried.length > 0 || connections.hasTriedServices;

    this.#mapServices ??= listMapServices(model);
    this.#map.show({
      connections: tried,
      services: this.#mapServices,
      note,
      engine: this.#engineVersion(),
      isOld: status === 'outdated' || status === 'failed',
      isPending: status === 'unknown',
      hasNoFiles: openDeclaration === undefined,
    });
  }

  #engineVersion(): string | undefined {
    const nodes = this.#context.model.objects.nodes.values();
    return nodes.find(({ Spec }) => Spec.Role === 'manager')?.Description.Engine?.EngineVersion;
  }

  #sendOutage(): void {
    const text = outageTexts(this.#context.model.connection)?.text ?? '';
    if (text === this.#outage) return;
    this.#outage = text;
    const [action] = this.#environment.offer([{ id: 'diagnose', title: t('Diagnose') }]);
    this.#environment.post({ kind: 'outage', text, ...(action && { action }) });
  }

  /** Resets the webview when it should show another cluster, or none. */
  #resetIfNeeded(): void {
    const { real = '', model } = this.#context;
    const empty = emptyStateOf(this.#context, (actions) => this.#environment.offer(actions));
    const began = JSON.stringify([real, model.simulated, empty]);
    if (began === this.#began) return;
    this.#began = began;
    this.#inFlight = 0;
    this.#selected = 0;
    this.#environment.post({
      kind: 'begin',
      strings: pageStrings(),
      real,
      traces: model.simulated && model.era === '1.12',
      source: this.#environment.openDeclaration && 'swarm',
      ...(empty && { empty }),
    });
    this.#isViewDecided = false;
    this.#map.dispose();
    this.#containers.begin();
    this.#feed.begin();
  }

  #showDetails(): void {
    if (this.#selected === 0) return;
    const details = detailsOf(this.#context.model, this.#keys, this.#selected, (node) => this.#missing.of(node));
    const actions = this.#environment.offer(details?.actions ?? []);
    this.#environment.post({ kind: 'details', ...(details && { details: { ...details, actions } }) });
  }

  /**
   * Traces an HTTP request if `question` contains `//` or the sender is outside the swarm, and otherwise a DNS query.
   */
  async #trace(from: number, question: string): Promise<void> {
    const { client, model } = this.#context;
    const places = new KeyLookup(model.objects, this.#keys);
    const thing = this.#keys.objectOf(from);
    const asker = thing?.type === 'task' || thing?.type === 'container' ? thing.id : undefined;
    const showMessage = (message: string): void => this.#environment.post({ kind: 'told', message });
    // The key 0 means outside the swarm. Another key may name a task that doesn't exist at this moment.
    if (from !== 0 && asker === undefined) {
      showMessage(t('The service that sends the request has no running container at this moment.'));
      return;
    }
    try {
      if (question.includes('//') || asker === undefined) {
        const url = question.includes('//') ? question : `http://${question}`;
        const response = await client.lab.http({ url, ...(asker !== undefined && { from: asker }) });
        this.#environment.post({ kind: 'path', path: httpPath(url, response, places) });
      } else {
        const response = await client.lab.resolve({ from: asker, name: question });
        this.#environment.post({ kind: 'path', path: dnsPath(question, response, places) });
      }
    } catch (error) {
      const isGone = asker !== undefined && error instanceof EngineApiError && error.status === 404;
      const why = error instanceof Error ? error.message : String(error);
      showMessage(isGone ? t('The service that sends the request has no running container at this moment.') : why);
    }
  }
}

const listMapServices = (model: ClusterModel): MapService[] =>
  model.objects.services.values().map((service) => ({
    name: service.Spec.Name,
    stack: stackOf(service),
    networks: attachmentsOf(service).map(({ Target = '' }) => networkName(model, Target)),
  }));

/** Explains a missing diagram, with an action that helps. */
export function emptyStateOf(
  { model, real }: ViewContext,
  offer: TopologyEnvironment['offer'] = (all) => all,
): EmptyState | undefined {
  if (model.connection.kind === 'unread' && model.connection.outage) {
    const action = real === undefined ? undefined : { id: 'reconnect', title: t('Reconnect') };
    return { text: t('Swarmscope keeps trying to reach the swarm.'), ...(action && { action }) };
  }
  if (model.state === 'failed') return { text: t('Can’t show the swarm: {0}', model.failure) };
  if (model.state !== 'running') return { text: t('Opening the swarm…') };
  if (model.swarm === 'off')
    return { text: t('All nodes are off.'), action: { id: 'startNodes', title: t('Start Nodes') } };
  if (model.swarm === 'active') return undefined;
  if (model.era !== '1.12') {
    const [action] = offer([{ id: 'learn', title: t('Learn…') }]);
    const text = `${noSwarmsText(model.era)} ${t('The DNS panel shows how its containers find each other.')}`;
    return { text, ...(action && { action }) };
  }
  if (model.swarm === 'locked') return { text: t('The swarm is locked. Run docker swarm unlock on a manager.') };
  if (model.swarm === 'worker' && real === undefined)
    return {
      text: t('No manager answers, and workers can’t list the swarm’s nodes and services.'),
      action: { id: 'startNodes', title: t('Start Nodes') },
    };
  const text = t('The node {0} isn’t a manager of a swarm, so there is nothing to show.', model.nodeName);
  return real === undefined ? { text, action: { id: 'initSwarm', title: t('Create a Swarm') } } : { text };
}

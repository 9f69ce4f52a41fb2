import { DnsHost } from '../../views/dns/host';
import { readFromPage as readFromDns } from '../../views/dns/protocol';
import { t } from '../../views/model/l10n';
import { TimelineHost } from '../../views/timeline/host';
import type { FromPage as FromTimeline } from '../../views/timeline/protocol';
import { readFromPage as readFromTimeline } from '../../views/timeline/protocol';
import { dropCommands, emptyStateOf, TopologyHost } from '../../views/topology/host';
import type { FromPage as FromTopology, ToPage as ToTopology } from '../../views/topology/protocol';
import { readFromPage as readFromTopology } from '../../views/topology/protocol';
import type { ViewContext } from '../../views/view-context';
import type { FramePort, ViewName } from '../protocol';
import type { ActionCommand } from './action-commands';
import { commandFor, isSiteAction, joinNetworks, powerChangeOf } from './action-commands';

export interface ViewHostsOptions {
  readonly shown: ViewContext;
  readonly isInLesson: () => boolean;
  /** Types a command in a terminal. */
  readonly type: (command: ActionCommand) => void;
  readonly save: (name: string, type: string, data: string | Uint8Array) => void;
  readonly share: () => void;
  readonly askToForget: (question: string) => void;
  readonly failed: (error: unknown) => void;
}

/** The back ends of the topology, the DNS panel and the timeline. */
export class ViewHosts {
  readonly #options: ViewHostsOptions;
  readonly dns: DnsHost;
  #dnsPort: FramePort | undefined;
  #topologyPort: FramePort | undefined;
  #topology: TopologyHost | undefined;
  #timeline: TimelineHost | undefined;

  constructor(options: ViewHostsOptions) {
    this.#options = options;
    this.dns = this.#openDns();
    options.shown.model.onDidChange(() => this.dns.changed());
    options.shown.connections.onDidChange(() => this.dns.connectionsChanged());
  }

  /** Updates the views after a `/lab` request changed the simulation. */
  changed(path?: string): void {
    this.dns.changed(path);
    this.#timeline?.refreshSoon();
  }

  /** Switches the topology to its nodes, because the map doesn't show tasks. */
  showNodes(): void {
    this.#topologyPort?.postMessage({ kind: 'view', view: 'nodes' } satisfies ToTopology);
  }

  /** Connects a view's iframe to its host. */
  open(picture: ViewName, port: FramePort): void {
    const { failed } = this.#options;
    if (picture === 'topology') {
      const host = this.#openTopology(port);
      port.onmessage = ({ data }) => {
        const message = readFromTopology(data);
        if (message) this.#onTopologyMessage(host, message).catch(failed);
      };
    } else if (picture === 'dns') {
      port.onmessage = ({ data }) => {
        this.#dnsPort = port;
        const message = readFromDns(data);
        if (message) void this.dns.receive(message);
      };
    } else {
      const host = this.#openTimeline(port);
      port.onmessage = ({ data }) => {
        const message = readFromTimeline(data);
        if (message) this.#onTimelineMessage(host, message).catch(failed);
      };
    }
  }

  /** Creates the DNS panel's back end. Its fix buttons type their commands into a terminal. */
  #openDns(): DnsHost {
    const { shown, type, isInLesson } = this.#options;
    const memory = new Map<string, unknown>();
    const isOpen = () => this.#dnsPort !== undefined;
    return new DnsHost(shown, {
      get visible() {
        return isOpen();
      },
      get isInLesson() {
        return isInLesson();
      },
      readOnly: false,
      opensResolvers: false,
      memory: { get: (key) => memory.get(key), update: (key, value) => memory.set(key, value) },
      start: async () => {},
      post: (message) => this.#dnsPort?.postMessage(message),
      copy: async (text, node) => type({ text, node, enter: false }),
      async connect(steps) {
        type(joinNetworks(steps, shown.model.objects.services.values()));
        return true;
      },
      createService: () => type({ text: 'docker service create -d --name web nginx', enter: true }),
      run: async (command, service) => type(commandFor(command, service)!),
    });
  }

  #openTopology(port: FramePort): TopologyHost {
    this.#topologyPort = port;
    this.#topology?.dispose();
    this.#topology = new TopologyHost(this.#options.shown, {
      visible: true,
      post: (message) => port.postMessage(message),
      offer: (actions) => actions.filter(({ id }) => isSiteAction(id)),
      colorSchemes: undefined,
      saveColorSchemes: () => {},
    });
    return this.#topology;
  }

  #openTimeline(port: FramePort): TimelineHost {
    this.#timeline?.dispose();
    this.#timeline = new TimelineHost(this.#options.shown, {
      visible: true,
      guest: false,
      post: (message) => port.postMessage(message),
    });
    return this.#timeline;
  }

  async #onTopologyMessage(host: TopologyHost, message: FromTopology): Promise<void> {
    const { shown, type, save } = this.#options;
    switch (message.kind) {
      case 'ready':
        host.begin();
        break;
      case 'run':
        if (host.offered(message.key, message.action)) await this.#runAction(host, message.action, message.key);
        break;
      case 'drop':
        await this.#runAction(host, dropCommands[message.on], message.key);
        break;
      case 'attach': {
        const [service, network] = [message.service, message.network].map((key) => host.row(key)?.object);
        if (service?.type !== 'service' || network?.type !== 'network') break;

        const step = { kind: 'network', service: service.name, network: network.name } as const;
        type(joinNetworks([step], shown.model.objects.services.values()));
        break;
      }
      case 'empty': {
        const action = emptyStateOf(shown)?.action?.id;
        if (action === 'initSwarm') type({ text: 'docker swarm init', enter: true });
        else if (action === 'startNodes')
          for (const { Hostname } of await shown.client.lab.nodes()) await shown.client.lab.power(Hostname, 'on');
        break;
      }
      case 'save':
        if (message.format === 'svg') save('map.svg', 'image/svg+xml', message.data);
        else
          save(
            'map.png',
            'image/png',
            Uint8Array.from(atob(message.data), (char) => char.charCodeAt(0)),
          );
        break;
      default:
        await host.answer(message);
    }
  }

  async #runAction(host: TopologyHost, action: string, key: number): Promise<void> {
    const object = host.row(key)?.object;
    if (!object) return;
    const switched = powerChangeOf(action);
    if (switched) await this.#options.shown.client.lab.power(object.name, switched);
    const command = commandFor(action, object);
    if (command) this.#options.type(command);
  }

  async #onTimelineMessage(host: TimelineHost, message: FromTimeline): Promise<void> {
    const { shown, share, askToForget } = this.#options;
    switch (message.kind) {
      case 'ready':
        host.begin();
        break;
      case 'fork':
        await shown.travel.continueHere();
        break;
      case 'show': {
        const event = host.event(message.id);
        if (!event?.object?.id) break;
        await shown.travel.goTo(event.moment);
        this.#topology?.select(event.object.id);
        break;
      }
      case 'tidy':
        askToForget(
          t('Remove the old histories of this swarm from the timeline? You can’t return to them afterwards.'),
        );
        break;
      case 'share':
        share();
        break;
      default:
        await host.answer(message);
        return;
    }
    host.refreshSoon(0);
  }
}

import type { Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import type { HttpReply, Server } from '../../simulation/daemon/guest';
import { json } from '../../simulation/daemon/guests/http';
import { workInterval } from '../../simulation/daemon/guests/site';
import { second } from '../../simulation/runtime';
import type { HttpRequest, Process, Wait } from '../../simulation/unix';
import { hostAddresses, httpRequest, sleep } from '../../simulation/unix';

const api = '/v1/docker-flow-swarm-listener';

/**
 * Imitates Docker Flow Swarm Listener, which sends HTTP notifications about services with the label `com.df.notify`.
 */
export class FlowListener implements Server {
  /** The parameters of the last notification, by service name. */
  readonly #told = new Map<string, string>();
  /** The notification URLs whose last request failed. */
  readonly #missed = new Set<string>();

  constructor(
    private readonly process: Process,
    private readonly neighbours: Neighbours,
  ) {}

  answer(_port: number, { path }: HttpRequest): HttpReply {
    if (path === `${api}/notify-services`) this.#told.clear();
    if (path === `${api}/get-services`)
      return json(
        200,
        this.#services().map(([, parameters]) => Object.fromEntries(new URLSearchParams(parameters))),
      );
    return { status: path.startsWith(`${api}/`) ? 200 : 404, body: '' };
  }

  *work(): Generator<Wait, undefined, void> {
    const { env, sim, stdout } = this.process;
    stdout('Starting Docker Flow: Swarm Listener\nStarting iterations\n');
    for (;;) {
      this.#look();
      yield sleep(sim, workInterval(Number(env.get('DF_INTERVAL')) * second, 5 * second));
    }
  }

  #services(): readonly (readonly [name: string, parameters: string])[] {
    return this.neighbours
      .services('here')
      .filter(({ labels }) => 'com.df.notify' in labels)
      .map(({ name, labels }) => [name, parametersOf(name, labels)] as const);
  }

  #look(): void {
    const services = this.#services();
    for (const [name, parameters] of services)
      if (this.#told.get(name) !== parameters && this.#tell('CREATE', 'created', parameters))
        this.#told.set(name, parameters);
    const present = new Set(services.map(([name]) => name));
    for (const name of this.#told.keys())
      if (!present.has(name) && this.#tell('REMOVE', 'removed', `distribute=true&serviceName=${name}`))
        this.#told.delete(name);
  }

  /** Sends a notification to the configured URLs, and returns true if all accept it. The caller retries otherwise. */
  #tell(event: 'CREATE' | 'REMOVE', done: string, parameters: string): boolean {
    const { env, stdout } = this.process;
    const places = env.get(`DF_NOTIFY_${event}_SERVICE_URL`) ?? env.get(`DF_NOTIF_${event}_SERVICE_URL`) ?? '';
    return places.split(',').every((place) => {
      const [, host = '', port = 80, path = ''] = /^http:\/\/([^:/]+)(?::(\d+))?(.*)$/.exec(place) ?? [];
      if (host === '') return true;
      const url = `${place}?${parameters}`;
      stdout(`${this.#missed.delete(url) ? 'Retrying' : 'Sending'} service ${done} notification to ${url}\n`);
      const [address] = hostAddresses(this.process, host);
      const request = httpRequest(`${path}?${parameters}`, { headers: { host } });
      const outcome = address === undefined ? undefined : this.process.http(address, Number(port), request);
      const isHeard = outcome?.kind === 'answer' && (outcome.status === 200 || outcome.status === 409);
      if (!isHeard) this.#missed.add(url);
      return isHeard;
    });
  }
}

/** Builds a sorted query string from a service's name and its `com.df.` labels, without that prefix. */
const parametersOf = (name: string, labels: Readonly<Record<string, string>>): string =>
  Object.entries({ 'com.df.distribute': 'true', ...labels, 'com.df.serviceName': name })
    .filter(([label]) => label.startsWith('com.df.') && label !== 'com.df.notify')
    .map(([label, value]) => `${label.slice('com.df.'.length)}=${encodeURIComponent(value)}`)
    .sort()
    .join('&');

import type { Service, ServiceSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { goQuote } from '../../formats/template/literals';
import { toBase64 } from '../../simulation/runtime/base64';
import type { ComposeConfig, ComposeFileObject } from '../compose/types';
import { imageLabel, scopedName, shortName, stackLabel } from '../convert/namespace';
import { convertConfig, convertNetwork, convertSecret, defaultNetwork, joinedNetworks } from '../convert/objects';
import type { IDsByName } from '../convert/references';
import { configReferences, secretReferences, toConfigReferences, toSecretReferences } from '../convert/references';
import { convertService } from '../convert/service';
import { descriptionsFor, withDescription } from './describe';
import { deployStep, isNotFound, readProblem, StackError } from './errors';
import { pinImage, withTag } from './image';
import { removeServices } from './remove';
import { keepStoredForms } from './stored-forms';

export type ResolveImage = 'always' | 'changed' | 'never';

/** The file access and output streams that a deployment needs. */
export interface StackHost {
  /** Reads the file of a secret or config by absolute path. Throws an Error with a Node-style `code`. */
  read(path: string): Promise<Uint8Array>;
  /** Receives Docker's standard output, including newlines. */
  out?(text: string): void;
  /** Receives Docker's standard error. */
  err?(text: string): void;
  /** Aborts before the next request. As in Docker, completed steps aren't undone. */
  readonly signal?: AbortSignal;
}

export interface DeployOptions {
  readonly stack: string;
  /** Removes the stack's services that are missing from the file. */
  readonly prune?: boolean;
  /**
   * If true, nodes create missing bind mount folders; Docker has no such option. If explicitly false, a service that
   * already creates them keeps doing so, so that its tasks aren't replaced.
   */
  readonly createsFolders?: boolean;
  /** The stack's services, if the caller has read them. The deployment then rests on that reading. */
  readonly running?: readonly Service[];
  /** The policy for querying the registry for an image's digest. */
  readonly resolveImage?: ResolveImage;
  /**
   * Returns the spec to send instead of querying the registry, or undefined to skip the update. Copies of a swarm need
   * this, because their registry doesn't know the original's digests.
   */
  readonly finish?: (wanted: ServiceSpec, service?: Service) => Promise<ServiceSpec | undefined>;
  /** Returns the registry credentials for an image, encoded for `X-Registry-Auth`. */
  readonly registryAuth?: (image: string) => string | undefined;
}

/** A service that was created or updated. */
export interface DeployedService {
  readonly id: string;
  readonly name: string;
}

/**
 * Implements `docker stack deploy` with the same calls, order and output (API-100, API-102), except that objects are
 * created in file order rather than random order. Doesn't wait for tasks. Throws a StackError with Docker's message at
 * the first failure, and undoes nothing.
 */
export async function deployStack(
  client: EngineClient,
  config: ComposeConfig,
  options: DeployOptions,
  host: StackHost,
): Promise<DeployedService[]> {
  checkStackName(options.stack);
  const deployment = new Deployment(client, config, options, host);
  return deployment.run();
}

export function checkStackName(stack: string): void {
  if (stack.replace(/^["'\s]+/, '') === '') throw new StackError(`invalid stack name: ${JSON.stringify(stack)}`);
}

class Deployment {
  /** The IDs of the new secrets and configs by name. The engine doesn't list them while a deployment is only prepared. */
  readonly #created = { secrets: new Map<string, string>(), configs: new Map<string, string>() };

  constructor(
    private readonly client: EngineClient,
    private readonly config: ComposeConfig,
    private readonly options: DeployOptions,
    private readonly host: StackHost,
  ) {}

  async run(): Promise<DeployedService[]> {
    const { stack, prune } = this.options;
    await checkManager(this.client);
    if (prune) await this.#prune();
    await this.#createNetworks();
    await this.#createFileObjects('secret', this.config.secrets);
    await this.#createFileObjects('config', this.config.configs);
    const specs: [string, ServiceSpec][] = [];
    const descriptions = await descriptionsFor(this.client, this.config, stack);
    for (const name of Object.keys(this.config.services)) {
      const full = scopedName(stack, name);
      specs.push([full, withDescription(await this.#spec(name), descriptions.get(full))]);
    }
    const existing = new Map((await this.#services()).map((service) => [service.Spec.Name, service]));
    const deployed: DeployedService[] = [];
    for (const [name, given] of specs) {
      this.#checkCancelled();
      const service = existing.get(name);
      const spec = this.#withFolders(given, service);
      const id = service ? await this.#update(service, spec) : await this.#create(spec);
      deployed.push({ id, name });
    }
    return deployed;
  }

  #checkCancelled(): void {
    if (this.host.signal?.aborted) throw new StackError('context canceled');
  }

  async #services(): Promise<readonly Service[]> {
    if (this.options.running) return this.options.running;
    return deployStep('', () => this.client.services.list({ filters: stackFilter(this.options.stack) }));
  }

  async #prune(): Promise<void> {
    const { stack } = this.options;
    const obsolete = (await this.#services()).filter(
      (service) => !Object.hasOwn(this.config.services, shortName(stack, service.Spec.Name)),
    );
    await removeServices(this.client, obsolete, this.host);
  }

  async #createNetworks(): Promise<void> {
    const { stack } = this.options;
    const names = joinedNetworks(this.config);
    const isExternal = (name: string) => this.config.networks[name]?.external === true;
    for (const name of names.filter(isExternal)) await this.#checkExternal(this.config.networks[name]!.name ?? name);
    const existing = await deployStep('', () => this.client.networks.list(stackFilter(stack)));
    const known = new Set(existing.map((network) => network.Name));
    for (const name of names) {
      if (isExternal(name)) continue;
      const request = convertNetwork(stack, name, this.config.networks[name]);
      if (known.has(request.Name)) continue;
      this.#checkCancelled();
      this.host.out?.(`Creating network ${request.Name}\n`);
      await deployStep(`failed to create network ${request.Name}`, () => this.client.networks.create(request));
    }
  }

  /** Throws unless an external network exists and has swarm scope. */
  async #checkExternal(name: string): Promise<void> {
    if (['bridge', 'host', 'none', defaultNetwork].includes(name)) return;
    const network = await this.client.networks.inspect(name).catch((error: unknown) => {
      if (!isNotFound(error)) return deployStep('', () => Promise.reject(error));
      const advice = 'You need to create a swarm-scoped network before the stack is deployed';
      throw new StackError(`network ${goQuote(name)} is declared as external, but could not be found. ${advice}`);
    });
    if (network.Scope === 'swarm') return;
    const scope = `it is not in the right scope: "${network.Scope}" instead of "swarm"`;
    throw new StackError(`network ${goQuote(name)} is declared as external, but ${scope}`);
  }

  async #createFileObjects(kind: 'secret' | 'config', objects: Readonly<Record<string, ComposeFileObject>>) {
    const convert = kind === 'secret' ? convertSecret : convertConfig;
    const specs = [];
    for (const [name, object] of Object.entries(objects)) {
      if (object.external) continue;
      const Data = object.driver ? '' : toBase64(await this.#read(object.file ?? ''));
      specs.push({ ...convert(this.options.stack, name, object), Data });
    }
    const api = kind === 'secret' ? this.client.secrets : this.client.configs;
    for (const spec of specs) {
      this.#checkCancelled();
      const existing = await api.inspect(spec.Name).catch((error: unknown) => {
        return isNotFound(error) ? undefined : deployStep('', () => Promise.reject(error));
      });
      if (existing) {
        const { ID, Version } = existing;
        await deployStep(`failed to update ${kind} ${spec.Name}`, () => api.update(ID, Version.Index, spec));
      } else {
        this.host.out?.(`Creating ${kind} ${spec.Name}\n`);
        const { ID } = await deployStep(`failed to create ${kind} ${spec.Name}`, () => api.create(spec));
        this.#created[`${kind}s`].set(spec.Name, ID);
      }
    }
  }

  async #read(path: string): Promise<Uint8Array> {
    try {
      return await this.host.read(path);
    } catch (error) {
      throw new StackError(readProblem(path, error), { cause: error });
    }
  }

  #withFolders(spec: ServiceSpec, service: Service | undefined): ServiceSpec {
    const container = spec.TaskTemplate.ContainerSpec;
    const { createsFolders } = this.options;
    const did = service?.Spec.TaskTemplate.ContainerSpec?.Mounts?.some((mount) => mount.BindOptions?.CreateMountpoint);
    if (!(createsFolders || (createsFolders === false && did)) || !container?.Mounts) return spec;
    const Mounts = container.Mounts.map((mount) =>
      mount.Type === 'bind' ? { ...mount, BindOptions: { ...mount.BindOptions, CreateMountpoint: true } } : mount,
    );
    return { ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { ...container, Mounts } } };
  }

  async #spec(name: string): Promise<ServiceSpec> {
    const { stack } = this.options;
    const service = this.config.services[name]!;
    const resolve = async (kind: 'secrets' | 'configs', names: readonly string[]): Promise<IDsByName> => {
      if (names.length === 0) return new Map();
      const found = await this.client[kind].list({ name: [...new Set(names)] });
      return new Map([...found.map(({ ID, Spec }) => [Spec.Name, ID] as const), ...this.#created[kind]]);
    };
    return deployStep(`service ${name}`, async () => {
      const secrets = secretReferences(service, this.config, stack);
      const secretIds = await resolve(
        'secrets',
        secrets.map((secret) => secret.name),
      );
      const foundSecrets = toSecretReferences(secrets, secretIds);
      const configs = configReferences(service, this.config, stack);
      const configIds = await resolve(
        'configs',
        configs.map((config) => config.name),
      );
      return convertService(name, this.config, stack, foundSecrets, toConfigReferences(configs, configIds));
    });
  }

  async #create(given: ServiceSpec): Promise<string> {
    const { resolveImage = 'always', registryAuth } = this.options;
    this.host.out?.(`Creating service ${given.Name}\n`);
    const auth = registryAuth?.(given.TaskTemplate.ContainerSpec?.Image ?? '');
    // Like Docker, don't print the registry lookup's warning for a new service.
    const spec =
      (await this.options.finish?.(given)) ??
      (resolveImage === 'never' ? withTag(given) : (await pinImage(this.client, given, auth)).spec);
    const { ID } = await deployStep(`failed to create service ${given.Name}`, () =>
      this.client.services.create(spec, auth),
    );
    return ID;
  }

  /**
   * Updates a service. Unless the registry is queried, an unchanged image keeps its digest, so that no task restarts
   * (API-102).
   */
  async #update(service: Service, given: ServiceSpec): Promise<string> {
    const { resolveImage = 'always', registryAuth, finish } = this.options;
    const name = given.Name;
    this.host.out?.(`Updating service ${name} (id: ${service.ID})\n`);
    const image = given.TaskTemplate.ContainerSpec?.Image ?? '';
    const auth = registryAuth?.(image);
    const isSame = image === service.Spec.Labels?.[imageLabel];
    const asks = resolveImage === 'always' || (resolveImage === 'changed' && !isSame);
    const stored = service.Spec.TaskTemplate;
    const ContainerSpec = {
      ...given.TaskTemplate.ContainerSpec,
      ...(!asks && isSame ? { Image: stored.ContainerSpec?.Image } : {}),
    };
    const TaskTemplate = { ...given.TaskTemplate, ContainerSpec, ForceUpdate: stored.ForceUpdate ?? 0 };
    const wanted = { ...given, TaskTemplate };
    const { spec, warning } = finish
      ? { spec: await finish(wanted, service), warning: undefined }
      : asks
        ? await pinImage(this.client, wanted, auth)
        : { spec: withTag(wanted) };
    if (!spec) return service.ID;
    const { Warnings } = await deployStep(`failed to update service ${name}`, () =>
      this.client.services.update(service.ID, service.Version.Index, keepStoredForms(spec, service.Spec), {}, auth),
    );
    for (const line of [...(Warnings ?? []), ...(warning ? [warning] : [])]) this.host.err?.(`${line}\n`);
    return service.ID;
  }
}

/** Throws a StackError unless the engine is a manager of a swarm. */
async function checkManager(client: EngineClient): Promise<void> {
  const info = await deployStep('', () => client.system.info());
  if (info.Swarm.ControlAvailable) return;
  const advice = 'Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again';
  throw new StackError(`this node is not a swarm manager. ${advice}`);
}

function stackFilter(stack: string) {
  return { label: [`${stackLabel}=${stack}`] };
}

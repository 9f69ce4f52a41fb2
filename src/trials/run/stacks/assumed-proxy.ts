// Without a swarm, a Traefik that is missing or doesn't run is a prerequisite, like an external network.
import { isTraefikKey } from '../../../formats/proxies/traefik/labels';
import { shortList } from '../../../observation/swarm-problem';
import { loadStack } from '../../../stack/compose/load';
import type { ComposeConfig, ComposeService } from '../../../stack/compose/types';
import { scopedName } from '../../../stack/convert/namespace';
import { beforeDeploy } from '../../../stack/deploy/read';
import type { Assumption } from '../../complete/fitting/assumption';
import { assumedProxyStack, statedAssumption } from '../../complete/fitting/assumption';
import { hasMissingInputs } from '../../complete/fitting/complete-stack';
import type { OrdinaryTraefik } from '../../complete/repository/ordinary-traefik';
import { ordinaryTraefik } from '../../complete/repository/ordinary-traefik';
import { traefikMajorOf, traefikServicesOf } from '../../complete/repository/traefik-services';
import { CopyView } from '../../connections/copy-view';
import type { StackInput, TrialSettings } from '../../plan/inputs';
import type { Plan } from '../../plan/plan';
import type { TriedStack } from './try-stacks';

type Trial = (settings: TrialSettings, stacks: readonly StackInput[]) => Promise<readonly TriedStack[]>;

interface OwnProxy {
  readonly name: string;
  readonly service: ComposeService;
}

const isReadable = ({ loaded, missing }: StackInput): boolean =>
  !(missing && hasMissingInputs(missing)) && beforeDeploy(loaded).refusal === undefined;

/** Runs a trial. If no Traefik of the stacks reads their labels, it adds an ordinary one, and says so in the plans. */
export async function tryWithProxy(settings: TrialSettings, stacks: readonly StackInput[], run: Trial) {
  const { cluster, images, earlier, signal } = settings;
  const proxiesOf = ({ stack, loaded }: StackInput): OwnProxy[] =>
    traefikServicesOf(loaded, images).map(([key, service]) => ({ name: scopedName(stack, key), service }));

  const readable = stacks.filter(isReadable);
  if (cluster || !ordinaryTraefik(readable, { absent: new Set() })) return run(settings, stacks);

  const own = stacks.flatMap(proxiesOf);
  const major = own.map(({ service }) => traefikMajorOf(service, images)).find(Boolean);
  // Traefik 1 reads other labels, so an ordinary one would hide that nothing serves these.
  if (major === 1) return run(settings, stacks);

  const former = earlier?.stacks.flatMap(proxiesOf) ?? [];
  const hasOwn = readable.flatMap(proxiesOf).length + former.length > 0;
  const first = hasOwn ? await tryOwnProxies(settings, stacks, own, run) : undefined;
  if (first && (first.readsLabels || first.results.some(hadLabelRoute) || signal?.aborted)) return first.results;

  const absent = new Set(first?.absent);
  const traefik = ordinaryTraefik(readable, { major, absent });
  if (!traefik) return first?.results ?? run(settings, stacks);

  // A proxy doesn't follow a service to another network.
  const networks = earlier?.proxyNetworks ?? traefik.networks;
  const standIn = standInStack(traefik, networks);
  const assumption = assumptionOf({ ...traefik, networks }, own);
  const results = await run(settings, [...stacks, standIn]);
  return results
    .filter(({ input }) => input !== standIn)
    .map((result) => ({ ...result, plan: withAssumption(result.plan, assumption) }));
}

/** True if the base's own proxy served a route. An assumed one would put back what the change has broken. */
function hadLabelRoute({ plan }: TriedStack): boolean {
  const { connections = [] } = plan.compared ?? {};
  return connections.some(
    ({ kind, declaredIn, before }) =>
      kind === 'route' && declaredIn.kind === 'label' && isTraefikKey(declaredIn.name) && before === 'works',
  );
}

/** Runs the trial as it is, and says whether one of the proxies lists routes, and which of them don't run. */
async function tryOwnProxies(
  settings: TrialSettings,
  stacks: readonly StackInput[],
  own: readonly OwnProxy[],
  run: Trial,
) {
  const names = own.map(({ name }) => name);
  let readsLabels = false;
  let absent = names;

  const afterTrial: TrialSettings['afterTrial'] = async (trial, plans) => {
    const copy = new CopyView(trial);
    readsLabels = names.some((name) => copy.routesOf(name).some(({ route }) => route.owner !== undefined));
    absent = names.filter((name) => copy.tasksOf(name).length === 0);
    await settings.afterTrial?.(trial, plans);
  };
  const results = await run({ ...settings, afterTrial }, stacks);
  return { results, readsLabels, absent };
}

function standInStack({ text }: OrdinaryTraefik, networks: readonly string[]): StackInput {
  const written = loadStack({ files: [{ name: 'assumed-traefik.yml', text }], folder: '/', env: {} });
  const loaded = { ...written, config: moveToNetworks(written.config, networks) };
  return { stack: assumedProxyStack, loaded, env: {}, read: async () => new Uint8Array(), isNeighbour: true };
}

const defaultNetworkFlag = /^--providers\.\w+\.network=/;

/** Gives the proxy these networks in place of its own. The first is its default. */
function moveToNetworks(config: ComposeConfig, names: readonly string[]): ComposeConfig {
  const move = (service: ComposeService): ComposeService => ({
    ...service,
    networks: Object.fromEntries(names.map((name) => [name, null])),
    command: service.command?.map((word) => defaultNetworkFlag.exec(word)?.[0].concat(names[0] ?? '') ?? word),
  });

  return {
    ...config,
    services: Object.fromEntries(Object.entries(config.services).map(([key, service]) => [key, move(service)])),
    networks: Object.fromEntries(names.map((name) => [name, { name, external: true }])),
  };
}

function assumptionOf(
  { major, networks, entryPoints, middlewares }: OrdinaryTraefik,
  own: readonly OwnProxy[],
): Assumption {
  const named = (what: string, names: readonly string[]) =>
    `the ${what}${names.length > 1 ? 's' : ''} ${shortList(names)}`;
  const place = own.length > 0 ? ` in place of ${shortList(own.map(({ name }) => name))}` : '';
  const defined = middlewares.length > 0 ? `, and ${named('middleware', middlewares)}` : '';

  const fact = `an ordinary Traefik ${major} serves the routes${place}, on ${named('network', networks)}, with ${named('entry point', entryPoints)}${defined}`;
  return statedAssumption('ordinary-proxy', 'Traefik', fact);
}

const withAssumption = (plan: Plan, assumption: Assumption): Plan => ({
  ...plan,
  assumptions: [assumption, ...(plan.assumptions ?? [])],
});

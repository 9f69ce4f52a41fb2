// Chooses the entry point and the certificate resolver of a new route.

import { isRuleLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import type { StackView } from '../checks/stack-view';
import { hasUnknownPart } from '../compose/unknown';
import type { TraefikSetup } from '../proxies/traefik-setup';
import { namesInSection, settingOf } from '../proxies/traefik-setup';

interface Router {
  readonly entryPoints: string | undefined;
  readonly resolver: string | undefined;
  readonly hasTls: boolean;
}

const tcpPort = /:(\d+)(?:\/tcp)?$/;

/** Returns options such as `entrypoints=websecure`, from Traefik's settings or else from the project's other routes. */
export function chooseRouterOptions(setup: TraefikSetup | undefined, stacks: readonly StackView[]): string[] {
  const routers = stacks.flatMap(listRouters);
  const example = routers.find(({ resolver }) => resolver) ?? routers.find(({ hasTls }) => hasTls) ?? routers[0];
  const { entryPoints, resolver, hasTls } = (setup && readSettings(setup, example)) ?? example ?? {};

  const options = entryPoints ? [`entrypoints=${entryPoints}`] : [];
  if (hasTls) options.push(resolver ? `tls.certresolver=${resolver}` : 'tls=true');
  return options.filter((option) => !hasUnknownPart(option));
}

/** Prefers the entry point for HTTPS, because the one for HTTP usually only redirects. */
function readSettings({ settings, traefik }: TraefikSetup, example: Router | undefined): Router | undefined {
  const findEntryPoint = (outer: number) => {
    const port = traefik.service.ports?.find(({ published }) => Number(published) === outer)?.target ?? outer;
    return namesInSection(settings, 'entrypoints').find((name) => {
      const address = settingOf(settings, `entrypoints.${name.toLowerCase()}.address`) ?? '';
      return Number(tcpPort.exec(address)?.[1]) === port;
    });
  };

  const secure = findEntryPoint(443);
  const entryPoints = secure ?? findEntryPoint(80);
  const resolvers = namesInSection(settings, 'certificatesresolvers');
  const resolver = resolvers.find((name) => name === example?.resolver) ?? resolvers[0];
  return entryPoints ? { entryPoints, resolver, hasTls: secure !== undefined } : undefined;
}

function listRouters({ services }: StackView): Router[] {
  return services.flatMap(([, { deploy }]) => {
    const labels = readTraefikLabels(deploy?.labels).filter(
      ({ protocol, kind }) => protocol === 'http' && kind === 'routers',
    );

    return labels.filter(isRuleLabel).map(({ name }) => {
      const find = (option: string) => labels.find((label) => label.name === name && label.option === option)?.value;
      const resolver = find('tls.certresolver');
      return { entryPoints: find('entrypoints'), resolver, hasTls: resolver !== undefined || find('tls') === 'true' };
    });
  });
}

// Explains why a proxy doesn't serve a route. A cause that several routes can share names none of them.

import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { closestSpelling } from '../../formats/spelling';
import { shortList } from '../../observation/swarm-problem';
import type { Cause } from '../../rules/cause';
import { copiedRouter } from '../../rules/routes/copied-router';
import { missingPortLabel } from '../../rules/routes/missing-port-label';
import { oldClient } from '../../rules/routes/old-client';
import { proxyError } from '../../rules/routes/proxy-error';
import { routeNotEnabled } from '../../rules/routes/route-not-enabled';
import { unknownTraefikName } from '../../rules/routes/traefik-name';
import { unknownEntryPoint } from '../../rules/routes/unknown-entry-point';
import type { DroppedRoute } from '../../simulation/daemon/proxy-routes';
import type { Fault, Outcome, Subject } from './connection';
import type { CopyView, ListedRoute } from './copy-view';
import { fails, notChecked } from './outcomes';
import { labelsOf } from './roles';

const refuses = (cause: Message, fix: Message, subject: Subject, fault?: Fault): Outcome => ({
  ...fails(proxyError.code, cause, fix, subject),
  fault,
});

const because = ({ code }: Cause, outcome: Outcome): Outcome => ({ ...outcome, preciseCode: code });

export function droppedOutcome(copy: CopyView, listed: ListedRoute, dropped: DroppedRoute): Outcome {
  const proxy = listed.proxy.service;
  const service = listed.route.owner ?? proxy;

  switch (dropped.reason) {
    case 'not enabled':
      return because(
        routeNotEnabled,
        refuses(
          say("The proxy {0} ignores {1}, because the service isn't enabled for Traefik.", proxy, service),
          say('Add the label traefik.enable=true below "deploy".'),
          { service, name: 'enable' },
        ),
      );
    case 'no access':
      return refuses(
        say("The proxy {0} doesn't read the labels of the swarm's services.", proxy),
        say("Enable Traefik's swarm provider, and mount the Docker socket of a manager."),
        { service: proxy, name: 'providers' },
        { kind: 'settings', service: proxy },
      );
    case 'constraints':
      return refuses(
        say(
          "The proxy {0} ignores {1}, whose labels don't meet the proxy's constraint {2}.",
          proxy,
          service,
          shownText(dropped.constraints),
        ),
        say('Add the labels that the proxy\'s constraint requires to "deploy.labels" of {0}.', service),
        { service, name: 'constraints' },
      );
    case 'error':
      return errorOutcome(copy, listed, shownText(dropped.error));
  }
}

/** The errors in Traefik's log that have a fix of their own. */
const errors = {
  oldClient: /client version (\S+) is too old/,
  doubledRouter: /^(?:\w+ )?router defined multiple times/i,
  doubledName: /"([^"]+)".* defined multiple times/,
  missingName: /^(?:middleware|the service) "([^"]+)" does not exist/,
  missingEntryPoint: /^entry point "([^"]+)" doesn't exist/,
  missingPort: /port is missing$/,
  noVirtualIP: /dnsrr endpoint-mode not supported/,
};

const labelledName = /^(.+)@(?:docker|swarm)$/;

/** An invented swarm runs only the project's stacks. A name that is close to one of their services is a slip. */
function mayBeOfOtherStack(copy: CopyView, error: string, missing: string): boolean {
  const [, name] = labelledName.exec(missing) ?? [];
  if (name === undefined || !copy.isFromFiles || !error.startsWith('the service')) return false;

  const known = [...copy.services.values()].flatMap((service) => [
    ...service.Spec.Name.split('_'),
    ...readTraefikLabels(labelsOf(service)).map((label) => label.name),
  ]);
  return !known.includes(name) && closestSpelling(name, known) === undefined;
}

const position = /\bline \d+|\d+:\d+/g;

function errorOutcome(copy: CopyView, { proxy: { service: proxy }, route }: ListedRoute, error: string): Outcome {
  const service = route.owner ?? proxy;
  const cause = say('The proxy {0} drops the route: {1}.', proxy, error);

  const [, version] = errors.oldClient.exec(error) ?? [];
  if (version) {
    return refuses(
      say(
        'The proxy {0} gets no routes from Docker, because the engine says that its client version {1} is too old.',
        proxy,
        version,
      ),
      say('Upgrade {0} to Traefik 2.11.31, 3.6.1 or a newer release.', proxy),
      { service: proxy, name: 'image' },
      { kind: oldClient.code, service: proxy },
    );
  }

  if (errors.doubledRouter.test(error)) {
    const owners = copy.routesOf(proxy).flatMap((other) => (other.route.id === route.id && other.route.owner) || []);
    if (new Set(owners).size === 1 && route.id.endsWith('@docker')) {
      return refuses(
        say(
          'The proxy {0} drops the router "{1}", because its Docker provider gives each task of {2} a service of its own.',
          proxy,
          route.name,
          service,
        ),
        say(
          'Add the label traefik.http.services.{0}.loadbalancer.server.port, or move the labels to "deploy.labels" and use Traefik’s swarm provider.',
          route.name,
        ),
        { service, name: `routers.${route.name}` },
      );
    }

    return because(
      copiedRouter,
      refuses(
        say(
          'The proxy {0} drops the router "{1}", because these services define it differently: {2}.',
          proxy,
          route.name,
          shortList(owners.sort()),
        ),
        say('Give the router a different name in each service.'),
        { name: `routers.${route.name}` },
        { kind: 'definition' },
      ),
    );
  }

  const [, doubled] = errors.doubledName.exec(error) ?? [];
  if (doubled) {
    const fix = say('Give each definition of {0} a name of its own, or make the definitions equal.', doubled);
    return refuses(cause, fix, { name: doubled }, { kind: 'definition' });
  }

  const [, missing] = errors.missingName.exec(error) ?? [];
  if (missing) {
    if (route.owner === undefined && mayBeOfOtherStack(copy, error, missing)) {
      const reason = say('No stack in these files defines {0}. A stack from elsewhere may define it.', missing);
      return notChecked(reason, undefined, 'add-stack');
    }

    const fix = say('Define {0}, or correct its name or its provider in the routers that use it.', missing);
    return because(unknownTraefikName, refuses(cause, fix, { name: missing }, { kind: 'definition' }));
  }

  const [, entryPoint] = errors.missingEntryPoint.exec(error) ?? [];
  if (entryPoint) {
    const fix = say(
      'Add the entry point {0} to {1}, or correct its name in the routers that use it.',
      entryPoint,
      proxy,
    );
    return because(
      unknownEntryPoint,
      refuses(cause, fix, { service: proxy, name: `entrypoints.${entryPoint}` }, { kind: 'definition' }),
    );
  }

  if (errors.missingPort.test(error)) {
    const fix = say(
      'Add the label traefik.http.services.NAME.loadbalancer.server.port. In a swarm, Traefik requires it on every service that has a route.',
    );
    return fails(missingPortLabel.code, cause, fix, { service });
  }

  if (errors.noVirtualIP.test(error)) {
    return refuses(
      say(
        'The proxy {0} ignores {1}, whose label lbswarm asks for a virtual IP. With "endpoint_mode: dnsrr", a service has none.',
        proxy,
        service,
      ),
      say('Remove the label lbswarm from {0}, or set "endpoint_mode: vip".', service),
      { service, name: 'lbswarm' },
    );
  }

  // Only Traefik's own error tells its other refusals apart.
  const subject = { service, name: error.replace(position, '') };
  if (proxy === service) return refuses(cause, say('Correct the settings of {0}.', proxy), subject);
  return refuses(cause, say('Correct the labels of {0}, or the settings of {1}.', service, proxy), subject);
}

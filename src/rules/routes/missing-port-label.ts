import type { EffectiveService } from '../../stack/checks/effective-service';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import { labelFix, namePortLabel } from '../../stack/fixes/labels';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { listProxiedServices } from './proxied-services';

export const missingPortLabel: Cause = {
  code: 'missing-port-label',
  level: 'harm',
  provenBy: 'files',
  errorTexts: [/port is missing/i],
  connectionResult: 'fails',
  inFiles: checkPortLabels,
  mayBeSolvedBy: 'extends',
  page: {
    title: 'Traefik does not know the port of the service',
    what: 'Traefik ignores the service, and answers "404 page not found".',
    rule: 'On a single machine, Traefik takes the port from the image. In a swarm it can’t, so a label must name the port. Even Traefik’s dashboard needs this label, with any port number.',
    details: ['The label is `traefik.http.services.NAME.loadbalancer.server.port`, under `deploy.labels`.'],
    fix: 'Add Traefik’s port label to the service, and set it to the port on which the container listens.',
    example: 'deploy:\n  labels:\n    - traefik.http.services.shop.loadbalancer.server.port=80',
  },
};

function checkPortLabels({ view }: FileFacts, report: Report): void {
  for (const { name, service, labels, route, port } of listProxiedServices(view)) {
    if (port) continue;

    const message = say(
      'In a swarm, Traefik needs a label with the port of "{0}". Without it, no request arrives.',
      name,
    );
    const key = namePortLabel(labels, route);
    const fixFor = (port: number) => (key ? [labelFix(route.view, route.path.slice(0, -1), key, String(port))] : []);
    const known = listPorts(service);
    // Most web servers listen on port 80, but that is a guess, which `--fix` never applies.
    const fixes =
      known.length > 0 ? known.flatMap(fixFor) : fixFor(80).map((fix) => ({ ...fix, isSecondChoice: true }));
    report.add(route.view, route.path, 'harm', message, { fixes });
  }
}

/** Returns the ports of a service's image, or else those that its file names. */
function listPorts(service: EffectiveService): readonly number[] {
  const ofImage = serviceFacts(service).ports?.value ?? [];
  if (ofImage.length > 0) return ofImage;

  const exposed = (service.expose ?? []).map((port) => Number.parseInt(String(port), 10));
  return [...new Set([...exposed, ...(service.ports ?? []).map(({ target = 0 }) => target)])].filter(
    (port) => port > 0,
  );
}

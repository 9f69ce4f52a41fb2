import { hasHealthCheck } from '../../observation/ends';
import { gatingHealthTest } from '../../stack/checks/discovery/health';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import { serviceTexts, settingsIn } from '../../stack/checks/discovery/texts';
import { say } from '../../stack/checks/file-problem';
import type { ComposeService } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { editFix } from '../../stack/fixes/fix';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { FileFacts } from '../in-files';

export const ownNameTooLate: Cause = {
  code: 'own-name-too-late',
  level: 'harm',
  provenBy: 'server',
  whileRunning: 'harms-requests',
  inFiles: checkOwnNames,
  test: testOwnName,
  page: {
    title: 'A server needs its own name before it is healthy',
    what: 'The server logs that it can’t resolve its own name, never becomes healthy, and is replaced again and again.',
    rule: 'A service’s name resolves only to healthy tasks. A container’s own hostname is in its `/etc/hosts` from the start.',
    fix: 'Give the service that name as its `hostname`, or use `localhost` in the setting.',
    example: 'hostname: kafka',
  },
};

/** Matches the settings whose host a server looks up before it answers: where it listens, and who forms its quorum. */
const startSetting =
  /voters|quorum|zoo_servers|initial[-_]cluster$|(?<!advertised[-_.])listen|(?:^|[-_.])bind|nodename|network[._]host|rpc_address/i;
/** A client of Kafka asks any address for the advertised one, and then goes there. */
const advertisedSetting = /advertised[-_.]listeners|advertise-kafka-addr/i;
const kafkaClient = /\bkafka-[\w-]+|\bk(?:afka)?cat\b|\brpk\b/;
/** Matches a host before a port, or after `@` or `//`. */
const hostInAddress = /(?<![\w.-])[a-z][\w.-]*(?=:\d)|(?<=@|\/\/)[a-z][\w.-]*(?![\w.@:-])/gi;
const hostSetting = /(?:host|addr|address|ip|bind)$/i;

/** Spares most services the search through their texts. */
function mayHaveStartSetting({ environment = {}, entrypoint = [], command = [] }: ComposeService): boolean {
  const words = [...Object.keys(environment), ...[...entrypoint, ...command].join(' ').split(/[\s=]+/)];
  return words.some((word) => startSetting.test(word) || advertisedSetting.test(word));
}

/** Returns the hosts in a text that a server needs before it can pass the health check `test`. */
function neededHosts(text: ServiceText, test: string): { readonly host: string; readonly offset: number }[] {
  return settingsIn(text).flatMap(([name, value, at]) => {
    if (!startSetting.test(name) && !(advertisedSetting.test(name) && kafkaClient.test(test))) return [];

    const hosts = value.matchAll(hostSetting.test(name) ? /[\w.-]+/g : hostInAddress);
    return [...hosts].map(({ 0: host, index }) => ({ host, offset: text.offset + at + index }));
  });
}

/**
 * Reports a server that needs its service's name in order to become healthy. That name resolves only once a task is
 * healthy (DISC-53), whereas a container's own hostname resolves at once.
 */
function checkOwnNames({ view, names }: FileFacts, report: Report): void {
  for (const [name, service] of view.services) {
    const test = gatingHealthTest(service);
    if (!test || !mayHaveStartSetting(service)) continue;

    const early = [service.hostname, ...(service.extra_hosts ?? [])].map(
      (entry) => entry?.toLowerCase().split(/[:=]/)[0],
    );
    const isLate = (host: string) =>
      !early.includes(host.toLowerCase()) &&
      !hasUnknownPart(host) &&
      names.find(host).some((owner) => owner.service === name);
    const texts = [...serviceTexts(view, name, 'environment'), ...serviceTexts(view, name, 'command')];
    const [first] = texts.flatMap((text) =>
      neededHosts(text, test).flatMap((found) =>
        isLate(found.host) ? { ...found, path: text.path, layer: text.layer } : [],
      ),
    );
    // A template may give the task this very hostname.
    if (!first || service.hostname?.includes('{{')) continue;

    const { host, offset, path, layer = view } = first;
    const message = say(
      '"{0}" needs the name "{1}" to pass its health check, but that name resolves only after the task is healthy. Set "hostname: {1}".',
      name,
      host,
    );
    const setHostname = editFix(view.sourceOf(path), say('Set "hostname: {0}"', host), (yaml) =>
      yaml.set([...path.slice(0, 2), 'hostname'], host),
    );
    const fixes = service.hostname === undefined ? [setHostname] : [];
    report.add(layer, path, 'harm', message, { part: { offset, length: host.length }, fixes });
  }
}

function testOwnName({ holder, client, target }: LocatedSymptom): Verdict {
  // A healthy task would give the name an address.
  if (holder.kind !== 'near' || !holder.servers.includes(client) || holder.tasks.length > 0) return 'ruled-out';

  const { Name, TaskTemplate } = client.Spec;
  if (!hasHealthCheck(TaskTemplate))
    return { undecided: say('{0} is a name of {1} itself. See whether its image has a health check.', target, Name) };

  return {
    confirmed: say(
      '{0} is a name of {1} itself, and resolves only after a task has passed its health check.',
      target,
      Name,
    ),
    fix:
      /^tasks\./i.test(target) || TaskTemplate.ContainerSpec?.Hostname
        ? say('Let {0} pass its health check without that name, and look the name up again later.', Name)
        : say('Give {0} the hostname {1}, or use localhost in its settings.', Name, target),
  };
}

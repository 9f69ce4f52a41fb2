import type { Service } from '../../api';
import type { Finding } from '../../diagnosis';
import { aboutService, shortList, theSwarm } from '../../diagnosis/finding';
import type { Observation } from '../../diagnosis/observation';
import { stackOf } from '../../diagnosis/observation';
import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { quoted } from '../../formats/words';
import { checkStacks } from '../checks';
import { loadStack } from '../compose/load';
import { shortName } from '../convert/namespace';
import { exportStack, stackText } from '../export/export-stack';

/**
 * The codes of `check` that the doctor skips: they concern a file's syntax or deployment, or the running tasks show
 * their outcome.
 */
const settled = new Set(
  `yaml-syntax bad-version refused-key compose-only-key newer-key unknown-key bad-value bad-name bad-variable unset-variable old-form
  ignored-key undeclared no-image bad-image refused-service port-conflict missing-object fixed-contents local-network subnet-overlap
  bad-subnet no-suitable-node impossible-constraint too-many-replicas shared-name localhost-ipv6`.split(/\s+/),
);

/** Runs `check` on the specs of running services. Each kind of risk is one note. */
export function risksOf(swarm: Observation, services: readonly Service[]): Finding[] {
  const cluster = { nodes: swarm.nodes, services: swarm.services, networks: swarm.networks };
  const stacks = groupBy(
    services.filter(({ Spec }) => Spec.TaskTemplate.ContainerSpec),
    (service) => stackOf(service) ?? '',
  );
  const risks = [...stacks].flatMap(([stack, own]) => {
    const text = stackText(exportStack({ ...cluster, services: own }, stack).config);
    const loaded = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {}, keepUnset: true });
    const byKey = new Map(own.map((service) => [shortName(stack, service.Spec.Name), service]));
    const keys = [...text.matchAll(/^ {2}["']?([\w.-]+)["']?:/gm)].slice(0, own.length + 1);
    return checkStacks([{ stack: loaded, name: stack || undefined }], { cluster })
      .filter(({ code, severity }) => severity !== 'information' && !settled.has(code))
      .map(({ code, message, range }) => {
        const service = byKey.get(keys.findLast(({ index }) => index <= range.start)?.[1] ?? '');
        return { code, message, stack, service, name: service?.Spec.Name ?? stack };
      });
  });
  risks.sort((a, b) => compareNatural(a.name, b.name));
  return [...groupBy(risks, ({ code }) => code)].map(([code, group]): Finding => {
    const { service, name, message, stack } = group[0]!;
    const others = shortList(
      group.flatMap((risk) => (risk.name === name ? [] : [risk.name])),
      3,
    );
    return {
      code,
      severity: 'note',
      subject: service ? aboutService(service) : theSwarm,
      message: others
        ? say('{0}: {1} The same goes for {2}.', name, [message], others)
        : say('{0}: {1}', name, [message]),
      evidence: group.map((risk) => say('{0}: {1}', risk.name, [risk.message])),
      fix: say('Check the stack file, or export the running stack and check that.'),
      command: stack ? `swarmscope export ${quoted(stack)}` : undefined,
      services: group.flatMap((risk) => risk.service?.ID ?? []),
    };
  });
}

// One sentence for each term that a newcomer meets first. Hovers in all views show the same words.
import { t } from './l10n';

export const termHovers = {
  task: () => t('A task is one attempt to run a container of a service, and the swarm replaces it if it fails.'),
  ingress: () => t('Ingress is the built-in network that carries requests from a published port to a service’s tasks.'),
  routingMesh: () =>
    t('With the routing mesh, every node accepts connections on a published port and passes them to a task.'),
  partlyChecked: () =>
    t('"Partly checked" means that nothing failed, but one step of the connection couldn’t be tested.'),
} satisfies Record<string, () => string>;

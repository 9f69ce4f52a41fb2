import type { ComposeService } from '../../compose/types';
import type { ClusterView } from '../cluster/cluster-view';
import type { StackView } from '../stack-view';
import { ownServices } from './neighbours';

/** A Traefik of the stack, or one that runs in the cluster. */
export interface Traefik {
  readonly name: string;
  readonly service: Pick<ComposeService, 'image' | 'command' | 'environment'>;
  /** Whether it is on a network of the stack's file. */
  readonly isOn: (network: string) => boolean;
  readonly usesMesh: boolean;
}

const isTraefik = (image = ''): boolean => /(?:^|\/)traefik(?:[:@]|$)/.test(image);

/** Whether all requests from outside come through the routing mesh. */
export const usesMesh = ({ ports = [] }: ComposeService): boolean =>
  ports.length > 0 && ports.every(({ mode }) => mode !== 'host');

export function traefiksOf(view: StackView, cluster: ClusterView | undefined): Traefik[] {
  const own = view.services.filter(([, { image }]) => isTraefik(image));
  const running = (cluster?.services ?? []).filter(
    (one) => isTraefik(one.Spec.TaskTemplate.ContainerSpec?.Image) && !ownServices(view, cluster).has(one),
  );
  return [
    ...own.map(
      ([name, service]): Traefik => ({
        name,
        service,
        isOn: (network) => view.networksOf(service).includes(network),
        usesMesh: usesMesh(service),
      }),
    ),
    ...running.map(({ Spec }): Traefik => {
      const { Image, Args, Env } = Spec.TaskTemplate.ContainerSpec!;
      const networks = (Spec.TaskTemplate.Networks ?? Spec.Networks ?? []).map(
        ({ Target }) => cluster!.networks?.find(({ Id }) => Id === Target)?.Name ?? Target,
      );
      return {
        name: Spec.Name,
        service: { image: Image, command: [...(Args ?? []), ...(Env ?? [])] },
        isOn: (network) => networks.includes(view.networkName(network) ?? ''),
        usesMesh: usesMesh({ ports: Spec.EndpointSpec?.Ports?.map(({ PublishMode }) => ({ mode: PublishMode })) }),
      };
    }),
  ];
}

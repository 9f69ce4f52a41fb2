// Recognizes proxies and tunnels by their specs, where no copy can be asked yet.
import type { Service } from '../../api';

const traefikImage = /traefik[^/]*$/;
const otherLabelReader = /(?:caddy-docker-proxy|docker-flow-(?:proxy|swarm-listener))[^/]*$/;
const fileProxyImage = /(?:^|\/)(?:nginx|openresty|haproxy|caddy)[^/]*$/;
/** Matches the images that are named after Traefik, and only work beside it. */
const companionImage = /traefik[^/:]*(?:auth|cert|bouncer|companion|log|error)/;
const tunnelImage = /cloudflared|tailscale|ngrok|wireguard|netbird|zerotier|inlets|rathole|tunnel|\b(?:frpc|newt)\b/;
const routeLabel = /^(?:traefik\.|caddy(?:_\d+)?(?:\.|$)|com\.df\.)/i;

const imageOf = ({ Spec }: Service): string => Spec.TaskTemplate.ContainerSpec?.Image ?? '';

export const mayBeTraefik = (service: Service): boolean =>
  traefikImage.test(imageOf(service)) && !companionImage.test(imageOf(service));

/** Returns true for a proxy that takes routes from the labels of other services. */
export const readsRouteLabels = (service: Service): boolean =>
  mayBeTraefik(service) || otherLabelReader.test(imageOf(service));

export const hasRouteLabels = ({ Spec }: Service): boolean =>
  Object.keys(Spec.Labels ?? {}).some((label) => routeLabel.test(label));

export const isTunnel = (service: Service): boolean => tunnelImage.test(imageOf(service));

/** Returns true for an nginx, HAProxy or Caddy with files of its own. */
export function isFileProxy(service: Service): boolean {
  const { Configs, Secrets, Mounts } = service.Spec.TaskTemplate.ContainerSpec ?? {};
  return fileProxyImage.test(imageOf(service)) && [Configs, Secrets, Mounts].some((files) => files?.length);
}

import type { Node } from '../../api';
import { architectureOf, platformText } from '../../api';

const usualPlatform = 'linux/amd64';

/** Returns the platforms of a swarm's nodes as registries name them, the most common first. */
export function platformsOfNodes(nodes: readonly Node[] = []): string[] {
  const platforms = nodes.flatMap(({ Description }) => {
    const { OS: system, Architecture: name } = Description?.Platform ?? {};
    if (!system || !name) return [];

    const architecture = architectureOf(name);
    return system === 'linux' && architecture ? platformText(architecture) : `${system}/${architecture ?? name}`;
  });

  return [...Map.groupBy(platforms, (platform) => platform)]
    .sort(([, some], [, others]) => others.length - some.length)
    .map(([platform]) => platform);
}

/** Returns the offered platform that the nodes would pull. For unknown nodes, any platform is better than none. */
export function choosePlatform(offered: readonly string[], ofNodes: readonly string[]): string | undefined {
  if (ofNodes.length === 0) {
    const isLinux = (platform: string) => platform.startsWith('linux/');
    return closestTo(usualPlatform, offered) ?? offered.find(isLinux) ?? offered[0];
  }
  return ofNodes.map((wanted) => closestTo(wanted, offered)).find((found) => found !== undefined);
}

/** A processor also runs the older variants of its architecture, so the newest variant that it can run is chosen. */
function closestTo(wanted: string, offered: readonly string[]): string | undefined {
  const [system, architecture, variant] = wanted.split('/');
  const plain = `${system}/${architecture}`;
  if (offered.includes(wanted)) return wanted;

  const variants = offered.filter((platform) => platform === plain || platform.startsWith(`${plain}/`)).sort();
  return variant === undefined ? variants[0] : variants.findLast((platform) => platform <= wanted);
}

import { withoutCredentials } from '../../formats/credentials';
import { readConfiguration, writeConfiguration } from '../../simulation/daemon/images/image-configuration';
import type { ImageRecord } from './records';

/** The other labels say nothing about what runs, and many change with each build. */
const usefulLabels = ['org.opencontainers.image.base.name', 'org.opencontainers.image.version'];

const maxKilobytes = 64;

/** Returns the part of an image's configuration that may be committed. Throws if it is too large. */
export function recordedConfig(config: unknown): ImageRecord['config'] {
  const { labels = {}, env = [], onBuild, shell, ...others } = readConfiguration(config);
  const kept = writeConfiguration({
    ...others,
    env: env.filter((pair) => pair.includes('=')),
    labels: Object.fromEntries(Object.entries(labels).filter(([name]) => usefulLabels.includes(name))),
  });
  if (JSON.stringify(kept).length > maxKilobytes * 1_024)
    throw new Error(`the image's configuration is larger than the limit of ${maxKilobytes} KB`);

  // As a container's spec, a hidden variable's value is also hidden in the command and the health check.
  const { ContainerSpec: shown } = withoutCredentials({ ContainerSpec: kept });
  return Object.fromEntries(Object.entries(shown).filter(([, part]) => Object.keys(part ?? {}).length > 0));
}

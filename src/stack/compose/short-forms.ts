import type { YamlValue } from '../yaml/values';
import { isMap } from '../yaml/values';

const outerColon = /:(?![^{[]*[}\]])/;

/** Splits a port or a mount. The colons inside a variable's braces or an IPv6 address's brackets don't count. */
export const splitAtColons = (text: string): string[] => text.split(outerColon);

export const mountTarget = (mount: YamlValue): YamlValue | undefined =>
  isMap(mount) ? mount.target : splitAtColons(String(mount)).slice(0, 2).at(-1);

import type { ServiceSpec } from '../../api';
import { shortName, stackLabel } from './namespace';

/** Builds a service's attachment to a network. A stack's service gets the alias that `docker stack deploy` gives it. */
export function buildAttachment({ Name, Labels }: ServiceSpec, Target: string): { Target: string; Aliases?: string[] } {
  const stack = Labels?.[stackLabel];
  return stack === undefined ? { Target } : { Target, Aliases: [shortName(stack, Name)] };
}

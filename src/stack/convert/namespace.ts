import type { Labels } from '../../api';

/** The label that holds the stack's name on each of its objects (API-101). */
export const stackLabel = 'com.docker.stack.namespace';
/** The service label that holds the image as written in the file (API-101). */
export const imageLabel = 'com.docker.stack.image';

/** Prefixes an object's name with its stack's name (API-101). */
export function scopedName(stack: string, name: string): string {
  return `${stack}_${name}`;
}

export function shortName(stack: string, name: string): string {
  return name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
}

export function withStackLabel(stack: string, labels: Labels | undefined): Labels {
  return { ...labels, [stackLabel]: stack };
}

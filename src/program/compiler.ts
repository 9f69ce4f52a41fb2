import { setFlagsFromString } from 'node:v8';

/**
 * Makes V8 optimize only the hottest functions. Most code of a trial runs too briefly to repay the optimizing compiler,
 * which would take a fifth of the processor time. Later versions of Node have a cheaper compiler, and lack this flag.
 */
export function optimizeLater(): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=2000000');
}

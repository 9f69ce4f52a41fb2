import { causes } from '../../diagnosis/causes';
import { codesOfConnections } from '../../diagnosis/connection-codes';
import { pages } from './pages';

/** Returns the codes that `--ignore` and the project file accept. */
export const ignorableCodes = (): string[] => [
  ...Object.keys(pages),
  ...causes.flatMap(({ lab, doctor }) => [...lab, ...doctor]),
  ...codesOfConnections,
];

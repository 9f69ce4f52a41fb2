import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: services('web: {build: .}'), marks: 'web', fine: services('web: {build: ., image: x}') },
];

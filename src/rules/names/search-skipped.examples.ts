import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const searching = (image: string) =>
  services(`a: {image: ${image}, dns_search: [corp.test], environment: {A: "http://files"}}`);

export const examples: readonly Example[] = [{ bad: searching('alpine'), marks: 'files', fine: searching('debian') }];

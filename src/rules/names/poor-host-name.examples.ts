import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { poorHostName } from './poor-host-name';
import { stackWith } from './testing/stacks';

export const examples: readonly Example[] = [
  {
    bad: services('order_api: {image: x}', 'web: {image: x, environment: {API: "http://order_api:80"}}'),
    marks: 'order_api',
    fine: services('order_api: {image: x}', 'web: {image: x, environment: {API: "http://order:80"}}'),
  },
];

const renamed = (name: string, others: object = {}) =>
  stackWith({ localhost: undefined, [name]: { image: 'shop' }, ...others });
const caller = { image: 'shop', environment: { API_URL: 'http://order_api' } };

export const tables = [
  table(
    inFiles(poorHostName),
    ['a service has the name localhost', stackWith({ localhost: { image: 'shop' } }), 'failure at localhost'],
    ['its name is a plain host name', renamed('web1')],
    ['its name is a number', renamed('123'), /^warning.*IP address/],
    ['its name has a capital', renamed('Web'), /^note.*lower case/],
    ['Docker refuses the name anyway', renamed('Web.Shop')],
    ['another service calls a name with an underscore', renamed('order_api', { web: caller }), /^note.*underscore/],
    ['no service calls that name', renamed('order_api', { web: { image: 'shop' } })],
    ['only the service itself mentions that name', renamed('order_api', { order_api: caller })],
  ),
];

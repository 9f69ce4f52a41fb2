import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

const keyed = (user: string, rights: string) =>
  `${service(`user: "${user}", secrets: [{source: key, ${rights}}]`)}secrets: {key: {external: true}}\n`;

export const examples: readonly Example[] = [
  { bad: keyed('1000', 'mode: 0400'), marks: '0400', fine: keyed('1000', 'mode: 0400, uid: "1000"') },
  { bad: keyed('1000', 'mode: 0400, uid: "999"'), marks: '0400', fine: keyed('0', 'mode: 0400, uid: "999"') },
  { bad: keyed('app', 'mode: 0600'), marks: '0600', fine: keyed('app', 'mode: 0600, uid: "1000"') },
  { bad: keyed('1000:1000', 'mode: 0440'), marks: '0440', fine: keyed('1000:1000', 'mode: 0440, gid: "1000"') },
  // A user that the image doesn't list is in root's group.
  { bad: keyed('nginx', 'mode: 0440'), marks: '0440', fine: keyed('1000', 'mode: 0440') },
  { bad: keyed('1000', 'mode: 400'), marks: '400', fine: keyed('$UNSET', 'mode: 0400') },
];

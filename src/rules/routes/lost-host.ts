import { say } from '../../formats/message';
import type { Cause } from '../cause';

export const lostHost: Cause = {
  code: 'lost-host',
  level: 'doubt',
  clause: 'a host name is no longer served',
  isInHeadline: true,
  page: {
    title: 'A host name is no longer served',
    what: 'A proxy sends the requests for a host name to a service. The service stays, but after the change those requests no longer reach it.',
    details: [
      'It is harm if visitors use the name: the proxy’s access log has a good answer for it from the last day, or `deploy` has it in `--url`. Traefik’s default format names no host, so there the route has to lose all its names. Otherwise it is a doubt.',
      '`doctor` and the wait report it if Traefik finds no route for five or more requests over ten seconds, for pages that it served before the rule changed. Such requests have to be three times as frequent as before, so a scanner’s don’t count.',
    ],
    fix: 'Check the spelling of the host name. If the site moves, keep a route or a redirect for its old name.',
  },
};

export const keepHostName = say(
  'Check the spelling of the host name. If the site moves, keep a route for its old name.',
);

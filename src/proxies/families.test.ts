import { expect, it } from 'vitest';
import { understoodByCaddy } from '../formats/proxies/caddy';
import type { ProxyFamily } from '../formats/proxies/families';
import { understoodByHaproxy } from '../formats/proxies/haproxy';
import { understoodByNginx } from '../formats/proxies/nginx/understood';
import { understoodByTraefik } from '../formats/proxies/traefik/understood';
import * as guests from '../imitations/guests';
import type { Guest } from '../simulation/daemon/guest';
import { imageFacts } from '../simulation/daemon/images/facts';

// The compiler refuses these two if a proxy lacks its imitation or its table.
const imitations: Readonly<Record<ProxyFamily, Guest>> = guests;
const tables: Readonly<Record<ProxyFamily, object>> = {
  caddy: understoodByCaddy,
  haproxy: understoodByHaproxy,
  nginx: understoodByNginx,
  traefik: understoodByTraefik,
};

it.each(Object.keys(tables) as ProxyFamily[])(
  'the catalogue has the files of %s, and its imitation a server',
  (family) => {
    expect(imageFacts(family).software).toMatchObject({ family, settingsFiles: expect.any(Array) });
    expect(imitations[family].servers).toHaveProperty(family);
  },
);

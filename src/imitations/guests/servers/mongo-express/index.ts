import type { Guest, Server } from '../../../../simulation/daemon/guest';
import { unknownReply } from '../../../../simulation/daemon/guests/http';
import { askedPath } from '../../../../simulation/daemon/guests/site';
import type { Process } from '../../../../simulation/unix';
import { basicAccount } from '../../../../simulation/unix/programs/accounts/passwords';

/**
 * Imitates mongo-express's login. It asks for a password by default since 1.0.0, and has a setting to turn that off
 * since 1.0.2.
 */
const open = ({ env, fs }: Process, image = ''): Server => ({
  answer(_port, request) {
    const setting = (name: string) => {
      const key = `ME_CONFIG_BASICAUTH${name}`;
      return fs.read(env.get(`${key}_FILE`) ?? '/')?.trim() ?? env.get(key);
    };
    const user = setting('_USERNAME') ?? (/:(?:0\.|1\.0\.0-alpha)/.test(image) ? '' : 'admin');
    const asks = /:(?:0\.|1\.0\.0)/.test(image)
      ? user !== ''
      : /^true$/i.test(setting('') ?? 'true') &&
        !askedPath(request).endsWith(env.get('ME_CONFIG_HEALTH_CHECK_PATH') || '/status');
    const [name, password] = basicAccount(request.headers.authorization ?? '') ?? [];
    if (!asks || (name === (user || 'admin') && password === (setting('_PASSWORD') || 'pass'))) return unknownReply;
    return {
      status: 401,
      headers: { 'www-authenticate': 'Basic realm="Authorization Required"' },
      body: 'Unauthorized',
    };
  },
});

export const mongoExpress: Guest = {
  servers: { 'mongo-express': { open: ({ process, image }) => open(process, image) } },
};

// Web applications that refuse a client without a login. The image's description has their pages.
import type { Process } from '../../unix';
import { basicAccount } from '../../unix/programs/passwords';
import { unknownReply } from '../common/http';
import type { Site } from '../common/site';
import { askedPath } from '../common/site';

/** mongo-express asks for a password by default since 1.0.0, and has a switch for that since 1.0.2. */
export const mongoExpress = ({ env, fs }: Process, image = ''): Site => ({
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

/** Jenkins 2 sends strangers to its login, as long as its own settings don't take the place of the wizard's. */
export const jenkins = ({ argv, env, fs, machine }: Process, image = ''): Site => ({
  answer(_port, { headers, path }) {
    const home = env.get('JENKINS_HOME');
    const isSetUp =
      /runSetupWizard=false|--prefix|CASC_/.test([...argv, ...env].join()) ||
      machine?.mounts.some(({ assumed, target }) => assumed && target === home) ||
      [home, env.get('REF')].some((at) => fs.exists(`${at}/config.xml`) || fs.list(`${at}/init.groovy.d`).length > 0);
    const isClosed = /^\/(?:api|computer|crumbIssuer|job|manage|script|view)?(?:$|[/?])/.test(path);
    if (!isClosed || isSetUp || headers.authorization || headers.cookie || /:1\./.test(image)) return unknownReply;
    const refresh = `<meta http-equiv='refresh' content='1;url=/login?from=${encodeURIComponent(path)}'/>`;
    const body = `<html><head>${refresh}</head><body>\nAuthentication required\n</body></html>\n`;
    return { status: 403, headers: { 'content-type': 'text/html;charset=utf-8' }, body };
  },
});

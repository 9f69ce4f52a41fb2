// Reads the routes that Docker Flow Proxy takes from its own environment when it starts.

/** The parameters of a reconfigure request, by the ends of their variables' names. */
const parameters = {
  SERVICE_NAME: 'serviceName',
  SERVICE_PATH: 'servicePath',
  SERVICE_DOMAIN: 'serviceDomain',
  OUTBOUND_HOSTNAME: 'outboundHostname',
  PORT: 'port',
};

const routeVariable = new RegExp(`^DFP_SERVICE_(?:\\d+_)?(?:${Object.keys(parameters).join('|')})$`);

export const isImitatedRouteVariable = (name: string): boolean => routeVariable.test(name);

export interface VariableRoute {
  /** The variable that names the route's service. */
  readonly variable: string;
  readonly fields: Readonly<Record<string, string>>;
}

/** Returns the route of `DFP_SERVICE_*`, and those of `DFP_SERVICE_1_*`, `DFP_SERVICE_2_*` … up to the first gap. */
export function routesInVariables(env: ReadonlyMap<string, string>): VariableRoute[] {
  const isSet = (prefix: string) => Boolean(env.get(`${prefix}_SERVICE_NAME`));
  const prefixes = ['DFP_SERVICE'].filter(isSet);
  for (let index = 1; isSet(`DFP_SERVICE_${index}`); index++) prefixes.push(`DFP_SERVICE_${index}`);

  return prefixes.map((prefix) => {
    const fields = Object.entries(parameters).map(([end, name]) => [name, env.get(`${prefix}_${end}`) ?? '']);
    return { variable: `${prefix}_SERVICE_NAME`, fields: Object.fromEntries(fields) };
  });
}

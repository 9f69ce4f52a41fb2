import { closestSpelling } from './spelling';

/** Docker Hub's official images, including deprecated ones. All other Hub images have an account in their names. */
export const officialImages: ReadonlySet<string> = new Set(
  `adminer adoptopenjdk aerospike almalinux alpine alt amazoncorretto amazonlinux api-firewall arangodb archlinux
  azul-zulu backdrop bash bonita buildpack-deps busybox caddy cassandra celery centos chronograf cirros clearlinux
  clefos clickhouse clojure composer consul convertigo couchbase couchdb crate crux dart debian django docker
  docker-dev drupal eclipse-mosquitto eclipse-temurin eggdrop elasticsearch elixir emqx erlang espocrm euleros
  express-gateway fedora flink fluentd friendica fsharp gazebo gcc geonetwork ghost glassfish golang gradle groovy
  haproxy haskell haxe hello-seattle hello-world hipache hitch hola-mundo httpd hylang ibm-semeru-runtimes ibmjava
  influxdb iojs irssi java jenkins jetty jobber joomla jruby julia kaazing-gateway kapacitor kibana known kong krakend
  lightstreamer liquibase logstash mageia mariadb matomo maven mediawiki memcached mongo mongo-express monica mono
  mysql nats nats-streaming neo4j neurodebian nextcloud nginx nim node notary nuxeo odoo open-liberty openjdk opensuse
  oraclelinux orientdb owncloud percona perl photon php php-zendserver phpmyadmin piwik plone postfixadmin postgres
  pypy python r-base rabbitmq rails rakudo-star rapidoid redis redmine registry rethinkdb rocket.chat rockylinux ros
  ruby rust sapmachine satosa sentry silverpeas sl solr sonarqube sourcemage spark spiped storm swarm swift swipl
  teamspeak telegraf thrift tomcat tomee traefik ubuntu ubuntu-debootstrap ubuntu-upstart unit varnish vault
  websphere-liberty wordpress xwiki yourls znc zookeeper`.split(/\s+/),
);

/** Popular images that aren't official Docker Hub images. */
const popularImages = `containrrr/watchtower dockersamples/visualizer grafana/grafana grafana/loki grafana/promtail
  hashicorp/consul hashicorp/vault jenkins/jenkins keycloak/keycloak minio/minio portainer/agent portainer/portainer
  portainer/portainer-ce prom/alertmanager prom/node-exporter prom/prometheus swarmpit/swarmpit traefik/whoami`.split(
  /\s+/,
);

const knownNames: ReadonlySet<string> = new Set([...officialImages, ...popularImages]);

/** Returns the known image that is one typo away from `image`, if there is one. `others` are further known images. */
export function suggestImage(image: string, others: readonly string[] = []): string | undefined {
  const [, name = '', tag = ''] = /^(.*?)(:[^:/]*)?$/s.exec(image) ?? [];
  const names = knownNames.has(name) ? [] : [...knownNames].filter((known) => name.length > 4 || known[0] === name[0]);
  const tags = tag ? ['latest', 'alpine', 'stable'].map((word) => name + tag.replace(/[a-z]+$/, word)) : [];
  // Names that differ in a digit are different versions, not typos.
  const digitsOf = (text: string) => text.replace(/\D/g, '');
  const candidates = [...others, ...(name.length > 3 ? names : []).map((known) => known + tag), ...tags];
  return closestSpelling(
    image,
    candidates.filter((other) => digitsOf(other) === digitsOf(image)),
    1,
  );
}

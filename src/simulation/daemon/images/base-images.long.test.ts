import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

/** Builds each Dockerfile, whose lines are separated by ` | `, and expects it to succeed or fail. */
async function expectBuilds(cases: Readonly<Record<string, boolean>>): Promise<void> {
  const texts = Object.keys(cases);
  const build = (text: string) =>
    `docker build -q - > /dev/null <<'END'\n${text.replaceAll(' | ', '\n')}\nEND\necho $?`;
  const codes = (await run(texts.map(build).join('\n'))).out.split('\n');
  expect(Object.fromEntries(texts.map((text, at) => [text, codes[at] === '0']))).toEqual(cases);
}

it("full language images include make and gcc, and slim and Alpine variants don't", () =>
  expectBuilds({
    'FROM golang:1.23 | RUN make build && gcc --version': true,
    'FROM node:22 | RUN python3 --version && command -v unzip': true,
    'FROM node:22-slim | RUN make': false,
    'FROM python:3.12-alpine | RUN gcc --version': false,
  }));

it("an application image's user can write to the application's directories, but not to system ones", () =>
  expectBuilds({
    'FROM jenkins/jenkins | RUN mkdir $JENKINS_HOME/casc $REF/plugins': true,
    'FROM quay.io/keycloak/keycloak:26.0 | RUN mkdir -p /opt/keycloak/data/import': true,
    'FROM elasticsearch:8.15.0 | RUN echo a >> config/elasticsearch.yml': true,
    'FROM registry.access.redhat.com/ubi9/openjdk-21 | USER 185 | RUN cp /etc/passwd /deployments/': true,
    'FROM jenkins/jenkins | RUN apt-get update': false,
    'FROM apache/airflow | RUN touch /etc/a': false,
    'FROM nginx | USER nginx | RUN touch /etc/nginx/a': false,
    'FROM acme/base:bookworm | RUN useradd app | WORKDIR /app | USER app | RUN touch a': false,
  }));

it("COPY --from finds the installation directories of Java, Node.js and Docker's CLI plugins", () =>
  expectBuilds({
    'FROM debian | COPY --from=eclipse-temurin:21 /opt/java/openjdk /j | RUN /j/bin/java -version': true,
    'FROM debian | COPY --from=node:22 /usr/local/lib/node_modules /m | RUN /m/npm/bin/npm-cli.js -v': true,
    'FROM debian | COPY --from=docker:cli /usr/local/libexec/docker/cli-plugins /p | RUN test -d /p': true,
    'FROM debian | COPY --from=node:22 /app /app': false,
  }));

it("the OS of an image that isn't in the catalogue is inferred from its name and tag", () =>
  expectBuilds({
    'FROM acme/uv:python3.12-bookworm-slim | RUN groupadd --system --gid 999 nonroot': true,
    'FROM acme/cuda:12.4.1-base-ubuntu22.04 | RUN grep jammy /etc/os-release && test -f /etc/lsb-release': true,
    'FROM gcr.io/distroless/static-debian12 | RUN true': false,
    'FROM gcr.io/distroless/static-debian12:debug | RUN true': true,
  }));

it('a distroless image can run programs from a copied directory whose contents are unknown', async () => {
  const { out } = await run(`docker build -qt dl - > /dev/null <<'END'
FROM golang AS b
RUN make
FROM gcr.io/distroless/static
COPY --from=b /out /app
HEALTHCHECK --interval=1s CMD ["/app/api", "--health"]
CMD ["/app/api"]
END
    docker run -d --name dl dl > /dev/null; sleep 5; docker inspect -f '{{.State.Health.Status}}' dl`);
  expect(out).toBe('healthy\n');
});

it('tsc creates its outDir, except with --noEmit', () => {
  const project = `FROM node:22 | WORKDIR /app | RUN echo '{"compilerOptions": {"outDir": "dist"}}' > tsconfig.json`;
  return expectBuilds({
    [`${project} | RUN npx tsc && test -d dist`]: true,
    [`${project} | RUN npm install -g tsc-watch && npx tsc --noEmit && mkdir dist`]: true,
  });
});

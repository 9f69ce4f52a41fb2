# The image of the command. Build it in a folder that holds the executable for Linux, under the name `swarmscope`.
FROM debian:trixie-slim

# Node needs libatomic. tini passes signals on, and curl lets a job post its report.
RUN apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates curl git libatomic1 openssh-client tini \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --uid 1000 --create-home swarmscope \
 && install --directory --owner swarmscope /project \
 && git config --system safe.directory /project

COPY swarmscope /usr/local/bin/swarmscope

USER 1000
WORKDIR /project
ENTRYPOINT ["tini", "--", "swarmscope"]
CMD ["--help"]

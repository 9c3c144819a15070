# pgbaton images. `--target service` builds the failover, monitor and notifier services and the CLI. `--target agent`
# builds an agent with a PostgreSQL server. The images contain no passwords; mount them as files, as
# docker-compose.yml does.

# PROGRAMS=source builds pgbaton inside the image. PROGRAMS=built copies an existing build from distribution/target.
ARG PROGRAMS=source

FROM eclipse-temurin:25-jdk-noble AS java

FROM ubuntu:noble AS base
RUN apt-get update \
    && apt-get install -y --no-install-recommends curl \
    && rm -rf /var/lib/apt/lists/*
ENV LANG=C.UTF-8 PATH=/opt/pgbaton/bin:$PATH

FROM java AS source
# The wrapper downloads Maven unless the base image has it.
# Without unzip, the Maven wrapper downloads the tar.gz archive, which does not match the pinned checksum.
RUN apt-get update && apt-get install -y --no-install-recommends unzip
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/root/.m2 rm -rf distribution/target \
    && "$(command -v mvn || echo ./mvnw)" -q -B -Dquick -DskipTests -pl distribution -am package \
    && mv distribution/target/pgbaton-*/ /distribution

FROM java AS built
COPY distribution/target/pgbaton-* /distribution/

# The files of the packages, including their Java runtime. An AOT cache takes about 60 MB, so only the programs whose
# start delays a failover or an operator have one.
FROM ${PROGRAMS} AS programs
COPY distribution/src/packages /packaging
RUN /packaging/stage /distribution "$JAVA_HOME" /staged "$(date -u +%FT%TZ)" \
    && mv /staged/pgbaton/opt/pgbaton /opt

FROM programs AS service-programs
RUN cp -a /staged/pgbaton-server/opt/pgbaton /opt && rm /opt/pgbaton/lib/agent/agent.aot

FROM base AS service
RUN useradd --system --create-home pgbaton && install -d -o pgbaton -m 0700 /security
COPY --from=service-programs /opt/pgbaton /opt/pgbaton
COPY docker/service.sh docker/init.sh docker/credentials.sh /usr/local/bin/
USER pgbaton
ENTRYPOINT ["service.sh"]

FROM base AS agent
# The agent creates the data directory, so the Debian packages must not create a default cluster. The user ID must
# match the one in docker/credentials.sh.
RUN groupadd --system --gid 971 postgres \
    && useradd --system --uid 971 --gid postgres --home-dir /var/lib/postgresql --shell /bin/bash postgres \
    && apt-get update \
    && apt-get install -y --no-install-recommends postgresql-common \
    && sed -i 's/^#\? *create_main_cluster.*/create_main_cluster = false/' /etc/postgresql-common/createcluster.conf \
    && apt-get install -y --no-install-recommends postgresql \
    && rm -rf /var/lib/apt/lists/* \
    && ln -s /usr/lib/postgresql/*/bin /usr/lib/postgresql/bin \
    && install -d -o postgres -g postgres -m 0700 /var/lib/postgresql \
    && install -d -o postgres -g postgres /var/run/postgresql
COPY --from=programs /opt/pgbaton /opt/pgbaton
COPY docker/agent.sh /usr/local/bin/
ENV PGBATON_PG_BINDIR=/usr/lib/postgresql/bin
USER postgres
VOLUME /var/lib/postgresql
EXPOSE 5432 8008 8009
ENTRYPOINT ["agent.sh"]

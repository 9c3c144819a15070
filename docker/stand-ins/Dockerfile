# Locally built substitutes for the public images in docker-compose.yml. See make.sh.
FROM eclipse-temurin:25-jdk-noble AS fleet
COPY testing/local-fleet/target/lib /opt/fleet
COPY testing/local-fleet/target/local-fleet-*.jar docker/stand-ins/Sink.java /opt/fleet/

FROM fleet AS kafka
COPY docker/stand-ins/kafka.sh /usr/local/bin/
# Same user ID as in the apache/kafka image.
RUN install -d -o 1000 /var/lib/kafka/data
USER 1000
ENTRYPOINT ["kafka.sh"]

FROM fleet AS sink
ENTRYPOINT ["java", "-XX:TieredStopAtLevel=1", "-Xmx64m", "-cp", "/opt/fleet/*", "/opt/fleet/Sink.java"]

FROM eclipse-temurin:25-jdk-noble AS postgres
# Same user ID as in the postgres image.
RUN groupadd --system --gid 999 postgres \
    && useradd --system --uid 999 --gid postgres --home-dir /var/lib/postgresql --shell /bin/bash postgres \
    && apt-get update \
    && apt-get install -y --no-install-recommends postgresql-common \
    && sed -i 's/^#\? *create_main_cluster.*/create_main_cluster = false/' /etc/postgresql-common/createcluster.conf \
    && apt-get install -y --no-install-recommends postgresql \
    && ln -s /usr/lib/postgresql/*/bin /usr/lib/postgresql/bin \
    && install -d -o postgres -g postgres /var/lib/postgresql/data /var/run/postgresql
COPY docker/stand-ins/postgres.sh /usr/local/bin/
ENV PATH=/usr/lib/postgresql/bin:$PATH PGDATA=/var/lib/postgresql/data
USER postgres
ENTRYPOINT ["postgres.sh"]

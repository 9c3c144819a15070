#!/usr/bin/env bash
# Makes the images that docker/Dockerfile and docker-compose.yml take from a registry, under the same names, where none
# can be reached: a Debian like this host's with its JDK, and on it Kafka out of Maven's jars, Debian's PostgreSQL and a
# sink for mail and webhooks. Needs root, on Debian or Ubuntu.
set -euo pipefail

repository=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.." && pwd)
# shellcheck source=scripts/toolchain.sh
. "$repository/scripts/toolchain.sh"
cd "$repository"

# Builds the JDK image $1 and the base image $2.
make_java() {
    # not local: what is removed at the end is named then
    root=$(mktemp -d)
    trap 'rm -rf "$root"' EXIT
    say "building $1 ..."
    # as in public images: no package is kept, and a half-made one costs nothing, so nobody waits for the disk
    mkdir -p "$root/etc/apt/apt.conf.d" "$root/etc/dpkg/dpkg.cfg.d"
    echo 'APT::Keep-Downloaded-Packages "false";' >"$root/etc/apt/apt.conf.d/images"
    echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/images"
    # shellcheck disable=SC1091
    debootstrap --variant=minbase --include=ca-certificates,curl "$(. /etc/os-release && echo "$VERSION_CODENAME")" \
        "$root" "$(package_mirror)" >"$repository/target/debootstrap.log" ||
        refuse "debootstrap failed: see $repository/target/debootstrap.log"
    rm -rf "$root"/var/cache/apt/archives/*.deb "$root"/var/lib/apt/lists/*
    # whom this host trusts: it may come to the outside by a proxy of its own
    rm -rf "$root/etc/ssl/certs"
    cp -rL /etc/ssl/certs "$root/etc/ssl/"
    tar -C "$root" -c . | docker import --change 'ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' \
        - "$2" >/dev/null
    mkdir -p "$root/opt/java"
    cp -rL "$JAVA_HOME" "$root/opt/java/openjdk"
    # Without access to a registry, the Maven wrapper cannot download Maven either.
    find_maven
    cp -rL "$("${maven[@]}" -B --version | sed -n 's/^Maven home: //p')" "$root/opt/maven"
    ln -s /opt/maven/bin/mvn "$root/usr/local/bin/mvn"
    tar -C "$root" -c . | docker import --change 'ENV JAVA_HOME=/opt/java/openjdk LANG=C.UTF-8' \
        --change 'ENV PATH=/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' \
        - "$1" >/dev/null
}

find_jdk
java=$(sed -n 's/^FROM \(eclipse-temurin[^ ]*\) .*/\1/p' docker/Dockerfile)
base=$(sed -n 's/^FROM \([^ ]*\) AS base$/\1/p' docker/Dockerfile)
mkdir -p target
docker image inspect "$java" "$base" >/dev/null 2>&1 || make_java "$java" "$base"
[ -d testing/local-fleet/target/lib ] || build_programs
docker compose -f docker-compose.yml -f docker/stand-ins/compose.yml build kafka history mail webhook

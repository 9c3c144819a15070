#!/usr/bin/env bash
# What docker-compose.yml needs and this host lacks: passwords; as root on Debian or Ubuntu a container engine (packages
# docker.io, docker-compose, debootstrap); and where no registry can be reached, images made of what is here.
set -euo pipefail

repository=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." && pwd)
# shellcheck source=scripts/toolchain.sh
. "$repository/scripts/toolchain.sh"
cd "$repository"

want_container_engine
docker/engine.sh start
docker compose version >/dev/null 2>&1 || refuse "Docker Compose v2 is not installed"
docker/make-secrets.sh
for image in $(sed -n 's/^FROM \([^ ]*:[^ ]*\) .*/\1/p' docker/Dockerfile) \
    $(sed -n 's/^ *image: \([^ ]*:[^ ]*\)$/\1/p' docker-compose.yml); do
    if ! docker image inspect "$image" >/dev/null 2>&1 && ! docker pull -q "$image" >/dev/null 2>&1; then
        say "cannot pull $image"
        exec docker/stand-ins/make.sh
    fi
done

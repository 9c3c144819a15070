# shellcheck shell=bash
# What ./sandbox, ./verify and ./bench share: finding (or, as root on Debian or Ubuntu, installing) a JDK 25, Maven and
# PostgreSQL's server programs, and building when the sources are newer than the last build.
# Source it with `repository` set to the root of the repository.

: "${repository:?}"
readonly oldest_java=25
readonly oldest_postgres=13
readonly oldest_maven=3.10.0
readonly oldest_node=26

refuse() {
    printf 'error: %s\n' "$1" >&2
    exit 1
}

say() {
    printf '%s\n' "$1" >&2
}

# May packages be installed here? Only as root, and only with Debian's own tool.
can_install() {
    [ "$(id -u)" -eq 0 ] && command -v apt-get >/dev/null 2>&1
}

# Installs packages quietly; the log is shown only when that fails.
install_packages() {
    local log
    log=$(mktemp)
    say "installing $* ..."
    if ! { [ -n "${package_lists_fresh:-}" ] || apt-get -q update; } >"$log" 2>&1 ||
        ! DEBIAN_FRONTEND=noninteractive apt-get -q install -y --no-install-recommends "$@" >>"$log" 2>&1; then
        tail -n 5 "$log" >&2
        rm -f "$log"
        return 1
    fi
    package_lists_fresh=yes
    rm -f "$log"
}

# Installs the packages from $2 on unless the program $1 exists. Without it, the report lists the skipped tests.
want_package() {
    command -v "$1" >/dev/null || ! can_install || install_packages "${@:2}" || true
}

# The feature release of the JDK in $1, from its `release` file: starting the JVM to ask would cost half a second.
java_release() {
    [ -x "$1/bin/javac" ] && [ -r "$1/release" ] &&
        sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release"
}

is_new_java() {
    local release
    release=$(java_release "$1") && [ "${release:-0}" -ge "$oldest_java" ]
}

search_jdk() {
    local candidate on_path
    on_path=$(readlink -f "$(command -v javac || true)" || true)
    for candidate in "${JAVA_HOME:-}" "${on_path%/bin/javac}" /usr/lib/jvm/*"$oldest_java"* /usr/lib/jvm/*; do
        if [ -n "$candidate" ] && is_new_java "$candidate"; then
            JAVA_HOME=$candidate
            export JAVA_HOME
            return 0
        fi
    done
    return 1
}

# Sets and exports JAVA_HOME.
find_jdk() {
    search_jdk && return
    local package=openjdk-$oldest_java-jdk-headless
    if can_install; then
        apt-get -q update >/dev/null 2>&1 && package_lists_fresh=yes
        if apt-cache show "$package" >/dev/null 2>&1 && install_packages "$package" && search_jdk; then
            return
        fi
    fi
    refuse "JDK $oldest_java or later not found in JAVA_HOME, PATH or /usr/lib/jvm: install $package, or install\
 Temurin $oldest_java from https://adoptium.net and set JAVA_HOME"
}

has_postgres() {
    local folder release
    folder=$1
    [ -x "$folder/initdb" ] && [ -x "$folder/postgres" ] && [ -x "$folder/pg_rewind" ] || return 1
    release=$("$folder/postgres" --version | sed -n 's/.*(PostgreSQL) \([0-9]*\).*/\1/p')
    [ "${release:-0}" -ge "$oldest_postgres" ]
}

search_postgres() {
    local folder folders
    if [ -n "${PG_BINDIR:-}" ]; then
        has_postgres "$PG_BINDIR" ||
            refuse "PG_BINDIR ($PG_BINDIR) does not contain the server programs of PostgreSQL $oldest_postgres or later"
        return 0
    fi
    IFS=: read -r -a folders <<<"$PATH"
    for folder in "${folders[@]}" /usr/lib/postgresql/*/bin; do
        has_postgres "$folder" && return 0
    done
    return 1
}

# Installs a PostgreSQL server package without the cluster that Debian would create and start for it.
install_server_package() {
    local without_cluster=
    if [ ! -e /etc/postgresql-common/createcluster.conf ]; then
        mkdir -p /etc/postgresql-common
        echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf
        without_cluster=yes
    fi
    DPKG_FORCE=confold install_packages "$1" && return
    [ -z "$without_cluster" ] || rm -f /etc/postgresql-common/createcluster.conf
    return 1
}

# The Java programs look in the same places, so nothing needs to be exported.
find_postgres() {
    search_postgres && return
    can_install && install_server_package postgresql && search_postgres && return
    refuse "PostgreSQL $oldest_postgres or later not found in PG_BINDIR, PATH or\
 /usr/lib/postgresql/*/bin: install the package postgresql"
}

has_node() {
    [[ $(node --version 2>/dev/null) =~ ^v([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge "$oldest_node" ] &&
        command -v npm >/dev/null
}

# Finds or installs Node.js and npm for the linters. Debian's packages are too old. Requires postgres-versions.sh.
find_npm() {
    local node_home
    has_node && return
    node_home=$(conda_home "nodejs-$oldest_node")
    # Only node and npm are added to PATH, so that the environment's openssl does not replace the system's.
    PATH=$node_home/path:$PATH
    if ! has_node && command -v micromamba >/dev/null; then
        say "installing Node.js $oldest_node from conda-forge into $node_home ..."
        micromamba create -y -q -p "$node_home" --override-channels -c conda-forge "nodejs=$oldest_node" </dev/null &&
            mkdir -p "$node_home/path" && ln -sf ../bin/node ../bin/npm "$node_home/path" || true
        hash -r
    fi
    has_node || refuse "Node.js $oldest_node or later with npm not found in PATH: install it from https://nodejs.org,\
 or install micromamba so that this script can install it from conda-forge"
}

# Sets the array `maven`.
find_maven() {
    local release
    maven=(mvn)
    if command -v mvn >/dev/null 2>&1; then
        release=$(mvn --version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p' | head -n 1)
        if [ "$(printf '%s\n' "$oldest_maven" "${release:-0}" | sort -V | head -n 1)" = "$oldest_maven" ]; then
            return
        fi
    fi
    # Without unzip, the wrapper downloads the tar.gz archive, which does not match the pinned checksum.
    want_package unzip unzip
    command -v unzip >/dev/null ||
        refuse "Maven $oldest_maven or later not found in PATH, and ./mvnw needs unzip to install it: install the\
 package unzip"
    maven=("$repository/mvnw")
}

# Whether anything that goes into the build is newer than its stamp.
sources_changed() {
    local stamp=$repository/target/built
    [ -e "$stamp" ] || return 0
    local module
    for module in "$@"; do
        [ -d "$repository/$module/target" ] || return 0
    done
    [ -n "$(find "$repository" \( -name target -o -name .git -o -name .sandbox \) -prune -o -type f \
        \( -path '*/src/main/*' -o -path '*/distribution/src/*' -o -name pom.xml \) -newer "$stamp" -print -quit)" ]
}

# Builds the programs when their sources are newer, and shows how far it is.
build_programs() {
    sources_changed distribution testing/local-fleet || return 0
    find_maven
    local log=$repository/target/build.log lock
    mkdir -p "$repository/target"
    exec {lock}>"$repository/target/build.lock"
    if ! flock -n "$lock"; then
        say "waiting for another build to finish ..."
        flock "$lock"
        if ! sources_changed distribution testing/local-fleet; then
            exec {lock}>&-
            return
        fi
    fi
    : >"$repository/target/building"
    say "building (the first build downloads dependencies and takes a few minutes) ..."
    # Java's second compiler would take one of two processors, and the build be over before that pays.
    (cd "$repository" && MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" \
        exec "${maven[@]}" -B -ntp -Dquick -Dmaven.test.skip -pl distribution,testing/local-fleet,testing/service-benchmarks -am package) \
        </dev/null >"$log" 2>&1 &
    local build=$!
    trap 'kill "$build" 2>/dev/null; exit 130' INT TERM
    show_progress "$log" "$build"
    if ! wait "$build"; then
        grep '^\[ERROR\]' "$log" | head -n 5 >&2
        refuse "the build failed: see $log"
    fi
    trap - INT TERM
    mv "$repository/target/building" "$repository/target/built"
    exec {lock}>&-
}

# Names each module as the build comes to it.
show_progress() {
    local log=$1 build=$2 line module shown=
    while kill -0 "$build" 2>/dev/null; do
        line=$(grep '^\[INFO\] Building pgbaton' "$log" | tail -n 1 || true)
        module=$(sed "s/.*Building //; s/ [0-9].*\[/ [/" <<<"$line")
        if [ -n "$module" ] && [ "$module" != "$shown" ]; then
            say "  $module"
            shown=$module
        fi
        sleep 0.3
    done
}

# Prints what scripts/sandbox-help.txt has for these arguments, when they ask for help: that needs no build.
answer_help() {
    local word command= help
    [ $# -gt 0 ] || set -- --help
    for word in "$@"; do
        case $word in
            --help | -h)
                help=$(sed -n "\|^== ./sandbox$command\$|,/^== /{/^== /!p}" "$repository/scripts/sandbox-help.txt")
                [ -n "$help" ] || return 0
                printf '%s\n' "$help"
                exit 0
                ;;
            -*) ;;
            *) command=${command:- $word} ;;
        esac
    done
}

# Runs a program of local-fleet in place of this shell: `run_fleet MAIN-CLASS ARGUMENT...`.
run_fleet() {
    local main=$1 jars
    shift
    jars=("$repository"/testing/local-fleet/target/local-fleet-*.jar)
    # a cache for monitor and notifier takes longer to make than it saves somebody who waits for one fleet
    exec "$JAVA_HOME/bin/java" -Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData ${fleet_java_options:-} \
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        -Dpgbaton.cached=cli,agent,failover -Dpgbaton.repository="$repository" -cp "${jars[0]}:$repository/testing/local-fleet/target/lib/*" "$main" "$@"
}

# Exports CHROMIUM, the browser that the tests of the page drive.
find_chromium() {
    local candidate
    for candidate in "${CHROMIUM:-}" chromium chromium-browser google-chrome; do
        if [ -n "$candidate" ] && CHROMIUM=$(command -v "$candidate"); then
            export CHROMIUM
            return
        fi
    done
    if can_install && install_packages chromium && CHROMIUM=$(command -v chromium); then
        export CHROMIUM
        return
    fi
    refuse "Chromium, which the web UI tests use, not found in CHROMIUM or PATH: install the package chromium"
}

# What hosts in network namespaces need. Without it `./bench chaos` says so, and the tests of real faults are skipped
# and say so: nothing else depends on it.
want_network_tools() {
    if command -v ip >/dev/null 2>&1 && command -v nft >/dev/null 2>&1 && command -v arping >/dev/null 2>&1; then
        return
    fi
    if ! can_install || ! install_packages iproute2 nftables iputils-arping; then
        say "skipping the fault injection tests: install the packages iproute2, nftables and iputils-arping"
    fi
}

want_promtool() {
    command -v promtool >/dev/null 2>&1 && return
    if ! can_install || ! install_packages prometheus; then
        say "skipping the alert rule tests: install the package prometheus"
    fi
}

# Prometheus's Alertmanager, which the notifier tells of alerts and shares silences with.
find_alertmanager() {
    command -v prometheus-alertmanager >/dev/null 2>&1 || command -v alertmanager >/dev/null 2>&1 && return
    if can_install && install_packages prometheus-alertmanager; then
        return
    fi
    refuse "Alertmanager not found in PATH: install the package prometheus-alertmanager"
}

find_tinyproxy() {
    command -v tinyproxy >/dev/null 2>&1 && return
    can_install && install_packages tinyproxy-bin && return
    refuse "Tinyproxy, which the notifier's tests use, not found in PATH: install the package tinyproxy-bin"
}

# Kafka's client for Python, for the programs of docs/monitoring/consuming-events.md.
find_python_kafka() {
    local python
    for python in /usr/bin/python3 python3; do
        "$python" -c 'import confluent_kafka' >/dev/null 2>&1 && return
    done
    if can_install && install_packages python3-confluent-kafka; then
        return
    fi
    refuse "the Python module confluent_kafka is required: install the package python3-confluent-kafka"
}

want_gnupg() {
    command -v gpg >/dev/null 2>&1 && return
    if ! can_install || ! install_packages gnupg; then
        refuse "gpg is required to sign a release: install the package gnupg"
    fi
}

# repmgr, from which a cluster is taken over. Its commands are beside the server programs that the tests run.
find_repmgr() {
    local folder
    folder=$(repmgr_folder)
    [ -x "$folder/repmgr" ] && [ -x "$folder/repmgrd" ] && return
    local release
    release=$("$folder/postgres" --version | sed -n 's/.*(PostgreSQL) \([0-9]*\).*/\1/p')
    if can_install && install_packages "postgresql-$release-repmgr" && [ -x "$folder/repmgrd" ]; then
        return
    fi
    refuse "repmgr, which the migration tests use, not found in $folder: install the package\
 postgresql-$release-repmgr"
}

# The server programs that the tests find: those of PG_BINDIR, else of the PATH, else the newest.
repmgr_folder() {
    local folder folders found=
    if [ -n "${PG_BINDIR:-}" ]; then
        printf '%s\n' "$PG_BINDIR"
        return
    fi
    IFS=: read -r -a folders <<<"$PATH"
    for folder in "${folders[@]}"; do
        if has_postgres "$folder"; then
            printf '%s\n' "$folder"
            return
        fi
    done
    for folder in $(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V); do
        ! has_postgres "$folder" || found=$folder
    done
    printf '%s\n' "$found"
}

# pgBackRest and Barman, out of whose backups clones are made.
find_backup_tools() {
    local missing=() program
    for program in pgbackrest barman rsync; do
        command -v "$program" >/dev/null 2>&1 || missing+=("$program")
    done
    [ "${#missing[@]}" -eq 0 ] && return
    if can_install && install_packages "${missing[@]}"; then
        return
    fi
    refuse "the clone tests require pgBackRest and Barman: install the packages ${missing[*]}"
}

# PgBouncer, which switchovers are measured and tested through.
find_pgbouncer() {
    PATH=$PATH:/usr/sbin command -v pgbouncer >/dev/null 2>&1 && return
    if can_install && install_packages pgbouncer; then
        return
    fi
    refuse "PgBouncer not found in PATH or /usr/sbin: install the package pgbouncer"
}

# Finds or installs Patroni, and the etcd and HAProxy that it is tested and measured with.
find_patroni() {
    local program
    want_package patroni patroni python3-etcd
    want_package etcd etcd-server
    want_package /usr/sbin/haproxy haproxy
    for program in patroni etcd /usr/sbin/haproxy; do
        command -v "$program" >/dev/null || refuse "$program is required: install it"
    done
}

# Finds or installs HAProxy and Consul. Debian has no Consul package. Requires postgres-versions.sh.
find_routers() {
    local program consul_home
    want_package /usr/sbin/haproxy haproxy
    consul_home=$(conda_home consul)
    PATH=$PATH:$consul_home/bin
    command -v consul >/dev/null || ! command -v micromamba >/dev/null ||
        micromamba create -y -q -p "$consul_home" --override-channels -c conda-forge consul </dev/null
    for program in /usr/sbin/haproxy consul; do
        command -v "$program" >/dev/null || refuse "$program is required: install it"
    done
}

# A container engine with Compose 2, and what makes images where none can be pulled. Without it the tests of containers
# are skipped and say so: nothing else depends on it.
want_container_engine() {
    command -v docker >/dev/null && docker compose version >/dev/null 2>&1 && docker info >/dev/null 2>&1 && return
    if ! can_install; then
        say "skipping the container tests: they require a running container engine and Docker Compose 2"
        return
    fi
    { command -v dockerd && command -v debootstrap; } >/dev/null || install_packages docker.io debootstrap ||
        say "skipping the container tests: failed to install docker.io and debootstrap"
    docker compose version >/dev/null 2>&1 || install_compose ||
        say "skipping the container tests: failed to install Docker Compose 2"
}

# Where this host's own packages come from.
package_mirror() {
    local label
    label=$(. /etc/os-release && echo "${NAME%% *}")
    # shellcheck disable=SC2016 # apt-get's own variable
    apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' "Label: $label" | head -n 1
}

# Debian 12 has only Compose 1. Debian 13's package is one program that runs there, too.
install_compose() {
    local folder options
    ! apt-cache show docker-compose-v2 >/dev/null 2>&1 || {
        install_packages docker-compose-v2
        return
    }
    say "installing docker-compose ..."
    folder=$(mktemp -d)
    mkdir -p "$folder/lists/partial"
    echo "deb $(package_mirror) trixie main" >"$folder/sources.list"
    options=(-q -o "Dir::Etc::SourceList=$folder/sources.list" -o Dir::Etc::SourceParts=/dev/null
        -o "Dir::State::Lists=$folder/lists" -o APT::Sandbox::User=root)
    (cd "$folder" && apt-get "${options[@]}" update && apt-get "${options[@]}" download docker-compose &&
        dpkg -i docker-compose_*.deb) >"$folder/log" 2>&1 || tail -n 5 "$folder/log" >&2
    rm -rf "$folder"
    docker compose version >/dev/null 2>&1
}

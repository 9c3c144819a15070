# shellcheck shell=bash
# Finds and installs specific major versions of PostgreSQL for ./sandbox and ./verify. Source it after toolchain.sh.

readonly supported_majors=(13 14 15 16 17 18)

require_supported_major() {
    local major
    for major in "${supported_majors[@]}"; do
        [ "$1" != "$major" ] || return 0
    done
    refuse "--postgres must be a major version from ${supported_majors[0]} to ${supported_majors[-1]}, not '$1'"
}

# Prints the directories that may contain a version, in the order of PostgresBinaries.ofVersion.
major_homes() {
    printf '%s\n' "/usr/lib/postgresql/$1" "/usr/pgsql-$1" "/opt/pgbaton-postgresql/$1" \
        "${HOME:-}/.cache/pgbaton-postgresql/$1"
}

# Prints the directory that micromamba installs a version into. The servers' OS user cannot read root's home.
conda_home() {
    if [ "$(id -u)" -eq 0 ]; then
        printf '%s\n' "/opt/pgbaton-postgresql/$1"
    else
        printf '%s\n' "${HOME:-}/.cache/pgbaton-postgresql/$1"
    fi
}

# Whether the installation of version $1 in the directory $2 was started and not completed.
is_interrupted() {
    [ ! -e "$2.installing" ] || return 0
    [ "$2" = "/usr/lib/postgresql/$1" ] || return 1
    [[ $(dpkg-query -W -f '${db:Status-Status}' "postgresql-$1" 2>/dev/null) =~ ^(half-|unpacked) ]]
}

# Whether the directory $2 contains the server programs of version $1.
contains_major() {
    local program
    for program in postgres initdb pg_ctl pg_basebackup pg_rewind; do
        [ -x "$2/bin/$program" ] || return 1
    done
    [[ $("$2/bin/postgres" --version 2>/dev/null) =~ \(PostgreSQL\)\ $1([^0-9]|$) ]]
}

# Prints the directory of a version's server programs, or fails if the version is not installed.
major_bindir() {
    local home homes
    mapfile -t homes < <(major_homes "$1")
    for home in "${homes[@]}"; do
        if contains_major "$1" "$home" && ! is_interrupted "$1" "$home"; then
            printf '%s\n' "$home/bin"
            return
        fi
    done
    return 1
}

apt_has() {
    can_install || return 1
    if [ -z "${package_lists_fresh:-}" ] && apt-get -q update >/dev/null 2>&1; then
        package_lists_fresh=yes
    fi
    [[ $(LC_ALL=C apt-cache policy "$1" 2>/dev/null) =~ Candidate:\ [0-9] ]]
}

# A conda environment cannot be moved, so it is installed in place, and a marker file exists until it is complete.
install_from_conda_forge() (
    major=$1
    home=$(conda_home "$major")
    umask 022
    mkdir -p "${home%/*}" && exec 9>"$home.lock" && flock 9 || exit 1
    if [ -e "$home.installing" ]; then
        rm -rf "$home" || exit 1
    elif contains_major "$major" "$home"; then
        exit 0
    elif [ -e "$home" ]; then
        say "$home exists but does not contain PostgreSQL $major: delete it"
        exit 1
    fi
    say "installing PostgreSQL $major from conda-forge into $home ..."
    if ! micromamba create -y -p "$home" --override-channels -c conda-forge "postgresql=$major" \
        </dev/null >"$home.installing" 2>&1 || ! contains_major "$major" "$home"; then
        tail -n 5 "$home.installing" >&2
        exit 1
    fi
    rm "$home.installing"
)

# Succeeds if the version is installed already or could be installed.
install_major() {
    major_bindir "$1" >/dev/null && return
    apt_has "postgresql-$1" && install_server_package "postgresql-$1" && major_bindir "$1" >/dev/null && return
    command -v micromamba >/dev/null 2>&1 && install_from_conda_forge "$1" && major_bindir "$1" >/dev/null
}

installation_advice() {
    printf '%s' "install the package postgresql-$1 (https://www.postgresql.org/download/), or install micromamba" \
        " so that this script can install the version from conda-forge"
}

find_major() {
    install_major "$1" || refuse "PostgreSQL $1 is not installed and could not be installed: $(installation_advice "$1")"
}

# Installs the versions that some tests need in addition to the default one, and names the tests that are skipped.
want_majors() {
    local major tests
    for major in "$@"; do
        install_major "$major" && continue
        tests="the core failover scenarios"
        [ "$major" -lt 16 ] || tests+=" and the tests of version-specific features, such as logical slot failover,"
        say "skipping $tests on PostgreSQL $major: $(installation_advice "$major")"
    done
}

# Installs exact versions for the test of a minor update. Only conda-forge keeps earlier ones.
want_minors() {
    local minor
    for minor in "$@"; do
        command -v micromamba >/dev/null 2>&1 && install_from_conda_forge "$minor" && continue
        say "skipping the test of a minor update: it needs micromamba to install PostgreSQL $minor"
    done
}

# Exports PG_BINDIR, which makes a version the default of all tests.
use_major() {
    find_major "$1"
    PG_BINDIR=$(major_bindir "$1")
    export PG_BINDIR
    say "testing with PostgreSQL $1 in $PG_BINDIR"
}

# The system's repmgr, pgBackRest and Barman support only the system's own PostgreSQL packages.
want_tools_for_major() {
    if [[ $PG_BINDIR = */pgbaton-postgresql/* ]]; then
        say "skipping the tests with repmgr, pgBackRest and Barman: PostgreSQL $1 is not from the system's packages"
        return
    fi
    [ -x "$PG_BINDIR/repmgrd" ] || { apt_has "postgresql-$1-repmgr" && install_packages "postgresql-$1-repmgr"; } ||
        say "skipping the tests with repmgr: install the package postgresql-$1-repmgr"
    { command -v pgbackrest && command -v barman && command -v rsync; } >/dev/null ||
        { can_install && install_packages pgbackrest barman rsync; } ||
        say "skipping the tests with pgBackRest and Barman: install the packages pgbackrest, barman and rsync"
}

# Installs what a ./sandbox command line needs. Commands that use a running fleet take the version from its state.
find_postgres_for_sandbox() {
    local command=${1:-} major majors=() listed
    while [ $# -gt 0 ]; do
        case $1 in
            --postgres) listed=${2:-} ;;
            --postgres=*) listed=${1#*=} ;;
            *)
                shift
                continue
                ;;
        esac
        mapfile -t -O "${#majors[@]}" majors <<<"${listed//,/$'\n'}"
        shift
    done
    if [ "$command" = up ] && [ "${#majors[@]}" -gt 0 ]; then
        for major in "${majors[@]}"; do
            require_supported_major "$major"
        done
        for major in "${majors[@]}"; do
            find_major "$major"
        done
    elif [ "$command" = up ]; then
        find_postgres
    elif [ "$command" = demo ]; then
        # The demo uses the running fleet, if there is one.
        for major in "${supported_majors[@]}"; do
            ! major_bindir "$major" >/dev/null || return 0
        done
        find_postgres
    fi
}

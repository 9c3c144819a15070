# Starts one of the Quarkus services: `start_service failover "$@"`. Sourced by sh after launch.sh.

usage() {
    cat <<END
Usage: $program [-f FILE] [--check-config]
Runs the pgbaton $part service until it receives SIGTERM.

  -f FILE          configuration file (default: /etc/pgbaton/$part.properties, else $home/conf/$part.properties)
  --check-config   validate the configuration, then exit with status 0 or 1
  --help           show this help

Set PGBATON_JAVA_OPTS to add JVM options. They override the built-in options.
END
}

# Quarkus only warns about its own unknown settings, so the check also looks for that warning.
check_configuration() {
    status=0
    report=$(run_service -XX:TieredStopAtLevel=1 -Dservice.config.check=true -Dquarkus.log.level=WARN \
        -Dquarkus.log.console.enabled=true -Dquarkus.log.console.level=WARN -Dquarkus.log.console.format=%s%n \
        '-Dquarkus.log.category."io.micrometer".level=ERROR' \
        -Dquarkus.log.console.async.enabled=false -Dquarkus.log.file.enabled=false 2>&1) || status=1
    [ -z "$report" ] || printf '%s\n' "$report" >&2
    case $report in
        *'Unrecognized configuration key'*) status=1 ;;
    esac
    [ "$status" -ne 0 ] || echo "$file is valid"
    exit "$status"
}

# Quarkus' own class loader is out of reach of an AOT cache: the same jars on a plain class path are not, what was
# generated and changed at build time first. Else quarkus-run.jar would be enough.
service_path() {
    class_path=
    for jar in "$home/lib/$1/quarkus/transformed-bytecode.jar" "$home/lib/$1/quarkus/generated-bytecode.jar" \
        "$home/lib/$1/app"/*.jar "$home/lib/$1/lib/boot"/*.jar "$home/lib/$1/lib/main"/*.jar; do
        if [ -e "$jar" ]; then
            class_path=${class_path:+$class_path:}$jar
        fi
    done
    [ -n "$class_path" ] || refuse "$home/lib/$1 has no jars: this installation is incomplete"
}

start_service() {
    part=$1
    shift
    file=
    action=run_service
    while [ $# -gt 0 ]; do
        case $1 in
            -f | --config-file)
                [ $# -ge 2 ] || refuse "option $1 needs a file"
                file=$2
                shift 2
                ;;
            --config-file=*)
                file=${1#*=}
                shift
                ;;
            --check-config)
                action=check_configuration
                shift
                ;;
            -h | -\? | --help)
                usage
                exit 0
                ;;
            *) refuse "unknown option $1: see $program --help" ;;
        esac
    done
    if [ -z "$file" ]; then
        file=/etc/pgbaton/$part.properties
        [ -e "$file" ] || file=$home/conf/$part.properties
    fi
    [ -e "$file" ] || refuse "configuration file $file does not exist"
    [ -f "$file" ] && [ -r "$file" ] || refuse "configuration file $file cannot be read by $(id -un)"
    [ -r "$home/lib/$part/quarkus-run.jar" ] || refuse "$home/lib/$part is empty: this installation is incomplete"
    find_java
    service_path "$part"
    "$action"
}

# The service reports unknown settings itself, with the closest valid name.
run_service() {
    # shellcheck disable=SC2086 # PGBATON_JAVA_OPTS is a list of options
    run_java "$part" -Xms32m -Xmx256m -XX:+UseCompactObjectHeaders -XX:+ExitOnOutOfMemoryError \
        -XX:-UsePerfData --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        --add-opens=java.base/java.lang=ALL-UNNAMED -Djava.util.logging.manager=org.jboss.logmanager.LogManager \
        ${PGBATON_JAVA_OPTS:-} "$@" -Dsmallrye.config.mapping.validate-unknown=false -Dservice.config.file="$file" \
        -cp "$class_path" io.quarkus.runner.GeneratedMain
}

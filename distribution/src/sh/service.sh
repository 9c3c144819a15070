# Starts one of the Quarkus services: `start_service failover "$@"`. Sourced by sh after launch.sh.

usage() {
    cat <<END
Usage: $program [-f FILE]
Runs the pgbaton $part service until it receives SIGTERM.

  -f FILE    configuration file (default: /etc/pgbaton/$part.properties, else $home/conf/$part.properties)
  --help     show this help

Set PGBATON_JAVA_OPTS to add JVM options. They override the built-in options.
END
}

# The configuration as a URI, which is what Quarkus takes; a comma would end one location and begin another.
configuration_uri() {
    case $1 in
        *,*) refuse "configuration file $1 has a comma in its path: rename it" ;;
    esac
    echo "file:$(readlink -f "$1" | sed 's/%/%25/g; s/ /%20/g')"
}

# A mark that some editors put before the first letter would be part of the first setting's name, and nobody see why that
# one does not count.
refuse_byte_order_mark() {
    IFS= read -r first_line <"$1" || :
    case $first_line in
        "$(printf '\357\273\277')"*) refuse "$1 begins with a byte order mark: save it as UTF-8 without one (BOM)" ;;
    esac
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
    refuse_byte_order_mark "$file"
    [ -r "$home/lib/$part/quarkus-run.jar" ] || refuse "$home/lib/$part is empty: this installation is incomplete"
    find_java
    uri=$(configuration_uri "$file") || exit 1
    service_path "$part"
    # shellcheck disable=SC2086 # PGBATON_JAVA_OPTS is a list of options
    run_java "$part" -Xms32m -Xmx256m -XX:+UseCompactObjectHeaders -XX:+ExitOnOutOfMemoryError \
        -XX:-UsePerfData --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        --add-opens=java.base/java.lang=ALL-UNNAMED -Djava.util.logging.manager=org.jboss.logmanager.LogManager \
        ${PGBATON_JAVA_OPTS:-} -Dquarkus.config.locations="$uri" -cp "$class_path" io.quarkus.runner.GeneratedMain
}

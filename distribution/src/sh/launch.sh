# What every launcher in bin/ shares: where pgbaton is, which Java runs it, and with which options.
# Sourced by sh; `program` and `home` are set by the launcher. The guard reads it too: hence the backquotes.

refuse() {
    printf '%s: %s\n' "$program" "$1" >&2
    exit 1
}

# The feature release of the Java in $1, from its `release` file: asking the JVM itself would cost its start-up.
java_release() {
    [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
    while IFS='=' read -r key value; do
        if [ "$key" = JAVA_VERSION ]; then
            value=${value#\"}
            echo "${value%%[!0-9]*}"
            return 0
        fi
    done <"$1/release"
    return 1
}

is_java_25() {
    found_release=`java_release "$1"` && [ "${found_release:-0}" -ge 25 ]
}

find_java() {
    # The packages include a runtime.
    if [ -x "$home/runtime/bin/java" ]; then
        java_home=$home/runtime
        return
    fi
    if [ -n "${JAVA_HOME:-}" ] && is_java_25 "$JAVA_HOME"; then
        java_home=$JAVA_HOME
        return
    fi
    if on_path=`command -v java`; then
        on_path=`readlink -f "$on_path"`
        java_home=${on_path%/bin/java}
        if is_java_25 "$java_home"; then
            return
        fi
    fi
    for java_home in /usr/lib/jvm/*25*; do
        if is_java_25 "$java_home"; then
            return
        fi
    done
    refuse "Java 25 or later was not found (searched JAVA_HOME, PATH and /usr/lib/jvm/*25*): \
install JDK 25 or set JAVA_HOME"
}

# The JVM refuses two collectors, so ours steps back when PGBATON_JAVA_OPTS names one. Who gives a program a gigabyte or
# more has a large fleet: one thread alone would have everything wait for most of a second while it tidies that up. What is
# new and still in use must be copied while everybody waits: mostly the nodes' descriptions, which last ten seconds, and so
# go among the old at their second pause and not at their eighth. Part of a pause is the same however soon the next one comes:
# an aim of less than 100 ms would make many more. Regions of 4 MiB take the lists of a large fleet as they take the rest.
# The heap is kept mostly free and searched for dead old objects when it is half full: left to its own estimate, the collector
# takes Kafka's large answers for such objects and searches all the time.
choose_collector() {
    collector=-XX:+UseSerialGC
    for option in ${PGBATON_JAVA_OPTS:-}; do
        case $option in
            -XX:+Use*GC)
                collector=
                return
                ;;
            -Xmx*[gG] | -Xmx[1-9][0-9][0-9][0-9]*[mM])
                collector="-XX:+UseG1GC -XX:MaxGCPauseMillis=100 -XX:G1HeapRegionSize=4m"
                collector="$collector -XX:MaxTenuringThreshold=1 -XX:-G1UseAdaptiveIHOP"
                # The failover service keeps every node's latest reports. A pause costs the same for any
                # young generation size, so a large one is cheapest.
                [ "$part" != failover ] || collector="$collector -XX:NewRatio=1 -XX:+UseTransparentHugePages"
                # the JVM refuses a least share above the most
                case $PGBATON_JAVA_OPTS in
                    *HeapFreeRatio*) ;;
                    *) collector="$collector -XX:MinHeapFreeRatio=70" ;;
                esac
                ;;
        esac
    done
}

# The jars of lib/$1 in alphabetical order, so that an AOT cache made for them stays valid.
class_path() {
    class_path=
    for jar in "$home/lib/$1"/*.jar; do
        [ -e "$jar" ] || refuse "$home/lib/$1 has no jars: this installation is incomplete"
        class_path=${class_path:+$class_path:}$jar
    done
}

# Replaces the shell, so that the program has the pid and gets the signals that its starter means for it.
# `pgbaton-aot` sets PGBATON_AOT_OUTPUT to record a training run; otherwise a cache beside the jars is used, and
# one made by another Java is ignored without a word. A program that crashes leaves its report, and no copy of its memory,
# in which keys and passwords stand.
run_java() {
    part=$1
    shift
    choose_collector
    # shellcheck disable=SC2086 # a list of options
    set -- $collector -XX:-CreateCoredumpOnCrash "$@"
    # With the default thresholds, the optimizing compiler takes half of the CPU time of a small fleet's services.
    case $part:$collector in
        cli:* | agent:*) ;;
        *:-XX:+UseSerialGC)
            set -- -XX:Tier4InvocationThreshold=150000 -XX:Tier4MinInvocationThreshold=18000 \
                -XX:Tier4CompileThreshold=450000 -XX:Tier4BackEdgeThreshold=1200000 "$@"
            ;;
    esac
    # The default mechanism starts programs through a helper on disk, which refuses this JVM after a Java update.
    case $part in agent | notifier) set -- -Djdk.lang.Process.launchMechanism=FORK "$@" ;; esac
    # Java 25 runs a cache's machine code on any CPU, and crashes if that CPU lacks an instruction. These options keep
    # machine code out of a new cache, and ignore it in a cache that was built without them.
    set -- -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching "$@"
    if [ -n "${PGBATON_AOT_OUTPUT:-}" ]; then
        set -- -XX:AOTCacheOutput="$PGBATON_AOT_OUTPUT" -Xlog:aot*=off -Xlog:cds*=off "$@"
    elif [ -r "$home/lib/$part/$part.aot" ]; then
        set -- -XX:AOTCache="$home/lib/$part/$part.aot" -Xlog:aot*=off -Xlog:cds*=off "$@"
    fi
    exec "$java_home/bin/java" "$@"
}

# The agent's own program, without a guard around it. Run by `pgbaton-agent` and `pgbaton-guard`, never by hand.
program=pgbaton-agent
home=$(dirname "$(dirname "$(readlink -f "$0")")")
. "$home/lib/launch.sh"
find_java
class_path agent
# Pid and start time, by which a guard that was killed and started again finds this agent. Written before anything
# else of the agent exists, so that there is no moment at which it runs and cannot be found.
if [ -n "${PGBATON_AGENT_PID_FILE:-}" ]; then
    . "$home/lib/guard-proc.sh"
    stat_of $$
    printf '%s %s\n' "$$" "$started" >"$PGBATON_AGENT_PID_FILE.new" &&
        mv "$PGBATON_AGENT_PID_FILE.new" "$PGBATON_AGENT_PID_FILE" ||
        refuse "cannot write $PGBATON_AGENT_PID_FILE"
    unset PGBATON_AGENT_PID_FILE
fi
# In a training run of `pgbaton-aot` a list of classes comes first.
main=io.pgbaton.agent.Main
if [ -n "${PGBATON_TRAINING:-}" ]; then
    main=io.pgbaton.agent.Training
    set -- "$PGBATON_TRAINING" "$@"
fi
# By default the C library keeps memory apart for each of two dozen threads: five megabytes that nobody uses.
export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-1}"
# And it keeps what the compiler and a failover have needed for a moment: three megabytes more, given back once a minute.
# The ahead-of-time cache stays at the address it was made for: moved, all of it is written to, which takes a restarted
# agent a quarter of a second of its lease and makes 27 MiB its own that are the file's otherwise.
# A small fixed heap and the first compiler only: an agent shares its host with the server it serves.
# libpq looks for .pgpass and .postgresql in HOME, and only then in the passwd entry that Java uses.
# shellcheck disable=SC2086 # PGBATON_JAVA_OPTS is a list of options
run_java agent -Xms14m -Xmx48m -Xmn3m -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=25 -XX:-ShrinkHeapInSteps \
    -Xss512k -XX:MaxMetaspaceSize=96m -XX:TieredStopAtLevel=1 \
    -XX:+UseCompactObjectHeaders -XX:+ExitOnOutOfMemoryError -XX:-UsePerfData -XX:TrimNativeHeapInterval=60000 \
    -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    ${HOME:+"-Duser.home=$HOME"} ${PGBATON_JAVA_OPTS:-} -cp "$class_path" "$main" "$@"

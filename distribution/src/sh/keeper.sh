# shellcheck shell=sh
# Runs the keeper (rule L12) for the guard: keeper.sh AGENT_CONF GUARD_PID
program=pgbaton-keeper
home=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=distribution/src/sh/launch.sh
. "$home/lib/launch.sh"
find_java
class_path agent
export MALLOC_ARENA_MAX=1
# The agent's extra options could open the same debugging port twice.
unset PGBATON_JAVA_OPTS
# The keeper maps the agent's ahead-of-time cache, which requires the same object layout and module options.
run_java agent -Xms6m -Xmx48m -Xmn1m -Xss512k -XX:TieredStopAtLevel=1 -XX:+UseCompactObjectHeaders \
    -XX:+ExitOnOutOfMemoryError -XX:-UsePerfData -XX:TrimNativeHeapInterval=10000 \
    -XX:-ShrinkHeapInSteps -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=30 \
    -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    ${HOME:+"-Duser.home=$HOME"} -cp "$class_path" io.pgbaton.agent.keeper.KeeperProcess "$@"

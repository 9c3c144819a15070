# shellcheck shell=bash
# Ends the processes that an interrupted or failed shard has left behind, for ./verify. Servers and fleets run in their
# own sessions, so Ctrl-C does not reach them. They are recognized by the variable VERIFY_RUN, which they inherit.

declare repository

readonly run_mark=$$-$RANDOM$RANDOM
readonly exit_seconds=15

# Prints the processes that have this run's mark, and their descendants, which may have cleared their environment.
test_processes() {
    {
        grep -lsxzF "VERIFY_RUN=$run_mark" /proc/[0-9]*/environ || true
        grep -s '^PPid:' /proc/[0-9]*/status || true
    } | awk -F '[/\t]' '
        /environ$/ { marked[$3] = 1; next }
        { parent[$3] = $5 }
        END {
            for (process in parent) {
                for (ancestor = process; ancestor in parent && !(ancestor in marked); ) ancestor = parent[ancestor]
                if (ancestor in marked) print process
            }
        }'
}

# Sends the signal $1 to the test processes, and fails if there is none.
signal_test_processes() {
    local processes
    mapfile -t processes < <(test_processes)
    [ ${#processes[@]} -gt 0 ] || return 1
    kill "-$1" "${processes[@]}" 2>/dev/null || true
}

end_test_processes() {
    local deadline=$((SECONDS + exit_seconds))
    signal_test_processes TERM || return 0
    say 'stopping the processes that the tests have left running'
    while [ "$SECONDS" -lt "$deadline" ] && [ -n "$(test_processes)" ]; do
        sleep 0.5
    done
    while signal_test_processes KILL; do
        sleep 0.5
    done
}

# Containers belong to the engine, so they have no mark. An engine that the tests have started also needs an orderly
# stop, which restores the host's network settings.
end_test_containers() {
    docker info >/dev/null 2>&1 || return 0
    docker compose ls -aq --filter name=pgbaton-test | xargs -rI% docker compose -p % down -v -t 0 || true
    ! grep -qsxFf /run/pgbaton-engine/pid <(test_processes) || "$repository/docker/engine.sh" stop
}

# Ends everything that the shard $1 has started.
clean_up_shard() {
    [ "$1" != containers ] || end_test_containers
    end_test_processes
}

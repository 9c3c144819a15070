# shellcheck shell=sh disable=SC2006,SC2154 # the guard needs backquotes, and its other files set these variables
# The keeper, which renews the lease while the agent cannot, and the renewals in memory (rule L12).

# The time between two starts of the keeper, in milliseconds.
KEEPER_RETRY=5000

# Sets `runtime` to a private directory in memory, or to the state directory if there is none. Its name contains the
# inode of the state directory, so that a copy of the latter gets its own.
open_runtime() {
    prefix=/dev/shm/pgbaton-`apart stat -c %d-%i "$state" 2>/dev/null`
    { read -r runtime; } 2>/dev/null <"$state/runtime"
    [ "${runtime%.*}" = "$prefix" ] && owns_runtime || runtime=`apart mktemp -d "$prefix.XXXXXXXX" 2>/dev/null`
    if [ -z "$runtime" ] || ! { echo "$runtime" >"$state/runtime.new" && apart mv "$state/runtime.new" "$state/runtime"; } 2>/dev/null; then
        close_runtime
    fi
}

# Any user can create a directory of that name once it has been removed.
owns_runtime() {
    # shellcheck disable=SC3067 # dash, bash and BusyBox support -O
    [ ! -h "$runtime" ] && [ -O "$runtime" ]
}

check_runtime() {
    [ "$runtime" = "$state" ] || { owns_runtime && [ -e "$state/runtime" ]; } || open_runtime
}

close_runtime() {
    [ "$runtime" = "$state" ] || ! owns_runtime || apart rm -rf "$runtime"
    apart rm -f "$state/runtime"
    runtime=$state
}

# read_renewal PROCESS: raises `deadline` to that of the process's last renewal of this lease.
read_renewal() {
    [ -e "$runtime/lease.$1" ] && { [ "$runtime" = "$state" ] || owns_runtime; } || return 0
    matches=''
    while IFS='=' read -r key value; do
        case $matches$key=$value in
            "boot=$boot" | "+term=$term") matches=$matches+ ;;
            ++bus=* | ++peer=*) ! whole "$value" || [ "$value" -le "$deadline" ] || deadline=$value ;;
            *) break ;;
        esac
    done 2>/dev/null <"$runtime/lease.$1"
}

# The keeper starts only after the promotion, with which it would compete for the CPU.
keep_keeper() {
    if [ "$lease" != held ]; then
        stop_keeper
    elif [ -n "$writable" ] && [ -z "$stopping" ] && [ "$now" -ge "$keeper_due" ] && ! alive "$keeper" "$keeper_started"; then
        $priority sh "$home/lib/keeper.sh" "$conf" $$ 8>&- 9>&- &
        stat_of $!
        keeper=$! keeper_started=$started keeper_due=$((now + KEEPER_RETRY))
    elif [ -n "${retiring:-}" ] && keeper_has_renewed; then
        stop_retiring_keeper
    fi
}

keeper_has_renewed() {
    { read -r pid; } 2>/dev/null <"$runtime/keeper.pid" && [ "$pid" = "$keeper" ]
}

# After a reload, the working keeper runs until its successor has renewed the lease. On a busy host, a new one needs
# longer than a lease to start.
replace_keeper() {
    if alive "${retiring:-}" "${retiring_started:-}" && ! keeper_has_renewed; then
        stop_current_keeper
    else
        stop_retiring_keeper
        retiring=${keeper:-} retiring_started=${keeper_started:-} keeper='' keeper_started='' keeper_due=0
    fi
}

stop_keeper() {
    stop_current_keeper
    stop_retiring_keeper
}

stop_current_keeper() {
    ! alive "${keeper:-}" "${keeper_started:-}" || kill -9 "$keeper" 2>/dev/null
    keeper='' keeper_started='' keeper_due=0
}

stop_retiring_keeper() {
    ! alive "${retiring:-}" "${retiring_started:-}" || kill -9 "$retiring" 2>/dev/null
    retiring='' retiring_started=''
}

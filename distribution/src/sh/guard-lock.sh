# One guard for a state directory: its lock, its watchdog, and the file by which it is found.

# Held by an open file: it is free when this process is gone, however it went.
take_lock() {
    mkdir -p "$state" 2>/dev/null
    [ -d "$state" ] && [ -w "$state" ] || refuse "cannot write to state_directory $state"
    if command -v flock >/dev/null; then
        exec 9>>"$state/guard.lock"
        flock -n 9 || refuse_second
    else
        take_lock_by_name
    fi
}

# Without `flock`: a link that names the holder. Looked at again after a moment, for the case that two find it stale.
take_lock_by_name() {
    stat_of $$
    mine=$$:$started
    holder=`readlink "$state/guard.holder"`
    if [ "$holder" != "$mine" ]; then
        alive "${holder%:*}" "${holder#*:}" && refuse_second
        rm -f "$state/guard.holder"
        ln -s "$mine" "$state/guard.holder" 2>/dev/null
        sleep 0.2
    fi
    holder=`readlink "$state/guard.holder"`
    [ "$holder" = "$mine" ] || refuse_second
}

refuse_second() {
    other=''
    { IFS='=' read -r _ other; } 2>/dev/null <"$state/guard.pid"
    refuse "another guard is already running for state_directory $state${other:+ (pid $other)}"
}

open_watchdog() {
    [ -n "$watchdog" ] || return 0
    [ -w "$watchdog" ] || refuse "`id -un` cannot write to watchdog $watchdog"
    # a guard of an earlier build becomes this one by exec, and the device is opened only once at a time
    exec 8>&-
    exec 8>"$watchdog"
}

# A detached server needs no fencing, and another manager may need the device.
feed_watchdog() {
    if [ -e "$state/detached" ]; then
        printf V >&8
        exec 8>/dev/null
        disarmed=yes
    elif [ -z "${disarmed:-}" ] || command exec 8>"$watchdog"; then
        disarmed=''
        printf . >&8
    fi
}

# Before the first term, a server that runs may be another's to manage. Asked before anything is done to it.
refuse_rival() {
    [ ! -e "$state/standing" ] || return 0
    look_at_server
    [ -z "$postmaster" ] || timeout 60 sh "$home/lib/agent.sh" --check-start -f "$conf" 8>&- 9>&- || exit 1
}

# By this a restarted agent finds its guard. The first line stays the pid.
write_pid_file() {
    stat_of $$
    { printf 'pid=%s\nstart=%s\ndata_directory=%s\n' $$ "$started" "$data" >"$state/guard.pid.new"; } 2>/dev/null &&
        apart mv "$state/guard.pid.new" "$state/guard.pid"
}

# Somebody emptied the state directory: the next agent has to find this guard, and the next guard has to be refused.
return_to_state() {
    [ ! -e "$state/guard.pid" ] || return 0
    apart mkdir -p "$state" 2>/dev/null && write_pid_file || return 0
    if command -v flock >/dev/null; then
        # a redirection that fails would end this shell
        (: >>"$state/guard.lock") 2>/dev/null && exec 9>>"$state/guard.lock" && flock -n 9 || :
    else
        apart ln -s "$$:$started" "$state/guard.holder" 2>/dev/null || :
    fi
}

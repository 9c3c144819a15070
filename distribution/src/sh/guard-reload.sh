# HUP: a new agent is made ready beside the one that runs, which goes when the new one can renew the lease; then the
# guard reads its program again. The server runs on. What is not as it should be changes nothing.
#
# The file with the new one's pid tells how far it is: agent.next, agent.ready, and agent.pid when it holds the state
# directory. It takes that by itself as soon as it is free: whoever dies on the way, there are never two that act.

# How long the new one may take to be ready, and the old one to give the state directory up: a third of a lease.
READY=60000
GOES=1000

ask_reload() {
    hup=yes
    wake
}

reload_step() {
    clock
    if [ -n "$next" ]; then
        follow_next
    elif [ -n "$old" ]; then
        see_off
    else
        hup=''
        read_again || return 0
        # one that does not run has nothing to hand over
        if ! alive "$agent" "$agent_started" && start_over; then
            return
        fi
        end_successors
        launch_agent agent.next --take-over
        next=$! next_started=$started next_began=$now told=''
    fi
    near=100
    [ -z "$told" ] || near=20
    [ "$left" -le "$near" ] || left=$near
}

# The server is watched for the settings that the guard began with. Only how long its shutdown may take can change.
read_again() {
    was="$cluster $node_id $watchdog $data $state"
    again=`
        exec 8>&- 9>&-
        read_settings "$conf" || exit 1
        [ "$guarded" != off ] && [ "$was" = "$cluster $node_id $watchdog $data $state" ] || exit 2
        echo "$shutdown_millis"
    `
    case $? in
        0) return 0 ;;
        1) log WARNING "Failed to reload: $conf is invalid. For details, run pgbaton-agent --check-config -f $conf" ;;
        *) log WARNING "Failed to reload: changing cluster, node_id, data_directory, state_directory, guard, witness or watchdog requires a restart" ;;
    esac
    return 1
}

follow_next() {
    if is_in_force "$next" || ! alive "$agent" "$agent_started"; then
        log INFO "The new agent (pid $next) is taking over from pid $agent"
        old=$agent old_started=$agent_started
        adopted='' agent=$next agent_started=$next_started agent_began=$next_began next=''
    elif ! alive "$next" "$next_started"; then
        # one that refused has said why, in a line of its own
        wait "$next" 2>/dev/null
        [ $? -le 2 ] || log WARNING "Failed to reload: the new agent (pid $next) exited"
        # nobody follows the one that was told to go
        [ -z "$told" ] || kill -9 "$agent" 2>/dev/null
        next='' told=''
    elif [ -n "$told" ]; then
        [ $((now - told)) -lt "$GOES" ] || kill -9 "$agent" 2>/dev/null
    elif [ -e "$state/agent.ready" ] && [ "$letter" != T ]; then
        kill -TERM "$agent"
        told=$now
    elif [ $((now - next_began)) -ge "$READY" ]; then
        log WARNING "Failed to reload: the new agent (pid $next) was not ready within $READY ms"
        end_successors
        next=''
    fi
}

# The old one's last events are still to be sent.
see_off() {
    if alive "$old" "$old_started"; then
        [ $((now - ${told:-0})) -lt "$END" ] || kill -9 "$old" 2>/dev/null
    elif is_in_force "$agent"; then
        old='' told=''
        [ -n "$hup" ] || start_over
    fi
}

is_in_force() {
    pid=''
    { read -r pid _; } 2>/dev/null <"$state/agent.pid"
    [ "$pid" = "$1" ]
}

# Also one that a guard which was killed has left: the old one may not have been told to go.
end_successors() {
    for file in "$state/agent.next" "$state/agent.ready"; do
        [ -e "$file" ] || continue
        { read -r pid began; } 2>/dev/null <"$file"
        ! alive "$pid" "$began" || kill -9 "$pid"
        apart rm -f "$file"
    done
    [ -z "$next" ] || kill -9 "$next" 2>/dev/null
}

# The same shell, so that a service manager sees no end; lock, watchdog, settings and traps stay over it. Nothing may end
# it on the way: a program that the shell cannot read, or that has no loop, is not begun.
start_over() {
    for file in "$home/lib/launch.sh" "$home/lib/guard-loop.sh" "$home"/lib/guard-*.sh; do
        apart sh -n "$file" && continue
        log WARNING "$file is not a valid shell script; the guard keeps running its current version"
        return 1
    done
    # asked again meanwhile: that comes first
    [ -z "$hup" ] || return 1
    log INFO 'Restarting the guard'
    shutdown_millis=${again:-$shutdown_millis} over=yes
}

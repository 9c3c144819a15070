# The few settings of agent.conf that the guard needs, read without a Java: a guard that comes back must watch at once.
# The agent reads the same file with its own parser and refuses a guard that has understood it differently.

no_break_space=`printf '\302\240'`

strip() {
    stripped=${1#"${1%%[![:space:]]*}"}
    stripped=${stripped%"${stripped##*[![:space:]]}"}
    case $stripped in
        "$no_break_space"*) strip "${stripped#"$no_break_space"}" ;;
        *"$no_break_space") strip "${stripped%"$no_break_space"}" ;;
    esac
}

# The quoted text at the beginning of $1 into `value`; a quote inside is written twice.
unquote() {
    rest=${1#\'} value=
    while :; do
        case $rest in
            *\'*) ;;
            *) return 1 ;;
        esac
        value=$value${rest%%\'*} rest=${rest#*\'}
        case $rest in
            \'*) value=$value\' rest=${rest#\'} ;;
            *) return 0 ;;
        esac
    done
}

# Sets `value` to the text in double quotes if only a comment follows, and otherwise to the text as written.
double_quoted() {
    rest=${1#\"}
    value=${rest%%\"*} rest=${rest#*\"}
    strip "${rest%%#*}"
    [ -z "$stripped" ] || { strip "${1%%#*}" && value=$stripped; }
}

# read_conf FILE DEPTH: false when the file is not what it should be. What exactly is wrong, the agent says.
read_conf() {
    [ -f "$1" ] && [ -r "$1" ] && [ "$2" -le 10 ] || return 1
    while IFS= read -r line || [ -n "$line" ]; do
        strip "${line#"$byte_order_mark"}"
        case $stripped in
            '' | '#'*) continue ;;
        esac
        name=${stripped%%[!A-Za-z0-9_.]*}
        strip "${stripped#"$name"}"
        strip "${stripped#=}"
        case $stripped in
            \'*) unquote "$stripped" || return 1 ;;
            \"*\"*) double_quoted "$stripped" ;;
            *) strip "${stripped%%#*}" && value=$stripped ;;
        esac
        case $name in
            *[A-Z]*) name=`printf '%s' "$name" | tr '[:upper:]' '[:lower:]'` ;;
        esac
        take_setting "$1" "$2" || return 1
    done <"$1"
}

take_setting() {
    case $name in
        cluster) cluster=$value ;;
        node_id) node_id=$value ;;
        data_directory) data=$value ;;
        state_directory) state=$value ;;
        shutdown_check_timeout) shutdown_timeout=$value ;;
        guard) guarded=$value ;;
        watchdog) watchdog=$value ;;
        witness) is_witness=$value ;;
        include | include_if_exists | include_dir) include_conf "$1" "$2" ;;
    esac
}

include_conf() {
    case $value in
        /*) ;;
        *)
            case $1 in
                */*) value=${1%/*}/$value ;;
            esac
            ;;
    esac
    case $name in
        include_dir)
            for file in "$value"/*.conf; do
                [ ! -e "$file" ] || [ -d "$file" ] || read_conf "$file" $(($2 + 1)) || return 1
            done
            ;;
        include_if_exists) [ ! -e "$value" ] || read_conf "$value" $(($2 + 1)) ;;
        *) read_conf "$value" $(($2 + 1)) ;;
    esac
}

# A number without its plus sign and leading zeros, into `number`. The shell would read 060 as octal.
decimal() {
    number=${1#+}
    number=${number#"${number%%[!0]*}"}
}

# A duration as the agent reads it, into `millis`; a bare number counts seconds.
millis_of() {
    strip "$1"
    number=${stripped%%[!0-9]*}
    strip "${stripped#"$number"}"
    decimal "$number"
    case ${number:-x}$stripped in
        x*) return 1 ;;
        *[Mm][Ss]) millis=$number ;;
        *[Mm] | *[Mm][Ii][Nn]) millis=$((number * 60000)) ;;
        *[Hh]) millis=$((number * 3600000)) ;;
        *[Dd]) millis=$((number * 86400000)) ;;
        *) millis=$((number * 1000)) ;;
    esac
}

# Everything the guard needs, or false.
read_settings() {
    cluster='' node_id='' data='' state='' guarded=on watchdog='' is_witness='' shutdown_timeout=60
    byte_order_mark=`printf '\357\273\277'`
    [ -n "$1" ] && read_conf "$1" 0 || return 1
    decimal "$node_id"
    node_id=$number
    # a witness has no server that could be guarded
    case $is_witness in
        [Tt][Rr][Uu][Ee] | [Oo][Nn] | [Yy][Ee][Ss] | 1 | [Tt] | [Yy]) guarded=off ;;
    esac
    case $guarded in
        '') guarded=on ;;
        [Ff][Aa][Ll][Ss][Ee] | [Oo][Ff][Ff] | [Nn][Oo] | 0 | [Ff] | [Nn]) guarded=off ;;
    esac
    [ -n "$cluster" ] && [ -n "$node_id" ] && [ -n "$data" ] && millis_of "${shutdown_timeout:-60}" || return 1
    shutdown_millis=$millis
    state=${state:-/var/lib/pgbaton/$cluster-$node_id}
}

# shellcheck shell=bash
# Reads the shards in .ci/shards, and records the commit on which each one passed. Source it after toolchain.sh.

readonly shard_table=${repository:?}/.ci/shards
readonly results=$repository/target/verify

shard_names() {
    awk '!/^#/ { print $1 }' "$shard_table"
}

require_shard() {
    grep -qxF -- "$1" <<<"$(shard_names)" || refuse "unknown shard '$1'. The shards are: $(shard_names | xargs)"
}

# Prints a shard's JUnit tag expression. It excludes the earlier shards, so that every test belongs to one shard.
shard_tags() {
    local name tags=$1
    for name in $(shard_names); do
        [ "$name" != "$1" ] || break
        tags+=" & !$name"
    done
    printf '%s\n' "$tags"
}

# Prints the test classes whose source matches the regular expression $1.
test_classes() {
    grep -rlE --include='*Test.java' "$1" "$repository"/{,libs/,testing/}*/src/test/java |
        sed 's,.*/src/test/java/,,; s,\.java$,,; s,/,.,g' | sort
}

# Prints the current commit, or nothing if the working tree differs from it or is not a Git repository.
clean_commit() {
    local changes
    if changes=$(git -C "$repository" status --porcelain 2>/dev/null) && [ -z "$changes" ]; then
        git -C "$repository" rev-parse HEAD
    fi
}

require_long_run() {
    local commit name missing=()
    commit=$(clean_commit)
    [ -n "$commit" ] || refuse "The working tree has uncommitted changes. Run git status to list them."
    for name in $(shard_names); do
        grep -qsx "$commit" "$results/$name/passed" || missing+=("$name")
    done
    [ ${#missing[@]} -eq 0 ] ||
        refuse "These shards have not passed on this commit without skips: ${missing[*]}. Run ./verify --long."
}

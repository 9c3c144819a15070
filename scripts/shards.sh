# shellcheck shell=bash
# Reads the shards in .ci/shards. Source it after toolchain.sh.

readonly shard_table=${repository:?}/.ci/shards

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

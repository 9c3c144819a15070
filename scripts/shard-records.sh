# shellcheck shell=bash
# Records the sources on which each shard has passed. Source it after shards.sh.
#
# A record is the file .verify/SHARD/FINGERPRINT, which contains the time of the pass. The fingerprint covers every
# file that Git does not ignore, committed or not, except for the pages and screenshots that the shard does not read.

readonly records=${repository:?}/.verify

# Prints a digest and the name of every source file, and the name of every executable one again.
# Prints nothing outside a Git checkout.
list_sources() (
    cd "$repository" || exit
    [ -e .git ] || exit 0
    files=()
    while IFS= read -r -d '' file; do
        [[ -f $file && $file != docs/images/* ]] || continue
        files+=("$file")
        [ ! -x "$file" ] || printf 'executable %q\n' "$file"
    done < <(git ls-files -z --cached --others --exclude-standard | LC_ALL=C sort -zu)
    [ ${#files[@]} -eq 0 ] || printf '%s\0' "${files[@]}" | xargs -0 sha256sum --
)

# Prints "SHARD PAGE" for each string in test code that ends with the file name of a page. SHARD is each tag of the
# test class, or * for a helper class, which any shard can use.
list_page_readers() {
    local file readers shard page='[[:alnum:]_-]+\.md"'
    while read -r file; do
        readers='*'
        [[ $file != *Test.java ]] || readers=$(sed -n 's/^ *@Tag("\(.*\)")$/\1/p' "$file")
        while read -r shard; do
            grep -oE "$page" "$file" | sed "s/^/$shard /; s/\"\$//"
        done <<<"$readers"
    done < <(grep -rlsE --include='*.java' "$page" "$repository"/{,libs/}*/src/test "$repository"/testing/*/src)
}

# Sets `sources` and `page_readers`, from which the fingerprints are computed.
read_sources() {
    sources=$(list_sources)
    page_readers=$(list_page_readers)
}

# The unit tests check the commands and settings that every page mentions, so all pages belong to that shard.
fingerprint_of() {
    awk -v shard="$1" '
        NR == FNR { if ($1 == shard || $1 == "*") read[$2]; next }
        { name = $NF; sub(".*/", "", name) }
        shard == "unit" || name !~ /\.md$/ || name in read
    ' <(printf '%s\n' "$page_readers") - <<<"$sources" | sha256sum | cut -d' ' -f1
}

record_of() {
    printf '%s\n' "$records/$1/$(fingerprint_of "$1")"
}

has_passed() {
    [ -s "$(record_of "$1")" ]
}

# Records a pass on the sources that read_sources last found, unless the shard's sources have changed since.
record_pass() {
    local record
    [ -n "$sources" ] || return 0
    record=$(record_of "$1")
    if [ "$record" != "$(read_sources && record_of "$1")" ]; then
        say "The sources changed during this run, so the pass of $1 is not recorded."
        return
    fi
    mkdir -p "${record%/*}"
    date -u '+%F %R UTC' >"$record"
}

forget_pass() {
    rm -f "$(record_of "$1")"
}

# Prints the shards that have not passed on the sources that read_sources last found.
pending_shards() {
    local name
    for name in $(shard_names); do
        has_passed "$name" || printf '%s\n' "$name"
    done
}

print_status() {
    local name state passed=0 total=0
    read_sources
    [ -n "$sources" ] || refuse "Results are recorded only in a Git checkout, and Git lists no files in $repository."
    for name in $(shard_names); do
        total=$((total + 1))
        state='not passed'
        if has_passed "$name"; then
            passed=$((passed + 1))
            state="passed on $(<"$(record_of "$name")")"
        fi
        printf '%-18s %s\n' "$name" "$state"
    done
    printf '\n%d of %d shards have passed on these sources.\n' "$passed" "$total"
}

require_long_run() {
    local changes pending
    changes=$(git -C "$repository" status --porcelain) || refuse "A release requires a Git checkout."
    [ -z "$changes" ] || refuse "The working tree has uncommitted changes. Run git status to list them."
    read_sources
    pending=$(pending_shards | xargs)
    [ -z "$pending" ] ||
        refuse "These shards have not passed on these sources without skips: $pending. Run ./verify --long."
}

# Runs one microservice and writes down how it ended: sh launch.sh session|alone FOLDER PROGRAM [ARGUMENT...]
# Stays beside it, so that the exit code is known also when nobody of AION was there to see it.
folder=$2
# The program gets a pipe, as in a pod: `echo >/dev/stderr` opens the output again, which would empty a file. The copier
# ignores signals and ends with the last writer. After a failed write, as on a full disk, it starts again, so that the program
# gets no SIGPIPE. Its environment is empty, so that nothing takes it for the microservice.
trap '' HUP INT TERM
command -p rm -f "$folder/pipe"
if command -p mkfifo "$folder/pipe" 2>/dev/null; then
    # Descriptor 3 keeps the other two from blocking while they open.
    exec 3<>"$folder/pipe" 4<"$folder/pipe" 5>"$folder/pipe" 3>&-
    (
        PATH=/usr/bin:/bin:$PATH
        cd / && exec env -i "PATH=$PATH" sh -c 'until cat; do case $? in 126 | 127) exit ;; esac; done'
    ) <&4 4<&- 5>&- 2>/dev/null &
    # Node.js does not wait for a full pipe, and drops its backlog at process.exit(). So the pipe gets 1 MiB (1031 is
    # F_SETPIPE_SZ). Eight temporary pipes come first, so that this never uses up the user's allowance for pipes.
    command -p env -i perl -e 'pipe($r[$_], $w[$_]) && fcntl $w[$_], 1031, 1 << 20 for 1 .. 8; fcntl STDOUT, 1031, 1 << 20' >&5 2>/dev/null
    exec >&5 2>&5 4<&- 5>&-
    command -p rm -f "$folder/pipe"
fi
# Caught, not ignored: what is ignored would be ignored by the microservice too. Without a session of its own (no setsid
# here) that is wanted of what a terminal sends.
# PIPE: the shell reports a killed program on standard error, and the copier may have been killed together with the program.
trap : HUP INT TERM PIPE
[ "$1" = session ] || trap '' HUP INT
shift 2

# why PROGRAM [ARGUMENT...]: what is wrong with a script that is there and can't be run. The system says "not found" of it,
# or a shell reads what was written for another program.
why() {
    if [ -n "${not_found_at:-}" ] && [ ! -e "$1" ]; then
        echo "AION: the program is in none of these places: $not_found_at"
        return
    fi
    if [ "${1##*/}" = "$1" ] && ! command -v -- "$1" >/dev/null; then
        echo "AION: $1 is in no folder of PATH. For a file beside services.yml write ./$1"
        return
    fi
    if [ -d "$program" ]; then
        echo "AION: $1 is a folder, not a program"
        return
    fi
    case ${1##*/} in
        sh | ash | bash | dash | ksh | zsh)
            shift
            while [ $# -gt 0 ] && [ ! -f "$1" ]; do shift; done
            script=${1:-}
            ;;
        *) script=$program ;;
    esac
    [ -f "$script" ] && [ -r "$script" ] || return 0
    IFS= read -r first <"$script"
    interpreter=${first#"#!"}
    interpreter=${interpreter#"${interpreter%%[! ]*}"}
    case $first in
        "#!"*"$return") printf 'AION: the interpreter "%s\\r" is missing: ' "${interpreter%"$return"}" ;;
        *"$return") printf 'AION: ' ;;
        "$mark#!"*)
            echo "AION: $script begins with a byte order mark, which hides its first line from the system." \
                "To remove it: sed -i '1s/^[^#]*//' $script"
            ;;
        "#!"*)
            [ -e "${interpreter%% *}" ] ||
                echo "AION: the interpreter ${interpreter%% *} is missing, which the first line of $script names"
            ;;
    esac
    case $first in
        *"$return") printf "%s has Windows line ends. To remove them: sed -i 's/\\\\r\$//' %s\n" "$script" "$script" ;;
    esac
}
return=$(printf '\r')
mark=$(printf '\357\273\277')

(
    # Own process and its start time, before it becomes the program: read, because $$ is the parent's here.
    read -r pid name state parent group session tty foreground flags minor cminor major cmajor user system cuser \
        csystem priority nice threads timer start rest </proc/self/stat
    echo "$pid $start" >"$folder/pid"
    exec "$@"
)
ended=$?
# As the system looks for it: a name without a folder is that of a program on the PATH.
program=$(command -v -- "$1") || program=$1
if [ "$ended" != 0 ]; then
    [ "$ended" -ge 128 ] || why "$@"
elif [ -f "$program" ] && [ ! -s "$program" ]; then
    # A shell takes it for a script without a line. A copy that was broken off, or a full disk, leaves such a file.
    echo "AION: $1 is empty"
fi
echo "$ended" >"$folder/exit"

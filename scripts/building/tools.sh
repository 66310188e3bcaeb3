# shellcheck shell=bash
# Provides Maven and a JDK if the machine has none. Downloads are verified by hash and kept in the project's folder.
# Source it after common.sh, together with install.sh, which installs distribution packages.

tools=$project/.run/tools

maven_version=3.9.16
maven_hash=831a8591fe20c8243b1dbe7d71e3244f31d1665b0804b2e825e38cbbe5ce0cafb8338851f90780735568773e0a6cd07bbec107cda0b896b008b861075358b6f6
# AION_MAVEN_URL and AION_JDK_URL override the download URLs, for machines that use a mirror.
maven_url=${AION_MAVEN_URL:-https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$maven_version/apache-maven-$maven_version-bin.tar.gz}

jdk_package=openjdk-25-jdk-headless
jdk_version=25.0.5+8
jdk_url=https://github.com/adoptium/temurin25-binaries/releases/download/jdk-${jdk_version/+/%2B}
# Also check the word size, because a 32-bit system may run a 64-bit kernel, and uname reports the kernel's architecture.
case $(uname -s)-$(uname -m)-$(getconf LONG_BIT 2>/dev/null || echo 64) in
  Linux-x86_64-64)
    jdk_url=${AION_JDK_URL:-$jdk_url/OpenJDK25U-jdk_x64_linux_hotspot_${jdk_version/+/_}.tar.gz}
    jdk_hash=68982529869257d0ee6b824ec5aa270ff8b118bb438670da0b97ebdab178d7fb
    ;;
  Linux-aarch64-64)
    jdk_url=${AION_JDK_URL:-$jdk_url/OpenJDK25U-jdk_aarch64_linux_hotspot_${jdk_version/+/_}.tar.gz}
    jdk_hash=bb5b2ded252f21c6090cf780b0a408ad0d83bbb557e702955643557f13231880
    ;;
  *) jdk_url='' jdk_hash='' ;;
esac

# maven_program: prints the path of the downloaded Maven, or else that of the system's Maven if it is new enough. The protobuf plugin needs
# Maven 3.8, and Ubuntu 22.04 has only 3.6.
maven_program() {
  [ ! -x "$tools/maven/bin/mvn" ] || { echo "$tools/maven/bin/mvn" && return; }
  [[ ! $(mvn --version 2>/dev/null) =~ Apache\ Maven\ 3\.[0-7]\. ]] && command -v mvn
}

# need_tools [page]: ensures that a JDK and Maven are available. With `page`, also ensures Node.js for building the web UI, and offers
# Python for the built-in connectors in the same prompt. Distribution packages are preferred, because they receive updates.
need_tools() {
  local packages=() why=''
  if ! has_jdk; then
    if [ -n "$(apt-cache madison "$jdk_package" 2>/dev/null)" ]; then
      packages+=("$jdk_package")
    elif ! command -v curl wget >/dev/null; then
      # The JDK must be downloaded instead, which needs curl or wget.
      packages+=(curl)
    fi
  fi
  if [ "${1:-}" = page ]; then
    [ "${AION_WEB_PAGE:-}" = no ] || command -v npm >/dev/null || packages+=(nodejs npm)
    has_venv || packages+=(python3-venv)
  fi
  # If install_packages fails, it stores the reason in `why`.
  [ ${#packages[@]} -eq 0 ] || install_packages "${packages[*]}" || say "  $why"
  has_jdk || { confirm_jdk_download && fetch_jdk; } || "$project/scripts/jdk" >/dev/null || exit 1
  # Download Maven without asking, as the Maven Wrapper does.
  maven_program >/dev/null || { [ "${AION_INSTALL:-}" != no ] && fetch_maven; } ||
    fail "Maven 3.8 or newer is needed to build AION, but it is not on the PATH. To install it:" \
      "  sudo apt-get install maven        (Ubuntu 22.04 has an older one: sdk install maven)"
  [ "${1:-}" != page ] || [ "${AION_WEB_PAGE:-}" = no ] || "$project/scripts/page" --possible ||
    fail "Node.js 18 or newer is needed to build the web page and the screens:" "  sudo apt-get install nodejs npm" \
      "To build AION without them, set AION_WEB_PAGE=no."
}

# Debian's Python has the venv module, but can't install pip into an environment without the python3-venv package.
has_venv() { python3 -c 'import ensurepip' 2>/dev/null; }

# offer_venv: offers to install python3-venv if it is missing. If the user declines, a microservice that needs it reports the error later.
offer_venv() {
  local why=''
  has_venv || install_packages python3-venv || say "  $why"
}

has_jdk() { "$project/scripts/jdk" >/dev/null 2>&1; }

# confirm_jdk_download: succeeds if a JDK may be downloaded. Asks in a terminal, unless AION_INSTALL is yes or no.
confirm_jdk_download() {
  local answer=''
  [ -n "$jdk_url" ] && [ "${AION_INSTALL:-}" != no ] || return 1
  [ "${AION_INSTALL:-}" != yes ] && [ -t 0 ] && [ "$tty" = yes ] || return 0
  read -r -p "AION is built with a JDK ${jdk_version%%.*} (140 MB). Fetch it into ${tools#"$PWD"/}, for this project only? [Y/n] " answer || return 1
  case $answer in '' | [Yy]*) ;; *) return 1 ;; esac
}

fetch_jdk() { fetch "JDK $jdk_version" "$jdk_url" sha256sum "$jdk_hash" "$tools/jdk"; }
fetch_maven() { fetch "Maven $maven_version" "$maven_url" sha512sum "$maven_hash" "$tools/maven"; }

# fetch NAME URL HASH_PROGRAM HASH FOLDER: downloads an archive, verifies its hash, and unpacks it into FOLDER.
fetch() {
  local log=$project/.run/log/tools.log
  mkdir -p "$tools" "$(dirname "$log")"
  step "$1 from ${2%%\?*}" "$log" fetch_archive "${@:2}"
}
fetch_archive() { # URL HASH_PROGRAM HASH FOLDER
  local archive=$4.tar.gz
  rm -rf "$4" "$4.new" "$archive"
  download "$1" "$archive" || { echo "Could not download $1."; return 1; }
  if [ "$("$2" <"$archive" | cut -d' ' -f1)" != "$3" ]; then
    rm -f "$archive"
    echo "The download from $1 has a wrong checksum, and was deleted."
    return 1
  fi
  mkdir "$4.new" && tar -xzf "$archive" -C "$4.new" --strip-components=1 && mv "$4.new" "$4" && rm -f "$archive"
}
download() { # URL FILE
  if command -v curl >/dev/null; then
    curl -fsSL --retry 2 -o "$2" "$1"
  elif command -v wget >/dev/null; then
    wget -q -O "$2" "$1"
  elif has_jdk; then
    "$("$project/scripts/jdk")/bin/java" "$project/scripts/building/Download.java" "$1" "$2"
  else
    echo "Neither curl nor wget is installed: sudo apt-get install curl"
    return 1
  fi
}

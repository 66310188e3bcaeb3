# shellcheck shell=bash
# Builds the Java runtime that is bundled with a package. Sourced by scripts/package.
# That script sets `processor` to the package's architecture, and `host_processor` to this machine's (amd64 or arm64).

# all_modules: lists all JDK modules. Microservices use this Java too, and a missing module can silently change results: without
# jdk.localedata, the German "12,5" is parsed as 125. Only jlink and jpackage are excluded, because a JDK without *.jmod files can't link
# them.
all_modules() {
  if [ -n "$jmods" ]; then basename -s .jmod "$jmods"/*.jmod; else "$jdk/bin/java" --list-modules; fi |
    cut -d@ -f1 | grep -vx 'jdk\.\(jlink\|jpackage\)' | paste -sd,
}

# find_jmods: when building for another architecture, sets `jmods` to a folder of its JDK modules, which are downloaded if necessary.
find_jmods() {
  [ -z "$jmods" ] || [ -f "$jmods/java.base.jmod" ] || fail "There is no java.base.jmod in '$jmods' (--jmods, JMODS=)."
  [ -z "$jmods" ] && [ "$processor" != "$host_processor" ] || return 0
  # shellcheck source=SCRIPTDIR/../scripts/building/tools.sh
  . "$here/building/tools.sh"
  local architecture=x64 url
  [ "$processor" = amd64 ] || architecture=aarch64
  jmods=$tools/jmods-$processor-$jdk_version
  [ ! -f "$jmods/java.base.jmod" ] || return 0
  url=${AION_JMODS_URL:-https://github.com/adoptium/temurin25-binaries/releases/download/jdk-${jdk_version/+/%2B}/OpenJDK25U-jmods_${architecture}_linux_hotspot_${jdk_version/+/_}.tar.gz}
  fetch_jmods "$url" || fail "Could not download the JDK 25 modules for $platform from $url. They are needed to build the Java runtime." "Do one of the following:" \
      "  make package on a machine with that processor" \
      "  make package PLATFORM=$platform JMODS=folder    with the *.jmod files of a JDK 25 for linux/$processor" \
      "    (Debian 13: apt-get download openjdk-25-jdk-headless:$processor, and dpkg-deb -x; such a package needs Debian 13 as well)"
}

# find_jlink: sets `jdk` to a JDK of the same major version as the modules, because jlink rejects modules of other major versions.
find_jlink() {
  # shellcheck source=SCRIPTDIR/../scripts/building/tools.sh
  . "$here/building/tools.sh"
  ! grep -q "^JAVA_VERSION=\"${jdk_version%%.*}\b" "$jdk/release" || return 0
  jdk=$tools/jdk
  grep -qs "^JAVA_VERSION=\"${jdk_version%%.*}\b" "$jdk/release" || fetch "JDK $jdk_version" "$jdk_url" sha256sum "$jdk_hash" "$jdk" ||
    fail "Building the Java runtime for $platform needs a JDK ${jdk_version%%.*}, but none was found." "Specify one with: JAVA_HOME=folder make package ..."
}

# Downloads the modules, and verifies them against the hash that Adoptium publishes next to the file.
fetch_jmods() { # URL
  local hash
  hash=$(curl -fsSL --retry 2 "$1.sha256.txt" 2>>"$log" | cut -d' ' -f1)
  [ ${#hash} -eq 64 ] && fetch "Modules of JDK $jdk_version for $platform" "$1" sha256sum "$hash" "$jmods"
}

make_java() { # FOLDER
  # Leave the runtime uncompressed: it starts faster, and the enclosing archive compresses it better.
  "$jdk/bin/jlink" ${jmods:+--module-path "$jmods"} --add-modules "$(all_modules)" --strip-java-debug-attributes --no-man-pages \
    --no-header-files --exclude-files '**.debuginfo' --compress zip-0 --output "$1"
  # Only the runtime itself can create its class data archives. For another architecture, that happens at installation.
  [ "$processor" != "$host_processor" ] || "$project/package/share-classes" "$1"
}

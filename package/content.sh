# shellcheck shell=bash
# Assembles the package's directory layout, on which scripts/lib/programs.sh and scripts/aionctl rely. Sourced by scripts/package.

fill_package() { # FOLDER: copies the package's files into FOLDER, which already contains the Java runtime
  local root=$1 example=examples/host-watch language
  mkdir -p "$root"/{bin,scripts/lib,lib,clients,"$example/Runtime/host-watch",share/{man/man1,completions}}
  cp "$project/LICENSE" "$root/"
  echo "AION $version $platform" >"$root/VERSION"
  mkdir "$root/config"
  cp -R "$project"/config/{java,rabbitmq,redis} "$root/config/"
  cp "$here"/{run,servers,sandbox,aionctl,jdk} "$project/package"/{launcher,service,output,own-home,restore,share-classes} "$root/scripts/"
  cp "$here"/lib/*.sh "$root/scripts/lib/"
  cp "$project/package/aion" "$root/bin/"
  ln -s ../scripts/aionctl "$root/bin/aionctl"

  unpack_all_in_one "$jdk/bin/java"
  cp -R "$(dirname "$all_in_one")" "$root/lib/all-in-one"
  cp "$store_program" "$root/lib/embedded-store.jar"
  cp "$project/aionctl/target/aionctl.jar" "$root/lib/"
  cp "$project/package/nothing.yml" "$root/examples/"
  cp "$project/$example/services.yml" "$root/$example/"
  cp "$project/$example/target/runtime/host-watch.jar" "$root/$example/Runtime/host-watch/"
  example_files | tar -c -h -C "$project" --null -T - | tar -x -C "$root"
  # `aionctl new service --template` also needs some of the examples' tests.
  (cd "$project" && sed -n 's|^\(examples/[^ ]*\) .*|\1|p' aionctl/src/main/resources/io/aion/ctl/new/*/files | xargs cp --parents -t "$root")
  # The built-in connectors without their tests, and the Python client that they use.
  tar -c -C "$project" --exclude={__pycache__,'.*','test*',conftest.py,Dockerfile,image,lock,README.md} microservices | tar -x -C "$root"
  tar -c -C "$project/clients/python/src" --exclude=__pycache__ aion | tar -x -C "$root/microservices"
  PLATFORM=$platform "$project/microservices/run" --package-wheels "$root/microservices/wheels"
  for language in python go node web java; do
    [ ! -f "$project/clients/dist/$language/VERSION" ] || cp -R "$project/clients/dist/$language" "$root/clients/"
  done

  "$jdk/bin/java" -jar "$root/lib/aionctl.jar" completion >"$root/share/completions/aionctl"
  sed "s/@VERSION@/$version/" "$project/package/aion.1" >"$root/share/man/man1/aion.1"
  aionctl_man_page >"$root/share/man/man1/aionctl.1"
  "$here/notices" "$root" all-in-one aionctl embedded-store "$example"
  # Normalize permissions and timestamps, so that the package is reproducible.
  chmod -R u=rwX,go=rX "$root"
  find "$root" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
}

# example_files: lists the files of all examples except host-watch, without tests. It uses Git's list if possible, which excludes the models
# and databases that a run leaves behind.
example_files() (
  cd "$project" || exit
  { git ls-files -z --error-unmatch examples 2>/dev/null || find examples ! -type d -print0; } |
    grep -zvE '^examples/host-watch/|/(tests|e2e|__pycache__)/|/\.'
)

# aionctl_man_page: prints aionctl's man page, built from the generated command reference in docs/reference/aionctl.md.
aionctl_man_page() {
  sed "s/@VERSION@/$version/" "$project/package/aionctl.1"
  # Escape what is special in roff: backslashes, and a dot or quote at the start of a line.
  awk '
    /^<!-- generated: commands/ { on = 1; next }
    /^<!-- end/ { on = 0 }
    !on { next }
    /^### / { print ".SS " substr($0, 5); next }
    /^```text/ { text = 1; print ".nf"; next }
    /^```/ { text = 0; print ".fi"; next }
    text { gsub(/\\/, "\\e"); gsub(/-/, "\\-"); if (/^[.\x27]/) $0 = "\\&" $0; print }
  ' "$project/docs/reference/aionctl.md"
}

make_tar() { # FILE: packs $work/$name reproducibly into FILE
  (cd "$work" && find "$name" | LC_ALL=C sort >names)
  tar -C "$work" --format=gnu --owner=0 --group=0 --numeric-owner --no-recursion -cf - -T "$work/names" | gzip -n >"$1.new"
  mv "$1.new" "$1"
}

megabytes() { echo $(($(wc -c <"$1") / 1000000)); }

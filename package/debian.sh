# shellcheck shell=bash
# Builds the Debian package: the archive's content in /usr/lib/aion, plus a systemd service and its user. Sourced by scripts/package.

debian_name() { echo "aion_$(debian_version)_$processor.deb"; }

# Prints a version in which 0.2.0-SNAPSHOT sorts before 0.2.0 and after all older snapshots.
debian_version() {
  case $version in
    *-SNAPSHOT) echo "${version%-SNAPSHOT}~$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d%H%M)" ;;
    *) echo "$version" ;;
  esac
}

# Prints the minimum glibc version that the bundled Java needs.
min_glibc_version() { grep -aohr 'GLIBC_2\.[0-9]*' "$root/java/lib" "$root/java/bin" | sort -uV | tail -n 1 | sed 's/GLIBC_//'; }

make_deb() { # FILE
  local deb=$work/deb debian_files=$project/package/debian lib=$work/deb/usr/lib
  mkdir -p "$deb"/{DEBIAN,etc/aion,usr/{bin,lib/systemd/system,share/{doc/aion,man/man1,bash-completion/completions}}}
  cp -R "$root" "$lib/aion"
  cp "$project/package"/{aion.service,aion-backup.service,aion-backup.timer} "$lib/systemd/system/"
  cp "$debian_files/aion.properties" "$deb/etc/aion/"
  ln -s ../lib/aion/bin/aion ../lib/aion/bin/aionctl "$deb/usr/bin/"
  mv "$lib/aion/share/completions/aionctl" "$deb/usr/share/bash-completion/completions/"
  gzip -n -9 "$lib"/aion/share/man/man1/*
  mv "$lib"/aion/share/man/man1/* "$deb/usr/share/man/man1/"
  rm -r "$lib/aion/share" "$lib/aion/LICENSE"
  cp "$debian_files/copyright" "$deb/usr/share/doc/aion/"
  ln -s ../../../lib/aion/examples "$deb/usr/share/doc/aion/examples"

  cp "$debian_files"/{prerm,postinst,postrm} "$deb/DEBIAN/"
  echo /etc/aion/aion.properties >"$deb/DEBIAN/conffiles"
  sed -e "s/@VERSION@/$(debian_version)/" -e "s/@PROCESSOR@/$processor/" -e "s/@LIBC@/$(min_glibc_version)/" \
    -e "s/@SIZE@/$(du -sk --apparent-size "$deb/usr" | cut -f1)/" "$debian_files/control" >"$deb/DEBIAN/control"
  chmod -R u=rwX,go=rX "$deb"
  chmod 755 "$deb"/DEBIAN/p*
  find "$deb" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
  # xz would be 7 % smaller, but would take minutes to pack and half a minute to unpack on a small device.
  dpkg-deb --root-owner-group -Zzstd -z9 --build "$deb" "$1"
}

# shellcheck shell=bash
# Tests scripts/lint on a small temporary project, with this project's linters. Sourced by scripts/test.

test_lint_finds_faults_in_new_files_only() {
  local app=$own/project/app languages
  a_project_to_lint
  cd "$own/project" || bad "no project"
  # Creates an older and a new file in each language, with the same kinds of error.
  faulty older
  git add .
  git ls-files -s | awk '{ print $2, $4 }' >config/lint/before
  faulty newer
  git mv app/older.sh app/moved.sh
  printf '<<<<<<< HEAD\none\n=======\nother\n>>>>>>> branch\n' >app/merged.md
  git add app/merged.md

  refused scripts/lint
  languages=$(grep -c ': the findings above' <<<"$output" || true)
  [ "$languages" -eq 4 ] || left_out "$(grep -o '[^ ]*: left out.*' <<<"$output")"
  has "$output" "app/merged.md:1:<<<<<<< HEAD"
  lacks "$output" app/older
  lacks "$output" app/checked-older
  lacks "$output" app/moved.sh
  found_by "Python" "app/newer.py:1:8: F401" "app/newer.py:4: error: Incompatible return value" "app/test_newer.py:1:8: F401" \
    'app/library_newer.py:3: error: Argument 1 to "URLParameters"'
  lacks "$output" "app/test_newer.py:4" # a test needs no types
  found_by "JavaScript" "app/newer.js:1:1: 'missing' is not defined" "app/newer.ts(1,14): error TS2322" "app/checked-newer.js(3,14): error TS2322"
  found_by "Go" "app/newer.go:4:2: self-assignment of n" "app/newer.go:3:6: func newerOne is unused"
  found_by "Shell" "app/newer.sh:2:6: note: Double quote" "app/newer:2:6: note: Double quote"

  rm app/*newer* app/merged.md
  echo 'NAME = "newer"' >"$app/newer.py"
  echo 'console.log("newer");' >"$app/newer.js"
  printf 'package app\n\n// Newer is used elsewhere.\nconst Newer = 1\n' >"$app/newer.go"
  printf '#!/bin/sh\necho newer\n' >"$app/newer"
  scripts/lint >"$own/out" 2>&1 || bad "$(cat "$own/out")"
}

# found_by LANGUAGE FINDING...: asserts that the last `output` contains the findings, unless the language was skipped.
found_by() {
  local finding
  [[ $output != *"$1"*": left out"* ]] || return 0
  for finding in "${@:2}"; do has "$output" "$finding"; done
}

a_project_to_lint() {
  mkdir -p "$own/project/config" "$own/project/.run" "$own/project/app" "$project/.run/lint"
  cp -R "$here" "$own/project/"
  cp -R "$project/config/lint" "$own/project/config/"
  cp "$project/ruff.toml" "$own/project/"
  (cd "$project" && cp --parents microservices/requirements.txt microservices/*/requirements.txt "$own/project/")
  ln -s "$project/.run/lint" "$own/project/.run/lint"
  git -C "$own/project" init -q
  echo .run >"$own/project/.gitignore"
  printf 'module app\n\ngo 1.19\n' >"$app/go.mod"
  echo '{ "compilerOptions": { "strict": true, "allowJs": true, "noEmit": true, "types": [] } }' >"$app/tsconfig.json"
}

faulty() { # NAME
  printf 'import os\n\ndef %s(n: int) -> str:\n    return n\n' "$1" >"$app/$1.py"
  printf 'import os\n\n\ndef test_%s():\n    pass\n' "$1" >"$app/test_$1.py"
  printf 'import pika\n\n%s = pika.URLParameters(5672)\n' "$1" >"$app/library_$1.py"
  printf 'missing("%s");\n' "$1" >"$app/$1.js"
  printf '// @ts-check\n/** @type {number} */\nexport const %s = "text";\n' "$1" >"$app/checked-$1.js"
  printf 'export const %s: number = "text";\n' "$1" >"$app/$1.ts"
  printf 'package app\n\nfunc %sOne(n int) {\n\tn = n\n}\n' "$1" >"$app/$1.go"
  printf '#!/bin/sh\necho $%s\n' "$1" | tee "$app/$1" >"$app/$1.sh"
}

# shellcheck shell=sh
# Functions that print what defines a client's unit. They need places/systemd/dependents.sh.

# Bytes of a file; the rest is cut off.
text_limit=262144

# print_text KEY PATH
print_text() {
  section "$1 $2"
  [ ! -f "$2" ] || head -c "$text_limit" -- "$2"
}

# print_unit_files UNIT
# Prints the sections unit-file and environment-file, each in the order in which systemd reads them.
print_unit_files() {
  for property in FragmentPath DropInPaths; do print_property "$property" "$1"; done | while IFS= read -r file; do
    print_text unit-file "$file"
  done
  systemctl show --property=EnvironmentFiles -- "$1" | sed -n 's/^EnvironmentFiles*=\(.*\) (.*/\1/p' |
    while IFS= read -r pattern; do
      IFS=
      for file in $pattern; do print_text environment-file "$file"; done
    done
}

# print_sources UNIT DIRECTIVE NEEDED_UNIT
# Prints "file PATH" for each file of the unit that has the setting, and "link PATH" for each link that stands for it.
print_sources() {
  needed_pattern=$(printf '%s\n' "$3" | sed 's/[.]/[.]/g')
  print_property FragmentPath,DropInPaths "$1" | while IFS= read -r file; do
    sed -e :a -e '/\\$/{N;s/\\\n/ /;ba' -e '}' -- "$file" |
      grep -qE "^[[:space:]]*$2[[:space:]]*=(.*[[:space:]])?$needed_pattern([[:space:]]|\$)" && echo "file $file"
  done
  [ "$2" = Requires ] || return 0
  for directory in /etc/systemd/system /run/systemd/system /usr/lib/systemd/system; do
    [ ! -L "$directory/$1.requires/$3" ] || echo "link $directory/$1.requires/$3"
  done
}

# print_requirements CLIENT_UNIT MEMBER_UNIT
# Prints a section "requirement MEMBER_UNIT DIRECTIVE UNIT" for each setting by which the client needs that unit.
print_requirements() {
  names_dependents "$(systemctl show --property="${dependent_properties:?}" -- "$2")" || return 0
  for pair in RequiredBy:Requires RequisiteOf:Requisite BoundBy:BindsTo ConsistsOf:PartOf; do
    print_property "${pair%:*}" "$2" | while IFS= read -r direct; do
      [ "$direct" = "$1" ] || print_every_dependent "$direct" | grep -qxF -e "$1" || continue
      section requirement "$2" "${pair#*:}" "$direct"
      print_sources "$direct" "${pair#*:}" "$2"
    done
  done
}

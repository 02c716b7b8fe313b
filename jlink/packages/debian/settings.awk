# Reads the settings file by the rules of systemd's EnvironmentFile, and prints a shell export command for each setting.

# Removes the start of the remaining text if it matches the pattern, and stores it in "taken".
function take(pattern) {
  if (!match(text, "^(" pattern ")")) return 0
  taken = substr(text, 1, RLENGTH)
  text = substr(text, RLENGTH + 1)
  return 1
}

# Reads up to the closing quote. A backslash escapes only the characters that are special in a shell.
function double_quoted(  value) {
  while (text != "" && !take("\"")) {
    if (take("\\\\[\"\\\\$`]")) value = value substr(taken, 2)
    else if (!take("\\\\\n") && take("\\\\|[^\"\\\\]+")) value = value taken
  }
  return value
}

# Reads up to the end of the line, without trailing white space. A backslash escapes any character.
function unquoted(  value) {
  while (!take("[ \t]*[\r\n]") && text != "") {
    if (take("\\\\[^\r\n]")) value = value substr(taken, 2)
    else if (!take("\\\\[\r\n]") && take("[ \t]+|[^ \t\r\n\\\\]+")) value = value taken
  }
  return value
}

# A value consists of any number of quoted parts, followed by unquoted text in which quotes are literal.
function read_value(  value) {
  for (take("[ \t]+"); take("[\"']"); take("[ \t]+")) {
    if (taken == "\"") {
      value = value double_quoted()
    } else {
      if (take("[^']+")) value = value taken
      take("'")
    }
  }
  return value unquoted()
}

{ text = text $0 "\n" }

END {
  while (text != "") {
    if (take("[ \t\r\n]+") || take("[#;][^\r\n]*")) continue
    if (!take("[^=\r\n]*=")) {
      take("[^\r\n]+")
      continue
    }
    name = taken
    sub(/[ \t]*=$/, "", name)
    value = read_value()
    gsub(/'/, "'\"'\"'", value)
    # Settings start with a capital letter. Other names could overwrite the calling script's variables.
    if (name ~ /^[A-Z][A-Za-z0-9_]*$/) print "export " name "='" value "'"
  }
}

# Functions for the programs that read JUnit XML reports, which have one element per line.
function unescape(text) {
  sub(/(&#10;|\]\]>|<\/skipped>).*/, "", text)
  gsub(/&apos;/, "'", text)
  gsub(/&quot;/, "\"", text)
  gsub(/&lt;/, "<", text)
  gsub(/&gt;/, ">", text)
  gsub(/&amp;/, "\\&", text)
  return text
}

function attribute(name) {
  if (!match($0, " " name "=\"[^\"]*\"")) return ""
  return unescape(substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4))
}

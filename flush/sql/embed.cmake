# Write the SQL files as C initializers, which flush/schema.c includes:
#   schema_statements.inc   [SCHEMA_X] = "text", for each statement that follows a comment line "-- SCHEMA_X"
#   schema_steps.inc        [VERSION] = "text", for each to_version_VERSION.sql here and in released/
#   schema_current.inc      "text" of current/schema.sql
#   schema_install.inc      "text" of install.sql
# CMake does it when it configures, and configures again when an SQL file has changed.
set(SQL ${CMAKE_CURRENT_LIST_DIR})
file(GLOB_RECURSE files CONFIGURE_DEPENDS ${SQL}/*.sql)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${files})

# Read a file, and the files that its lines "\ir FILE" include, as psql does: relative to the file's folder.
function(read_sql OUT_VAR FILE)
  get_filename_component(folder ${FILE} DIRECTORY)
  file(READ ${FILE} text)
  while(text MATCHES "\n\\\\ir ([^\n]+)")
    set(line "${CMAKE_MATCH_0}")
    read_sql(included ${folder}/${CMAKE_MATCH_1})
    string(REPLACE "${line}" "\n${included}" text "${text}")
  endwhile()
  set(${OUT_VAR} "${text}" PARENT_SCOPE)
endfunction()

# Make each line a C string. Leave out empty lines, and comments that begin in the first column, except in
# the first line of all; comments within a statement are indented, and stay.
function(c_strings OUT_VAR TEXT)
  string(REGEX REPLACE "\n--[^\n]*" "" TEXT "${TEXT}")
  string(REGEX REPLACE "\n\n+" "\n" TEXT "${TEXT}")
  string(REPLACE "\\" "\\\\" TEXT "${TEXT}")
  string(REPLACE "\"" "\\\"" TEXT "${TEXT}")
  string(REGEX REPLACE "([^\n]+)\n" "    \"\\1\\\\n\"\n" TEXT "${TEXT}")
  set(${OUT_VAR} "${TEXT}" PARENT_SCOPE)
endfunction()

set(text "")
file(GLOB files ${SQL}/statements/*.sql)
foreach(file ${files})
  file(READ ${file} statements)
  string(APPEND text "\n${statements}")
endforeach()
string(REGEX REPLACE "\n-- (SCHEMA_[A-Z_]+)\n" "\n#\\1\n" text "${text}")
c_strings(text "\n${text}")
string(REGEX REPLACE "    \"#(SCHEMA_[A-Z_]+)\\\\n\"" "[\\1] =" text "${text}")
string(REGEX REPLACE ";\\\\n\"\n(\\[|$)" "\",\n\\1" text "${text}") # a statement's end
file(CONFIGURE OUTPUT schema_statements.inc CONTENT "${text}" @ONLY)

set(all "")
file(GLOB files RELATIVE ${SQL} ${SQL}/released/to_version_*.sql ${SQL}/to_version_*.sql)
foreach(file ${files})
  string(REGEX MATCH "[0-9]+" version ${file})
  read_sql(text ${SQL}/${file})
  c_strings(text "${text}")
  string(APPEND all "[${version}] =\n${text},\n")
endforeach()
file(CONFIGURE OUTPUT schema_steps.inc CONTENT "${all}" @ONLY)

read_sql(text ${SQL}/current/schema.sql)
c_strings(text "${text}")
file(CONFIGURE OUTPUT schema_current.inc CONTENT "${text}" @ONLY)

read_sql(text ${SQL}/install.sql)
c_strings(text "${text}")
file(CONFIGURE OUTPUT schema_install.inc CONTENT "${text}" @ONLY)

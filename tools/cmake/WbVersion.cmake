# wb_version.h in the build folder, with what --version prints. Each build runs this file as a script, which
# writes the header only if the commit has changed. Only the files that print the version include it.
if(NOT CMAKE_SCRIPT_MODE_FILE)
  set(script ${CMAKE_COMMAND} -DVERSION=${PROJECT_VERSION} -DSOURCE=${CMAKE_SOURCE_DIR}
             -DHEADER=${CMAKE_BINARY_DIR}/wb_version.h -P ${CMAKE_CURRENT_LIST_FILE})
  execute_process(COMMAND ${script} COMMAND_ERROR_IS_FATAL ANY) # tools/lint needs it before a build
  add_custom_target(wb_version COMMAND ${script} BYPRODUCTS ${CMAKE_BINARY_DIR}/wb_version.h
                    COMMENT "Looking up the commit" VERBATIM)
  return()
endif()

set(commit "$Format:%H$") # git archive fills it in: see .gitattributes
if(EXISTS ${SOURCE}/.git) # else git would find the repository of a folder above
  execute_process(COMMAND git -C ${SOURCE} rev-parse HEAD OUTPUT_VARIABLE commit ERROR_QUIET)
  execute_process(COMMAND git -C ${SOURCE} --no-optional-locks status --porcelain --untracked-files=no
                  OUTPUT_VARIABLE changes ERROR_QUIET)
endif()
set(text ${VERSION})
if(commit MATCHES "^[0-9a-f]+")
  string(SUBSTRING ${commit} 0 7 commit)
  if(changes)
    string(APPEND commit ", modified")
  endif()
  string(APPEND text " (commit ${commit})")
endif()
file(CONFIGURE OUTPUT ${HEADER} CONTENT "#define WB_VERSION_TEXT \"${text}\"\n")

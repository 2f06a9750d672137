# The Debian packages, by CPack.
if(NOT WB_RAFT_STATIC)
  message(FATAL_ERROR "Packages need libraft.a and liblz4, to run without backports: run tools/install-deps.")
endif()

# The time of the commit is in the version, so that apt takes a later commit for an upgrade.
execute_process(COMMAND git log -1 --format=%ct WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
                OUTPUT_VARIABLE commit_time OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(commit_time)
  set(ENV{SOURCE_DATE_EPOCH} ${commit_time})
endif()
string(TIMESTAMP CPACK_PACKAGE_VERSION "${PROJECT_VERSION}+%Y%m%d.%H%M%S" UTC)
string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)

set(CPACK_PACKAGE_CONTACT "Local build <nobody@wbcache.invalid>")
if(DEFINED ENV{DEBFULLNAME} AND DEFINED ENV{DEBEMAIL})
  set(CPACK_PACKAGE_CONTACT "$ENV{DEBFULLNAME} <$ENV{DEBEMAIL}>")
endif()
set(here ${CMAKE_CURRENT_BINARY_DIR})
configure_file(changelog.in changelog)
execute_process(COMMAND gzip -9nf ${here}/changelog COMMAND_ERROR_IS_FATAL ANY)

set(CPACK_GENERATOR DEB)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_SET_DESTDIR ON)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "")
set(CPACK_DEB_COMPONENT_INSTALL ON)
# A rule with ALL_COMPONENTS would add the empty component "Unspecified".
set(CPACK_COMPONENTS_ALL server client library development doc)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SOURCE wbcache)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_GENERATE_SHLIBS ON)
set(CPACK_DEBIAN_PACKAGE_GENERATE_SHLIBS_POLICY ">=")
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)

# wb_package(COMPONENT NAME SECTION SUMMARY CONTENT): its control files are in the folder COMPONENT.
macro(wb_package COMPONENT NAME SECTION SUMMARY CONTENT)
  string(TOUPPER CPACK_DEBIAN_${COMPONENT} prefix)
  set(${prefix}_PACKAGE_NAME ${NAME})
  set(${prefix}_PACKAGE_SECTION ${SECTION})
  set(${prefix}_DESCRIPTION "replicated write-behind cache for PostgreSQL (${SUMMARY})
wbcache acknowledges a write once a quorum of its nodes has it on disk.
PostgreSQL gets it a moment later, in coalesced batches.

This package has ${CONTENT}.")
  file(GLOB ${prefix}_PACKAGE_CONTROL_EXTRA ${COMPONENT}/*)
  install(FILES copyright ${here}/changelog.gz DESTINATION share/doc/${NAME} COMPONENT ${COMPONENT})
endmacro()

wb_package(server wbcache-server database server "wbnode, its systemd service, and wbdev")
wb_package(client wbcache-client database "command line" "wbclient and the benchmark wbbench")
wb_package(library libwbcache0 libs "client library" "the shared C library")
wb_package(development libwbcache-dev libdevel "development files" "the header and the static library")
wb_package(doc wbcache-doc doc documentation "the manual, alert rules and a dashboard")
set(same "(= ${CPACK_PACKAGE_VERSION})")
set(CPACK_DEBIAN_SERVER_PACKAGE_DEPENDS "adduser, wbcache-doc ${same}")
set(CPACK_DEBIAN_SERVER_PACKAGE_RECOMMENDS wbcache-client)
set(CPACK_DEBIAN_SERVER_PACKAGE_SUGGESTS postgresql)
set(CPACK_DEBIAN_CLIENT_PACKAGE_RECOMMENDS wbcache-doc)
set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_DEPENDS "libwbcache0 ${same}")
set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_RECOMMENDS "libprotobuf-c-dev, libssl-dev, libxxhash-dev")
set(CPACK_DEBIAN_DOC_PACKAGE_ARCHITECTURE all)

# Templates, which postinst copies. If they were conffiles, dpkg would offer to overwrite a node's id and
# secrets with them.
install(FILES ../wbnode.conf ../wbnode.env DESTINATION share/wbcache COMPONENT server)
install(DIRECTORY DESTINATION /etc/wbcache COMPONENT server)
install(FILES /usr/share/doc/libraft-dev/copyright RENAME copyright.libraft
        DESTINATION share/doc/wbcache-server COMPONENT server)
install(FILES lintian-overrides RENAME libwbcache0 DESTINATION share/lintian/overrides COMPONENT library)
# CPack strips neither archives nor the compiler's comment.
foreach(component server client library development)
  install(CODE [[
    set(files ${CMAKE_INSTALL_MANIFEST_FILES})
    list(FILTER files INCLUDE REGEX "bin/|[.]a$|[.]so[.]0[.]")
    list(TRANSFORM files PREPEND "$ENV{DESTDIR}")
    execute_process(COMMAND strip --strip-debug --remove-section=.comment ${files} COMMAND_ERROR_IS_FATAL ANY)
    ]] COMPONENT ${component})
endforeach()
include(CPack)

# What is installed beside the programs and the library. Each COMPONENT is a package.
option(WB_PACKAGE "Install as Debian packages do, also into /etc; see tools/package/build" OFF)
if(WB_PACKAGE)
  install(CODE [[
    if("$ENV{DESTDIR}" STREQUAL "")
      message(FATAL_ERROR "This build would overwrite /etc/wbcache: use its packages, or the preset install.")
    endif()
    ]] COMPONENT server)
endif()

find_program(PYTHON3 python3 HINTS /usr/bin REQUIRED)
set(out ${CMAKE_CURRENT_BINARY_DIR}/manuals)
file(GLOB generator manuals/*)
add_custom_command(
  OUTPUT ${out}/stamp
  COMMAND ${PYTHON3} -B ${CMAKE_CURRENT_SOURCE_DIR}/manuals/generate.py ${CMAKE_BINARY_DIR} ${out}
  COMMAND ${CMAKE_COMMAND} -E touch ${out}/stamp
  DEPENDS wbnode wbclient wbbench wbdev ${generator}
          ../../node/wbnode.conf.example ../../rpc/client/wbcache.h ../../docs/start/install.md
  COMMENT "Generating man pages and completion" VERBATIM)
add_custom_target(manuals ALL DEPENDS ${out}/stamp)
# The generator runs the programs.
set_target_properties(manuals PROPERTIES EXCLUDE_FROM_ALL ${CMAKE_CROSSCOMPILING})
# Generate the manuals during the installation if only the programs were built.
install(CODE "if(NOT EXISTS [[${out}/stamp]])
  execute_process(COMMAND [[${CMAKE_COMMAND}]] --build [[${CMAKE_BINARY_DIR}]] --target manuals
                  COMMAND_ERROR_IS_FATAL ANY)
endif()" ALL_COMPONENTS)
foreach(component server client development doc)
  install(DIRECTORY ${out}/${component}/ DESTINATION ${CMAKE_INSTALL_MANDIR} COMPONENT ${component})
endforeach()

if(WB_PACKAGE)
  set(zsh_dir zsh/vendor-completions)
  set(unit_dir /lib/systemd/system)
else()
  set(zsh_dir zsh/site-functions)
  set(unit_dir lib/systemd/system)
endif()
function(wb_install_completion PROGRAM COMPONENT)
  install(FILES ${out}/bash/${PROGRAM} DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions
          COMPONENT ${COMPONENT})
  install(FILES ${out}/zsh/_${PROGRAM} DESTINATION ${CMAKE_INSTALL_DATADIR}/${zsh_dir} COMPONENT ${COMPONENT})
endfunction()
wb_install_completion(wbnode server)
wb_install_completion(wbdev server)
wb_install_completion(wbclient client)
wb_install_completion(wbbench client)
install(CODE "set(WB_SBINDIR \"${CMAKE_INSTALL_SBINDIR}\")" CODE "set(WB_UNITDIR ${unit_dir})"
        SCRIPT InstallUnits.cmake COMPONENT server)

# Messages name docs/NAME.md. Files that those pages link to keep their paths, so that the links work.
foreach(path README.md docs tools/monitoring node/wbnode.conf.example rpc/client/wbcache.h
             proto/base/status.h proto/client.proto proto/maps.proto proto/members.proto
             tools/containers/Containerfile tools/containers/compose.yaml tools/containers/haproxy.cfg
             tools/containers/postgres.sql tools/containers/kubernetes.yaml tools/advise.sql)
  set(kind FILES)
  if(IS_DIRECTORY ${CMAKE_SOURCE_DIR}/${path})
    set(kind DIRECTORY)
  endif()
  cmake_path(GET path PARENT_PATH folder)
  install(${kind} ${CMAKE_SOURCE_DIR}/${path} DESTINATION ${CMAKE_INSTALL_DOCDIR}/${folder} COMPONENT doc)
endforeach()
install(FILES wbnode.conf wbnode.env DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples COMPONENT doc)

if(WB_PACKAGE)
  add_subdirectory(debian)
endif()

if(BUILD_TESTING)
  add_test(NAME manuals_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/manuals_test ${CMAKE_BINARY_DIR})
  set_tests_properties(manuals_test PROPERTIES LABELS build)
  # Only so that tools/lint knows how it is compiled.
  add_library(shop OBJECT EXCLUDE_FROM_ALL test/shop/shop.c)
  target_include_directories(shop PRIVATE ${CMAKE_SOURCE_DIR}/rpc/client)
  wb_on_each_debian(test/package_test)
  add_test(NAME tarball_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/tarball_test ${CMAKE_BINARY_DIR})
  set_tests_properties(tarball_test PROPERTIES LABELS "cluster;long;install" SKIP_RETURN_CODE 77)
endif()

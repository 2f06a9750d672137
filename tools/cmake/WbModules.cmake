# How a module is built: a pure core, an I/O shell, and tests beside the sources.

# Everything that the tests labelled `unit` need.
add_custom_target(unit_tests)

# What tools/check builds. Those of its listed tests that are scripts need only the product's programs.
add_custom_target(check_tests)
function(wb_collect_listed_tests LIST)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${LIST})
  file(STRINGS ${LIST} names REGEX "^[a-z]")
  foreach(name unit_tests wbsim wbnode wbclient wbdev ${names})
    if(TARGET ${name})
      add_dependencies(check_tests ${name})
    endif()
  endforeach()
endfunction()
if(BUILD_TESTING)
  cmake_language(DEFER CALL wb_collect_listed_tests ${CMAKE_SOURCE_DIR}/cluster-tests/check.list)
endif()

# tools/check --full runs whole clusters in an optimised build and the other tests in the debug build. The
# targets cluster_tests and module_tests each leave out the test programs that only the other build runs.
add_custom_target(cluster_tests)
add_custom_target(module_tests)
add_dependencies(module_tests unit_tests)
function(wb_collect_programs FOLDER)
  get_directory_property(targets DIRECTORY ${FOLDER} BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    get_target_property(excluded ${target} EXCLUDE_FROM_ALL)
    get_target_property(labels ${target} WB_TEST_LABELS)
    if(excluded OR NOT type MATCHES "EXECUTABLE|SHARED_LIBRARY|MODULE_LIBRARY|UTILITY")
      continue()
    endif()
    if(NOT labels OR labels MATCHES "cluster|simulator")
      add_dependencies(cluster_tests ${target})
    endif()
    if(NOT labels MATCHES "cluster")
      add_dependencies(module_tests ${target})
    endif()
  endforeach()
  get_directory_property(folders DIRECTORY ${FOLDER} SUBDIRECTORIES)
  foreach(folder ${folders})
    wb_collect_programs(${folder})
  endforeach()
endfunction()
cmake_language(DEFER CALL wb_collect_programs ${CMAKE_SOURCE_DIR})

# gold links the many test programs faster.
if(CMAKE_BUILD_TYPE MATCHES "^(Debug|Check)$" AND CMAKE_C_COMPILER_ID STREQUAL GNU)
  include(CheckLinkerFlag)
  check_linker_flag(C -fuse-ld=gold WB_HAVE_GOLD)
  if(WB_HAVE_GOLD)
    add_link_options(-fuse-ld=gold)
  endif()
endif()

# wb_core(NAME sources...): a static library that reads no clock, no socket and no randomness.
# A test runs `nm -u` over the archive and fails on any symbol that would break that promise.
function(wb_core NAME)
  add_library(${NAME} STATIC ${ARGN})
  target_compile_options(${NAME} PRIVATE ${WB_LTO_COMPILE})
  if(BUILD_TESTING)
    add_test(NAME purity.${NAME}
             COMMAND ${CMAKE_SOURCE_DIR}/tools/check-purity $<TARGET_FILE:${NAME}>)
    set_tests_properties(purity.${NAME} PROPERTIES LABELS "unit")
    add_dependencies(unit_tests ${NAME})
  endif()
endfunction()

# wb_no_circles(NAME): a test that no circle of calls joins the files of the static library NAME.
function(wb_no_circles NAME)
  if(BUILD_TESTING)
    add_test(NAME circles.${NAME} COMMAND ${CMAKE_SOURCE_DIR}/tools/check-circles $<TARGET_FILE:${NAME}>)
    set_tests_properties(circles.${NAME} PROPERTIES LABELS unit)
    add_dependencies(unit_tests ${NAME})
  endif()
endfunction()

# wb_shell(NAME sources...): a static library that does what a core decided.
function(wb_shell NAME)
  add_library(${NAME} STATIC ${ARGN})
  target_compile_options(${NAME} PRIVATE ${WB_LTO_COMPILE})
endfunction()

# wb_test(NAME SOURCES ... LIBS ... [LABELS ...]): a cmocka program run by ctest.
function(wb_test NAME)
  cmake_parse_arguments(T "" "" "SOURCES;LIBS;LABELS;ARGS" ${ARGN})
  if(NOT BUILD_TESTING)
    return()
  endif()
  add_executable(${NAME} ${T_SOURCES})
  target_link_libraries(${NAME} PRIVATE ${T_LIBS} test_runner)
  # Optimising a test takes longer than it saves. Unoptimised, gcc can only guess the lengths of
  # strings, and would warn of truncations that cannot happen.
  target_compile_options(${NAME} PRIVATE -O0 $<$<C_COMPILER_ID:GNU>:-Wno-format-truncation>)
  # A test's own sources compile a third faster without UBSan, and with AddressSanitizer's checks as calls.
  if(WB_SANITIZE MATCHES address AND CMAKE_C_COMPILER_ID STREQUAL GNU)
    target_compile_options(${NAME} PRIVATE
                           -fno-sanitize=undefined --param=asan-instrumentation-with-call-threshold=0)
  endif()
  add_test(NAME ${NAME} COMMAND ${NAME} ${T_ARGS})
  if(NOT T_LABELS)
    set(T_LABELS unit)
  endif()
  set_tests_properties(${NAME} PROPERTIES LABELS "${T_LABELS}")
  set_target_properties(${NAME} PROPERTIES WB_TEST_LABELS "${T_LABELS}")
  if(T_LABELS STREQUAL unit)
    add_dependencies(unit_tests ${NAME})
  endif()
endfunction()

# wb_long(TEST...): only tools/check --long runs these tests.
function(wb_long)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS long)
endfunction()

# wb_on_each_debian(SCRIPT): the long tests NAME.bookworm and NAME.trixie run SCRIPT with that release's name.
function(wb_on_each_debian SCRIPT)
  get_filename_component(name ${SCRIPT} NAME)
  foreach(release bookworm trixie)
    add_test(NAME ${name}.${release} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${SCRIPT} ${release})
    # Each compiles the product, so only one runs at a time, and they start first.
    set_tests_properties(${name}.${release} PROPERTIES LABELS "cluster;long;install" SKIP_RETURN_CODE 77
                         COST 1000 RESOURCE_LOCK debian_root TIMEOUT 7200)
  endforeach()
endfunction()

# wb_timed(TEST...): these tests have bounds that a slow machine can miss, and judge them only if
# WBCACHE_TEST_TIMED is set. tools/check --long sets it, and runs them one at a time.
function(wb_timed)
  if(BUILD_TESTING)
    set_property(TEST ${ARGN} APPEND PROPERTY LABELS timed)
  endif()
endfunction()

# wb_protobuf(OUT_VAR file.proto...): generate protobuf-c sources into the build folder.
function(wb_protobuf OUT)
  set(sources)
  foreach(proto ${ARGN})
    get_filename_component(stem ${proto} NAME_WE)
    set(base ${CMAKE_CURRENT_BINARY_DIR}/${stem}.pb-c)
    add_custom_command(
      OUTPUT ${base}.c ${base}.h
      COMMAND ${PROTOC_C} --c_out=${CMAKE_CURRENT_BINARY_DIR} -I${CMAKE_CURRENT_SOURCE_DIR} ${proto}
      DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${proto}
      VERBATIM)
    list(APPEND sources ${base}.c)
    set_source_files_properties(${base}.c PROPERTIES COMPILE_OPTIONS "-w")
  endforeach()
  set(${OUT} ${sources} PARENT_SCOPE)
endfunction()

# wb_fuzz(test/NAME.c CORES ... [SOURCES ...] [LIBS ...]): with the preset fuzz, which compiles all libraries
# with the fuzzer's instrumentation, the libFuzzer program NAME, in the build folder's fuzz/. With the other
# presets, a unit test that replays the inputs in test/NAME.tar.xz, which tools/fuzz --store makes.
option(WB_FUZZ "Link the fuzz targets with libFuzzer (clang only)" OFF)
if(WB_FUZZ AND NOT CMAKE_C_COMPILER_ID MATCHES "Clang")
  message(FATAL_ERROR "WB_FUZZ needs clang: use the preset fuzz")
endif()
if(WB_FUZZ)
  add_custom_target(fuzz_targets)
endif()
function(wb_fuzz SOURCE)
  get_filename_component(NAME ${SOURCE} NAME_WE)
  cmake_parse_arguments(F "" "" "CORES;SOURCES;LIBS" ${ARGN})
  if(WB_FUZZ)
    add_executable(${NAME} ${SOURCE} ${F_SOURCES})
    target_link_libraries(${NAME} PRIVATE ${F_CORES} ${F_LIBS})
    target_link_options(${NAME} PRIVATE -fsanitize=fuzzer)
    set_target_properties(${NAME} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/fuzz)
    add_dependencies(fuzz_targets ${NAME})
  elseif(BUILD_TESTING)
    string(REGEX REPLACE "[.]c$" .tar.xz archive ${CMAKE_CURRENT_SOURCE_DIR}/${SOURCE})
    add_custom_command(
      OUTPUT ${NAME}.unpacked
      COMMAND ${CMAKE_COMMAND} -E rm -rf ${NAME}.inputs
      # In the locale C, CMake unpacks nothing from a path that is not ASCII, and reports success.
      COMMAND ${CMAKE_COMMAND} -E env LC_ALL=C.UTF-8 ${CMAKE_COMMAND} -E tar xf ${archive}
      COMMAND ${CMAKE_COMMAND} -E touch ${NAME}.unpacked
      DEPENDS ${archive} VERBATIM)
    wb_test(${NAME} SOURCES ${SOURCE} ${F_SOURCES} ${NAME}.unpacked LIBS fuzz_replay ${F_CORES} ${F_LIBS}
            ARGS ${NAME}.inputs)
    set_tests_properties(${NAME} PROPERTIES REQUIRED_FILES ${archive})
  endif()
endfunction()

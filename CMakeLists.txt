cmake_minimum_required(VERSION 3.25...4.4)
project(wbcache VERSION 0.6.0 LANGUAGES C
        DESCRIPTION "A replicated in-memory write-behind cache cluster for PostgreSQL")

set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

option(WB_WERROR "Treat warnings as errors" ON)
set(WB_SANITIZE "" CACHE STRING "Sanitizers as for -fsanitize= (address,undefined or thread)")

include(GNUInstallDirs)
# Of each test: long enough for a busy machine, as a timeout only ends what hangs.
set(DART_TESTING_TIMEOUT 1800)
include(CTest)
list(APPEND CMAKE_MODULE_PATH "${CMAKE_SOURCE_DIR}/tools/cmake")
include(WbLto)
include(WbModules)
include(WbDependencies)
include(WbVersion)

add_compile_definitions(_GNU_SOURCE)
add_compile_options(-Wall -Wextra -Wshadow -Wstrict-prototypes -Wmissing-prototypes -Wpointer-arith
                    -Wwrite-strings -Wvla -Wno-unused-parameter -fno-common)
if(WB_WERROR)
  add_compile_options(-Werror)
endif()
if(WB_SANITIZE)
  add_compile_options(-fsanitize=${WB_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${WB_SANITIZE})
endif()
# The modules' names collide with folders of the system's headers (raft, rpc, node), so our own
# headers are found by quotes from the source root only.
add_compile_options("SHELL:-iquote \"${CMAKE_SOURCE_DIR}\"" "SHELL:-iquote \"${CMAKE_BINARY_DIR}\"")

add_subdirectory(proto)
add_subdirectory(raft)
add_subdirectory(flush)
add_subdirectory(rpc)
add_subdirectory(node)
add_subdirectory(tools)
add_subdirectory(tools/package)
if(BUILD_TESTING)
  add_subdirectory(cluster-tests)
endif()

foreach(program wbnode wbclient wbbench wbdev)
  add_dependencies(${program} wb_version)
endforeach()
# Whoever has built the programs can install: none of them links the shared library.
add_dependencies(wbclient wbcache)

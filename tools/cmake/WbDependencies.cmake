# Everything comes from the distribution's packages, found through pkg-config.
find_package(PkgConfig REQUIRED)

function(wb_require VAR MODULE PACKAGE)
  pkg_check_modules(${VAR} IMPORTED_TARGET ${MODULE})
  if(NOT ${VAR}_FOUND)
    message(FATAL_ERROR "${MODULE} was not found: run tools/install-deps, or install ${PACKAGE}.")
  endif()
endfunction()

set(raft_needed 0.22.1) # also in tools/install-deps
unset(RAFT_FOUND CACHE) # the library may have been upgraded since the last run
pkg_check_modules(RAFT IMPORTED_TARGET raft)
if(NOT RAFT_VERSION STREQUAL raft_needed)
  if(NOT RAFT_FOUND)
    set(RAFT_VERSION none)
  endif()
  message(FATAL_ERROR
    "wbcache needs exactly libraft ${raft_needed}, and pkg-config finds ${RAFT_VERSION}. wbcache reads that "
    "version's files and replaces some of its functions (raft/README.md), so another version could lose "
    "data. Run tools/install-deps, which takes it from Debian's backports if need be, or build libraft "
    "${raft_needed} and name the folder of its raft.pc in PKG_CONFIG_PATH.")
endif()
wb_require(UV libuv libuv1-dev)
wb_require(PQ libpq libpq-dev)
wb_require(SSL openssl libssl-dev)
wb_require(CRYPT libxcrypt libcrypt-dev)
wb_require(PROTOBUF_C libprotobuf-c libprotobuf-c-dev)
wb_require(XXHASH libxxhash libxxhash-dev)
wb_require(CONFUSE libconfuse libconfuse-dev)
wb_require(JANSSON jansson libjansson-dev)
wb_require(LUA "lua5.1;lua5.1-bitop" "liblua5.1-0-dev and lua-bitop-dev")
wb_require(EDIT libedit libedit-dev)
wb_require(HIREDIS hiredis libhiredis-dev)
wb_require(NCURSES ncursesw libncurses-dev)
find_library(CSV_LIBRARY csv HINTS ENV LIBRARY_PATH) # it has no file for pkg-config
if(NOT CSV_LIBRARY)
  message(FATAL_ERROR "libcsv was not found: run tools/install-deps, or install libcsv-dev.")
endif()
if(BUILD_TESTING)
  wb_require(CMOCKA cmocka libcmocka-dev)
  wb_require(LUA_CJSON lua5.1-cjson lua-cjson-dev) # ours is compared with it
endif()
find_program(PROTOC_C NAMES protoc-c REQUIRED)
find_package(Threads REQUIRED)
include(WbRaft)

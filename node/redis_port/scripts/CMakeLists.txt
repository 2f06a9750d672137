wb_core(script_core
  convert.c dispatch.c engine.c globals.c heap.c json_decode.c json_encode.c pattern.c
  lib_json.c lib_msgpack.c lib_redis.c lib_standard.c lib_string.c lib_struct.c)
target_link_libraries(script_core PUBLIC redis_core PkgConfig::LUA m)

wb_test(script_test SOURCES test/script_test.c LIBS script_core)
wb_test(script_library_test SOURCES test/script_library_test.c LIBS script_core PkgConfig::LUA_CJSON)
wb_fuzz(test/script_fuzz.c CORES script_core LIBS redis_core PkgConfig::LUA m)
